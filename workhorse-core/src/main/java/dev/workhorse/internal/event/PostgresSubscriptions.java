package dev.workhorse.internal.event;

import java.sql.SQLException;
import java.sql.Types;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.job.EnqueueSettings;
import dev.workhorse.internal.job.RunOptions;
import dev.workhorse.internal.json.JsonText;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Stores what handlers subscribe to, so that events reach them wherever they are emitted
 * and dispatched, and whichever node happens to be up.
 */
public final class PostgresSubscriptions {

	private static final SqlStatement DECLARE_SUBSCRIPTION = SqlStatement.load(PostgresSubscriptions.class,
			"declare-subscription.sql");

	private final SchemaJdbc jdbc;

	private final EnqueueSettings defaults;

	public PostgresSubscriptions(SchemaJdbc jdbc, EnqueueSettings defaults) {
		this.jdbc = jdbc;
		this.defaults = defaults;
	}

	/**
	 * Declare what some handlers subscribe to. Subscriptions that are not listed are
	 * kept.
	 * @param handlers the handlers of this node
	 */
	public void declare(Collection<HandlerDefinition> handlers) {
		try {
			handlers.forEach(
					(handler) -> handler.subscriptions().forEach((subscription) -> declare(handler, subscription)));
		}
		catch (CannotGetJdbcConnectionException ex) {
			// not retried in the background: events emitted meanwhile would be lost
			throw new CannotGetJdbcConnectionException("Handlers that subscribe to events need the database at start, "
					+ "or they would miss events; start the database first", new SQLException(ex));
		}
	}

	private void declare(HandlerDefinition handler, Subscription subscription) {
		RunOptions options = RunOptions.of(
				Objects.requireNonNullElse(handler.maxAttempts(), this.defaults.maxAttempts()),
				Objects.requireNonNullElse(handler.retryPolicy(), this.defaults.retryPolicy()));
		Map<String, String> filter = subscription.filter();
		this.jdbc.update(DECLARE_SUBSCRIPTION,
				new MapSqlParameterSource("event", subscription.event()).addValue("type", handler.type())
					.addValue("queue", subscription.queue())
					.addValue("filter", (!filter.isEmpty()) ? JsonText.object(filter) : null, Types.VARCHAR)
					.addValue("payload_fields", SqlArrays.text(subscription.payloadFields()))
					.addValue("options", options.json()));
	}

}
