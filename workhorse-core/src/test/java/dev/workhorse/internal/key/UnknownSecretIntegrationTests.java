package dev.workhorse.internal.key;

import java.time.Duration;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Throttle;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Only a held key that was hashed with a secret which the schema never had prevents a
 * start.
 */
class UnknownSecretIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	UnknownSecretIntegrationTests() {
		super(database);
	}

	@Test
	void keyWithAnUnknownTagIsInTheWayUntilItExpires() {
		enqueue("work", EnqueueOptions.throttle(Throttle.key("k", HOUR)));
		database.jdbc().update("update workhorse.job set secret_tag = 'none'");
		assertThatExceptionOfType(KeySecretException.class).isThrownBy(this::startANode);
		database.clock().advance(HOUR);
		assertThatNoException().isThrownBy(this::startANode);
	}

	@Test
	void keyOfAnEarlierReleaseIsNotInTheWay() {
		enqueue("work", EnqueueOptions.idempotencyKey("k"));
		database.jdbc().update("update workhorse.job set secret_tag = null");
		assertThatNoException().isThrownBy(this::startANode);
	}

	private void startANode() {
		Workhorse other = database.builder().manual().build();
		other.start();
		other.stop(Duration.ZERO);
	}

}
