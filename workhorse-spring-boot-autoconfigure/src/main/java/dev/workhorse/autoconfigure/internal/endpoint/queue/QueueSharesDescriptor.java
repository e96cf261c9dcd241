package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.internal.operations.shares.QueueShares;
import dev.workhorse.internal.operations.shares.Share;
import dev.workhorse.internal.operations.shares.Shares;

import org.springframework.boot.actuate.endpoint.SanitizableData;

/**
 * The JSON form of {@link QueueShares}, with its concurrency keys masked.
 *
 * @param ready the shares of the backlog
 * @param running the shares of the running jobs
 */
record QueueSharesDescriptor(Sample ready, Sample running) {

	static QueueSharesDescriptor of(QueueShares shares, ValueMasker masker) {
		return new QueueSharesDescriptor(Sample.of(shares.ready(), masker), Sample.of(shares.running(), masker));
	}

	private record Sample(long jobs, boolean capped, List<TypeShare> types, long typeCount, List<KeyShare> keys,
			long keyCount) {

		static Sample of(Shares shares, ValueMasker masker) {
			List<TypeShare> types = shares.types()
				.stream()
				.map((type) -> new TypeShare(type.name(), type.jobs()))
				.toList();
			List<KeyShare> keys = shares.keys().stream().map((key) -> KeyShare.of(key, masker)).toList();
			return new Sample(shares.jobs(), shares.capped(), types, shares.typeCount(), keys, shares.keyCount());
		}

	}

	private record TypeShare(String type, long jobs) {
	}

	private record KeyShare(Object concurrencyKey, UUID keyOf, long jobs) {

		static KeyShare of(Share share, ValueMasker masker) {
			Object shown = masker.maskText("concurrencyKey", share.name());
			return new KeyShare(Objects.requireNonNullElse(shown, SanitizableData.SANITIZED_VALUE), share.jobId(),
					share.jobs());
		}

	}

}
