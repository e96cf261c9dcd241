package dev.workhorse.internal.schema;

import dev.workhorse.WorkhorseException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the database cannot be used as a job store, or if its schema is missing or
 * has the wrong version.
 */
public final class SchemaException extends WorkhorseException {

	public SchemaException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
