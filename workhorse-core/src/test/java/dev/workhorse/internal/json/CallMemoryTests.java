package dev.workhorse.internal.json;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import org.junit.jupiter.api.Test;

import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class CallMemoryTests {

	private final CallMemory memory = new CallMemory(100_000, Duration.ZERO, Duration.ZERO);

	private final PayloadCodec codec = new Jackson2PayloadCodec();

	@Test
	void onlyOneCallExceedsTheBudgetAndSmallCallsPass() {
		this.memory.run(() -> {
			write(300_000);
			assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> writeOnAnotherThread(300_000))
				.havingCause()
				.isInstanceOf(TransientDataAccessResourceException.class)
				.withMessageContaining("smaller batches");
			assertThat(writeOnAnotherThread(1_000)).hasSize(1_002);
			return write(300_000);
		});
		assertThat(writeOnAnotherThread(300_000)).hasSize(300_002);
	}

	@Test
	void refusedCallReleasesItsMemory() {
		assertThatIllegalArgumentException().isThrownBy(() -> write(2_000_000));
		assertThat(writeOnAnotherThread(300_000)).hasSize(300_002);
	}

	@Test
	void transactionPassesStalledCallsWithAThirdOfTheBudget() {
		CallMemory full = new CallMemory(300_000, Duration.ZERO, Duration.ZERO);
		full.run(() -> {
			CallMemory.add(300_000);
			CallMemory.add(300_000);
			assertThat(passes(full, 100_000, true)).isTrue();
			assertThat(passes(full, 100_001, true)).isFalse();
			assertThat(passes(full, 100_000, false)).isFalse();
			return true;
		});
	}

	private static boolean passes(CallMemory memory, int characters, boolean inTransaction) {
		return CompletableFuture.supplyAsync(() -> memory.run(() -> {
			TransactionSynchronizationManager.setActualTransactionActive(inTransaction);
			try {
				CallMemory.add(characters);
				return true;
			}
			catch (TransientDataAccessResourceException ex) {
				return false;
			}
		}), (task) -> new Thread(task).start()).join();
	}

	private String writeOnAnotherThread(int length) {
		return CompletableFuture.supplyAsync(() -> write(length), (task) -> new Thread(task).start()).join();
	}

	private String write(int length) {
		return this.memory.run(() -> BoundedJson.of(this.codec, "payload", "x".repeat(length), 500_000));
	}

}
