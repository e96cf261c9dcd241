package dev.workhorse;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.internal.api.PayloadType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.aop.framework.ProxyFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link JobType} and {@link JobKey} on interfaces, superclasses and proxies.
 */
class InheritedKeysIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private final Queue queue = database.queue();

	@Test
	void typeKeyAndTtlComeFromInterfaces() {
		UUID job = this.queue.enqueue(new Refund(1L));
		assertThat(this.queue.enqueue(new Refund(1L))).isEqualTo(job);
		assertThat(this.queue.enqueue(new Refund(2L))).isNotEqualTo(job);
		assertThat(database.jdbc().queryForMap("select type, key_window_ms from workhorse.job where id = ?", job))
			.containsEntry("type", "payment")
			.containsEntry("key_window_ms", Duration.ofDays(90).toMillis());
	}

	@Test
	void inheritedTtlMatchesTheRequestsOfEarlierReleasesInBothOrders() {
		UUID before = enqueueAsReleased(11);
		assertThat(this.queue.enqueue(new Subaccount(11))).isEqualTo(before);
		UUID after = this.queue.enqueue(new Subaccount(12));
		assertThat(enqueueAsReleased(12)).isEqualTo(after);
	}

	private UUID enqueueAsReleased(long id) {
		return this.queue.enqueue("account", Map.of("id", id),
				EnqueueOptions.idempotency(Idempotency.key(Long.toString(id)).scope("account")));
	}

	@Test
	void declarationsOfTheClassWin() {
		assertThat(PayloadType.of(Chargeback.class).jobType()).isEqualTo("chargeback");
		assertThat(PayloadType.of(Chargeback.class).key(new Chargeback(1L, "case"))).isEqualTo("[\"1\",\"case\"]");
	}

	@Test
	void keyThatIsSplitBetweenAClassAndItsInterfaceIsRefused() {
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.queue.enqueue(new SplitChargeback(1L, "case")))
			.withMessageContainingAll("SplitChargeback", "[id]", "annotate it in the class");
		assertThat(this.queue.enqueue(new Chargeback(1L, "case")))
			.isNotEqualTo(this.queue.enqueue(new Chargeback(2L, "case")));
	}

	@Test
	void hiddenFieldGivesTheKeyOnlyIfItsValuesAgree() {
		assertThat(keyOf(new Hiding("7", "7"))).isEqualTo("7");
		assertThat(keyOf(new Hiding(null, "7"))).isEqualTo("7");
		assertThat(keyOf(new Hiding("7", null))).isEqualTo("7");
		assertThat(PayloadType.concurrencyKey(new Hiding(null, "7"))).isEqualTo("7");
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> keyOf(new Hiding("none", "secret")))
			.withMessageContainingAll("Hiding.id", "annotate the getter")
			.withMessageNotContaining("secret");
		assertThat(keyOf(new HidingWithGetter("none", "7"))).isEqualTo("7");
	}

	private static String keyOf(Object payload) {
		return PayloadType.of(payload.getClass()).key(payload);
	}

	@Test
	void differentInheritedTypesAreNamed() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.queue.enqueue(new Ambiguous(1L)))
			.withMessageContainingAll("$Payment", "$Audited");
	}

	@Test
	void proxyHasTheTypeAndKeyOfItsTarget() {
		Object proxy = new ProxyFactory(new Account(7)).getProxy();
		assertThat(PayloadType.of(proxy.getClass()).jobType()).isEqualTo("account");
		assertThat(PayloadType.of(proxy.getClass()).key(proxy)).isEqualTo("7");
	}

	@Test
	void proxyWhoseKeyHasNoGetterIsRefused() {
		Object proxy = new ProxyFactory(new WithoutGetter()).getProxy();
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> this.queue.enqueue("type", proxy))
			.withMessageContainingAll(".id", "getter");
	}

	interface Identified<I> {

		@JobKey
		I id();

	}

	@JobType(value = "payment", ttl = "P90D")
	interface Payment extends Identified<Long> {

	}

	@JobType("audited")
	interface Audited {

	}

	record Refund(Long id) implements Payment {
	}

	@JobType("chargeback")
	record Chargeback(@JobKey Long id, @JobKey String reference) implements Payment {

	}

	record SplitChargeback(Long id, @JobKey String reference) implements Payment {
	}

	record Ambiguous(Long id) implements Payment, Audited {
	}

	@JobType(value = "account", ttl = "P90D")
	public static class Account {

		@JobKey
		private final long id;

		Account(long id) {
			this.id = id;
		}

		public long getId() {
			return this.id;
		}

	}

	static class Subaccount extends Account {

		Subaccount(long id) {
			super(id);
		}

	}

	static class Hidden {

		@JobKey
		@ConcurrencyKey
		private final String id;

		Hidden(String id) {
			this.id = id;
		}

		String getId() {
			return this.id;
		}

	}

	static class Hiding extends Hidden {

		private final String id;

		Hiding(String hidden, String id) {
			super(hidden);
			this.id = id;
		}

		@Override
		String getId() {
			return this.id;
		}

	}

	static class HidingWithGetter extends Hiding {

		HidingWithGetter(String hidden, String id) {
			super(hidden, id);
		}

		@JobKey
		@Override
		String getId() {
			return super.getId();
		}

	}

	static class WithoutGetter {

		@JobKey
		long id = 1;

	}

}
