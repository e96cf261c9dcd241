package dev.workhorse.internal.operations.control;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;
import dev.workhorse.operations.QueuePart;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code key-limit-entries.part.sql}.
 *
 * @param queue the queue
 * @param concurrencyKey the key
 * @param isOverride whether this is the override
 * @param limit the limits
 * @param until when the override ends, {@code null} if there is no end
 * @param at when the entry was last changed
 * @param audit who changed it, and why
 */
public record StoredKeyLimit(String queue, String concurrencyKey, boolean isOverride, KeyLimit limit,
		@Nullable Instant until, Instant at, Audit audit) implements KeyLimits.Entry {

	public static StoredKeyLimit read(ResultSet row, int index) throws SQLException {
		KeyLimit limit = KeyLimit.none();
		if (row.getObject("concurrency") != null) {
			limit = limit.withConcurrency(row.getInt("concurrency"));
		}
		if (row.getObject("starts") != null) {
			limit = limit.withRate(row.getInt("starts"), Duration.ofMillis(row.getLong("period_ms")));
		}
		JsonNode audit = JsonText.read(row.getString("audit"));
		return new StoredKeyLimit(row.getString("queue"), row.getString("concurrency_key"),
				row.getBoolean("is_override"), limit, SqlValues.instantOrNull(row, "until"),
				OffsetDateTime.parse(audit.path("at").asText()).toInstant(),
				new Audit(audit.path("by").asText(), audit.path("reason").asText()));
	}

	// Names neither the key nor the reason, which may contain it.
	@Override
	public String toString() {
		return "%s for %s%s".formatted(this.limit, QueuePart.ofKey(this.queue, this.concurrencyKey),
				(this.isOverride) ? ", as an override" : "");
	}

}
