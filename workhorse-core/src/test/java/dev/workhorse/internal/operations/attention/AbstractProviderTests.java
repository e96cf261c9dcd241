package dev.workhorse.internal.operations.attention;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import com.example.mail.Provider;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.LingeringHandler;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.HangingJobs;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.runtime.WorkhorseBuilder;
import org.junit.jupiter.api.AfterEach;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives each test a provider that hangs, and a handler with one attempt that calls it.
 */
abstract class AbstractProviderTests extends AbstractFleetTests {

	static final Audit ADA = new Audit("ada", "the provider hangs");

	static final Duration BEAT = Duration.ofSeconds(10);

	final Provider provider = new Provider();

	final OperatorJobs jobs = Internals.of(this.web).jobs();

	final List<String> begun = new CopyOnWriteArrayList<>();

	final HandlerDefinition mail = handler("mail", (value, job) -> send(value)).maxAttempts(1);

	@AfterEach
	void endCalls() throws IOException {
		this.provider.close();
	}

	final int send(String value) throws Exception {
		this.begun.add(value);
		return this.fleet.blockIn(this.provider::send);
	}

	final void start(int slots, HandlerDefinition handler) {
		start((node) -> node.workOn("default", slots), handler);
	}

	final void start(UnaryOperator<WorkhorseBuilder> settings, HandlerDefinition handler) {
		this.fleet.start(settings.apply(this.database.builder())
			.transactionManager(new DataSourceTransactionManager(this.database.dataSource()))
			.handler(handler));
	}

	final List<UUID> enqueue(int count) {
		return IntStream.range(0, count).mapToObj((job) -> this.web.queue().enqueue("mail", "m" + job)).toList();
	}

	final List<UUID> hang(int calls, List<UUID> ids) {
		this.fleet.work();
		this.fleet.workUntil(() -> this.provider.waiting() == calls);
		return ids;
	}

	final long abort(UUID id) {
		return apply(BulkAction.abort(), List.of(id)).applied();
	}

	final long abort(Issue issue) {
		HangingJobs hanging = issue.details(HangingJobs.class).orElseThrow();
		return apply(BulkAction.abort(hanging.startedBy()), hanging.jobIds()).applied();
	}

	final BulkProgress apply(BulkAction action, List<UUID> ids) {
		return this.jobs.completeBulk(this.jobs.prepareBulk(action, JobSearch.of(JobFilter.all()).among(ids)).id(),
				ADA);
	}

	final void releaseAll() {
		assertThat(this.jobs.lingeringHandlers()).extracting(LingeringHandler::jobId)
			.isNotEmpty()
			.allMatch((id) -> this.jobs.releaseLingeringHandlers(id, ADA));
		assertThat(this.jobs.lingeringHandlers()).isEmpty();
		this.fleet.pass(BEAT);
	}

	final Issue issue(String kind) {
		return this.fleet.issues().stream().filter((issue) -> issue.kind().equals(kind)).findFirst().orElseThrow();
	}

}
