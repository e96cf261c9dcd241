package dev.workhorse.internal.observation;

import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.internal.worker.Logs;
import dev.workhorse.observation.WorkhorseListener;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ListenersTests {

	@Test
	void listenerThatAlwaysThrowsIsLoggedOnce() {
		Listeners listeners = new Listeners(List.of(new WorkhorseListener() {

			@Override
			public void onMaintenance(long keys, long jobs) {
				throw new IllegalStateException("The metrics server is down");
			}

		}));
		try (Logs logs = new Logs()) {
			IntStream.range(0, 100).forEach((time) -> listeners.tell((listener) -> listener.onMaintenance(0, 1)));

			assertThat(logs.containing("A listener failed")).hasSize(1);
		}
	}

}
