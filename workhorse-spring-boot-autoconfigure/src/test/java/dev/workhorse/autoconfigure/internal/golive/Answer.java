package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.internal.endpoint.route.Call;
import dev.workhorse.autoconfigure.internal.endpoint.route.ExtendedDescriptor;
import dev.workhorse.autoconfigure.internal.endpoint.route.Router;

import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The answer of the endpoint's route.
 *
 * @param report the answer
 */
record Answer(GoLiveReport report) {

	Answer {
		assertThat(report.toString()).doesNotContain("jdbc:", "tailor_", Shop.PASSWORD);
		for (GoLiveReport.Entry entry : report.checks()) {
			assertThat(entry.fix() == null).as("%s has no fix", entry).isEqualTo(entry.status().equals("met"));
		}
	}

	static Answer of(ApplicationContext context) {
		return of(context, Map.of());
	}

	static Answer of(ApplicationContext context, Map<String, Object> parameters) {
		Call call = new Call(Call.Channel.HTTP, SecurityContext.NONE, OperationType.READ, List.of("go-live"),
				parameters);
		return new Answer(
				(GoLiveReport) ((ExtendedDescriptor) context.getBean(Router.class).answer(call)).descriptor());
	}

	GoLiveReport.Entry entry(String check) {
		return this.report.checks()
			.stream()
			.filter((entry) -> entry.name().equals(check))
			.findFirst()
			.orElseThrow(() -> new AssertionError(check + " is left out of " + this.report));
	}

	String status(String check) {
		return entry(check).status();
	}

	List<String> names() {
		return this.report.checks().stream().map(GoLiveReport.Entry::name).toList();
	}

	List<String> open() {
		return this.report.namesOf(Finding.Status.OPEN);
	}

	List<String> unknown() {
		return this.report.namesOf(Finding.Status.UNKNOWN);
	}

	List<String> met() {
		return this.report.namesOf(Finding.Status.MET);
	}

}
