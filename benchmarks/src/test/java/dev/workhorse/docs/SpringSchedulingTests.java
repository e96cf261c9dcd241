package dev.workhorse.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds what <em>Move from another scheduler</em> says about {@code @Scheduled} to
 * Spring.
 */
@Tag(Kind.COMPATIBILITY)
class SpringSchedulingTests {

	@Test
	void methodRunsOnEachNodeAndAFixedRateCountsFromTheStart() {
		try (AnnotationConfigApplicationContext one = node(Yearly.class);
				AnnotationConfigApplicationContext other = node(Yearly.class)) {
			Polling.await("a run on each node")
				.until(() -> one.getBean(Yearly.class).runs.get() == 1 && other.getBean(Yearly.class).runs.get() == 1);
		}
	}

	@Test
	void failedRunWaitsForTheNextTime() {
		try (AnnotationConfigApplicationContext node = node(Yearly.class)) {
			Polling.await("the next run to be planned")
				.until(() -> nextRun(node),
						(next) -> next != null && next.isAfter(Instant.now().plus(Duration.ofDays(364))));
			assertThat(node.getBean(Yearly.class).runs).hasValue(1);
		}
	}

	@Test
	void runThatWasDueBeforeTheStartIsSkipped() {
		Instant start = Instant.now();
		try (AnnotationConfigApplicationContext node = node(LeapDay.class)) {
			assertThat(nextRun(node)).isAfter(start.plusSeconds(60));
		}
	}

	private static AnnotationConfigApplicationContext node(Class<?> bean) {
		return new AnnotationConfigApplicationContext(Scheduling.class, bean);
	}

	private static Instant nextRun(AnnotationConfigApplicationContext node) {
		return node.getBean(ScheduledTaskHolder.class).getScheduledTasks().iterator().next().nextExecution();
	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Yearly {

		final AtomicInteger runs = new AtomicInteger();

		@Scheduled(fixedRateString = "P365D")
		void run() {
			throw new IllegalStateException("Failure " + this.runs.incrementAndGet());
		}

	}

	static class LeapDay {

		@Scheduled(cron = "0 0 0 29 2 *")
		void run() {
		}

	}

}
