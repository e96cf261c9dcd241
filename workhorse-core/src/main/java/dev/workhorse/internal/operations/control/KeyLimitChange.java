package dev.workhorse.internal.operations.control;

import java.sql.Types;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.sql.AuditValues;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.QueueLimits.Rate;
import dev.workhorse.operations.QueuePart;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * A valid request to change the limits of one concurrency key.
 *
 * @param key the key and its queue, which prints without the key
 * @param limit the new limits
 * @param isOverride whether they replace the override, and not the limits that were set
 * @param until when the override ends, {@code null} if there is no end
 * @param audit the actor and the reason
 */
record KeyLimitChange(QueuePart key, KeyLimit limit, boolean isOverride, @Nullable Instant until, Audit audit) {

	KeyLimitChange {
		if (limit == null) {
			throw new InvalidRequestException("limit", "the new limits (KeyLimit.none() removes them)", "null");
		}
		AuditValues.require(audit);
	}

	static KeyLimitChange set(QueuePart key, KeyLimit limit, Audit audit) {
		return new KeyLimitChange(key, limit, false, null, audit);
	}

	static KeyLimitChange override(QueuePart key, KeyLimit limit, @Nullable Instant until, Audit audit) {
		return new KeyLimitChange(key, limit, true, until, audit);
	}

	boolean isRemoval() {
		return this.limit.equals(KeyLimit.none());
	}

	/**
	 * Return the parameters of {@code store-key-limit.sql}.
	 */
	MapSqlParameterSource values() {
		Rate rate = this.limit.rate();
		return AuditValues.of(this.audit)
			.addValue("queue", this.key.queue())
			.addValue("key", this.key.concurrencyKey())
			.addValue("concurrency", this.limit.concurrency(), Types.INTEGER)
			.addValue("starts", (rate != null) ? rate.starts() : null, Types.INTEGER)
			.addValue("period_ms", (rate != null) ? rate.period().toMillis() : null, Types.BIGINT)
			.addValue("override_id", (this.isOverride) ? UUID.randomUUID().toString() : null, Types.VARCHAR)
			.addValue("until", (this.isOverride) ? Objects.toString(this.until, "infinity") : null, Types.VARCHAR);
	}

}
