package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.loop.LoopHost;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class StoreLoopsTests {

	private boolean answers;

	@Test
	void loopStaysOverdueUntilARoundSucceeds() {
		Loop loop = new Loop("poll") {

			@Override
			protected Duration round() {
				if (!StoreLoopsTests.this.answers) {
					throw new IllegalStateException("Timed out");
				}
				return Duration.ofHours(1);
			}

		};
		Deque<Runnable> rounds = new ArrayDeque<>();
		loop.runOn((round, delay) -> {
			rounds.add(round);
			return new CompletableFuture<>();
		});
		loop.start();
		for (int failures = 0; failures < 2; failures++) {
			Duration before = loop.overdue();
			rounds.remove().run();
			assertThat(loop.overdue()).isGreaterThanOrEqualTo(before);
		}
		this.answers = true;
		rounds.remove().run();
		assertThat(loop.overdue()).isNegative();
	}

	@Test
	void loopIsNamedWithItsStore() {
		LoopHost host = new StoreLoops("acme", null).loopHostOn(null);
		assertThat(host.describe("heartbeat")).isEqualTo("heartbeat of job store 'acme'");
	}

}
