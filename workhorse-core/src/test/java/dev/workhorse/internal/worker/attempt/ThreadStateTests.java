package dev.workhorse.internal.worker.attempt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ThreadState}.
 */
class ThreadStateTests {

	@Test
	void logScopeRestoresTheEntriesFromBeforeIt() {
		ThreadState.LogScope outer = ThreadState.logWith(Map.of("job", "outer"));
		ThreadState.LogScope inner = ThreadState.logWith(Map.of("job", "inner"));
		MDC.put("added", "meanwhile");
		inner.close();
		assertThat(MDC.getCopyOfContextMap()).containsEntry("job", "outer").doesNotContainKey("added");
		outer.close();
	}

	@Test
	void transactionThatAHandlerLeavesOpenFailsItAndIsClearedAway() {
		List<Integer> completions = new ArrayList<>();
		TransactionSynchronizationManager.bindResource("before", 1);
		assertThatIllegalStateException().isThrownBy(() -> ThreadState.callWithoutLeakingTransaction(() -> {
			TransactionSynchronizationManager.initSynchronization();
			TransactionSynchronizationManager.setActualTransactionActive(true);
			TransactionSynchronizationManager.bindResource("own", 2);
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void afterCompletion(int status) {
					completions.add(status);
				}
			});
			return null;
		}));
		assertThat(TransactionSynchronizationManager.unbindResourceIfPossible("before")).isEqualTo(1);
		assertThat(TransactionSynchronizationManager.hasResource("own")).isFalse();
		assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
		assertThat(completions).containsExactly(TransactionSynchronization.STATUS_ROLLED_BACK);
	}

}
