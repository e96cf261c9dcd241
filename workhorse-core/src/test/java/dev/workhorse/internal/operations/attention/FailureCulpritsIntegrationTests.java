package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.dao.DataAccessException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link FailureCulprits}. The node "b" fails first, while it is alone.
 */
@Tag(Kind.EXHAUSTIVE)
class FailureCulpritsIntegrationTests extends AbstractFleetTests {

	private final HandlerDefinition broken = handler("post", (value, job) -> {
		if (value.equals("good")) {
			return value;
		}
		throw (value.equals("timeout")) ? new UnsupportedOperationException() : new IllegalStateException();
	}).maxAttempts(1);

	@Test
	void nodeIsBlamedOnlyOnceItsTypeSucceeds() {
		failOnB("a", "b", "c", "d", "e");
		start("a");
		assertThat(culprits()).containsExactly("nobody");
		succeedOnce();
		assertThat(culprits()).containsExactly("NODE b");
	}

	@Test
	void nodeThatWasAloneIsNotBlamed() {
		failOnB("a", "b", "c", "d", "e");
		succeedOnce();
		assertThat(culprits()).containsExactly("nobody");
		this.fleet.jump(Duration.ofMinutes(1));
		start("a");
		assertThat(culprits()).containsExactly("nobody");
	}

	@ParameterizedTest
	@CsvSource({ "globex, KEY globex", "acme, NODE b" })
	void nodeIsBlamedOnlyIfOtherKeysFailOnItToo(String fifthKey, String culprit) {
		failOnB("globex", "globex", "globex", "globex", fifthKey);
		start("a");
		succeedOnce();
		assertThat(culprits()).containsExactly(culprit);
	}

	@Test
	void nodeThatReturnsUnderItsNameNeedsNoSecondLook() {
		Workhorse b = failOnB("a", "b", "c", "d", "e");
		start("a");
		succeedOnce();
		this.fleet.stop(b);
		this.fleet.jump(Duration.ofMinutes(1));
		start("b");
		assertThat(this.fleet.issues()).extracting(Issue::nextStep).containsExactly(NextStep.SICK_NODE_GONE.text("b"));
	}

	@Test
	void issueIsReportedIfItsCulpritCannotBeRead() {
		this.fleet.stop(failOnB("globex", "globex", "globex", "globex", "globex"));
		// Of the issues' queries, only that for culprits calls concat with three texts.
		this.database.jdbc().execute("""
				create function public.concat(text, text, text) returns text language plpgsql
				as $$ begin raise 'no culprit today'; end $$""");
		try {
			assertThat(culprits()).containsExactly("nobody");
			assertThatExceptionOfType(DataAccessException.class).as("in a transaction, which the failure has aborted")
				.isThrownBy(() -> this.database.transaction().execute((status) -> this.fleet.issues()))
				.withStackTraceContaining("no culprit today");
		}
		finally {
			this.database.jdbc().execute("drop function public.concat");
		}
	}

	@Test
	void eachErrorHasItsOwnCulprit() {
		for (int i = 0; i < 6; i++) {
			this.web.queue().enqueue("post", "timeout", EnqueueOptions.defaults().concurrencyKey("acme"));
		}
		failOnB("globex", "globex", "globex", "globex", "globex");
		assertThat(culprits()).containsExactly("KEY acme", "KEY globex");
	}

	@Test
	void parentsThatFailAtTheirChildrenBlameNobody() {
		this.fleet.start(List.of(this.broken, handler("order", (value, job) -> {
			job.invokeChild("child", "post", "x");
			return job.awaitChild("child", String.class);
		}).retryPolicy(RetryPolicy.fixed(Duration.ofHours(1)))));
		for (int i = 0; i < 10; i++) {
			this.web.queue().enqueue("order", "x", EnqueueOptions.defaults().concurrencyKey("acme"));
		}
		this.fleet.workUntil(() -> kinds().contains("retrying!"));
		assertThat(culprits()).containsOnly("nobody");
	}

	@Test
	void fewFailuresBlameNobody() {
		failOnB("globex", "globex", "globex", "globex");
		assertThat(culprits()).containsExactly("nobody");
	}

	@Test
	void erasedKeyIsNotNamed() {
		failOnB("globex", "globex", "globex", "globex", "globex");
		Jobs jobs = this.web.jobs();
		jobs.completeBulk(jobs.prepareBulk(BulkAction.erase(), JobSearch.all().matching("globex")).id(),
				new Audit("ada", "asked for"));
		this.web.queue().enqueue("post", "x");
		this.web.queue().enqueue("post", "x");
		this.fleet.workUntil(() -> jobs.countLive().isEmpty());
		assertThat(culprits()).containsOnly("nobody");
	}

	private Workhorse failOnB(String... keys) {
		Stream.of(keys)
			.forEach((key) -> this.web.queue().enqueue("post", "x", EnqueueOptions.defaults().concurrencyKey(key)));
		Workhorse node = start("b");
		this.fleet.workUntil(() -> this.web.jobs().countLive().isEmpty());
		return node;
	}

	private Workhorse start(String name) {
		return this.fleet.start(this.database.builder().name(name).handler(this.broken));
	}

	private void succeedOnce() {
		this.web.queue().enqueue("post", "good");
		this.fleet.workUntil(() -> succeeded("post") == 1);
	}

	private List<String> culprits() {
		return this.fleet.findings()
			.stream()
			.map((finding) -> Optional.ofNullable(finding.culprit())
				.map((found) -> found.dimension() + " " + found.share().name())
				.orElse("nobody"))
			.toList();
	}

}
