package dev.workhorse.autoconfigure.internal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ParallelStoreQuery}.
 */
class ParallelStoreQueryTests {

	private static final ParallelStoreQuery.Timing TIMING = new ParallelStoreQuery.Timing(Duration.ofMinutes(1),
			Duration.ofHours(1), Duration.ZERO);

	@ParameterizedTest
	@CsvSource({ "PT30M, PT20M, 1", "PT10M, PT20M, 2", "PT2H, PT1H, 2" })
	void idleStoreIsAskedAgainIfItsResultPrecedesItsLastWorkOrIsTooOld(Duration idleFor, Duration ageOfResult,
			int expectedQueries) {
		AtomicInteger queries = new AtomicInteger();
		ParallelStoreQuery<Integer> query = new ParallelStoreQuery<>(nodeWithOneStore(idleFor), TIMING,
				queries::incrementAndGet, (result) -> ageOfResult);
		query.resultsByStore();

		assertThat(query.resultsByStore().get("acme").value()).isEqualTo(expectedQueries);
	}

	private static Workhorse nodeWithOneStore(Duration idleFor) {
		StoreStatus store = mock(StoreStatus.class);
		given(store.name()).willReturn("acme");
		given(store.idleFor()).willReturn(idleFor);
		Workhorse node = mock(Workhorse.class);
		given(node.stores()).willReturn(List.of(store));
		given(node.inStore(eq("acme"), any())).willAnswer((call) -> call.<Supplier<?>>getArgument(1).get());
		return node;
	}

}
