package dev.workhorse.internal.sql;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.operations.Audit;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Turns an {@link Audit} into the parameters of statements.
 */
public final class AuditValues {

	private AuditValues() {
	}

	/**
	 * Refuse a call without an audit, before it sends a statement.
	 */
	public static void require(@Nullable Audit audit) {
		if (audit == null) {
			throw new InvalidRequestException("audit", "an actor and a reason", "null");
		}
	}

	/**
	 * Return the parameters {@code by} and {@code reason}, and {@code details}, which
	 * contains both as JSON.
	 */
	public static MapSqlParameterSource of(Audit audit) {
		return new MapSqlParameterSource("by", audit.by()).addValue("reason", audit.reason())
			.addValue("details", json(audit).toString());
	}

	/**
	 * Return the actor and the reason as the JSON object that is stored.
	 */
	public static ObjectNode json(Audit audit) {
		return JsonNodeFactory.instance.objectNode().put("by", audit.by()).put("reason", audit.reason());
	}

}
