package dev.workhorse.autoconfigure.internal.handler;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.internal.api.Bounds;

/**
 * Reads a handler's max number of attempts, which its annotation gives as a number or as
 * text.
 */
final class JobHandlerAttempts {

	private JobHandlerAttempts() {
	}

	/**
	 * Return the definition with the attempts of the annotation, if that sets any.
	 * @param written the annotation with its placeholders, which an error names
	 * @param resolved the annotation with their values
	 */
	static HandlerDefinition addTo(HandlerDefinition definition, JobHandler written, JobHandler resolved,
			JobHandlerMethod handler) {
		if (written.maxAttempts() != 0) {
			if (!written.maxAttemptsString().isEmpty()) {
				throw new StartupException(handler + " sets both maxAttempts and maxAttemptsString",
						"keep one of them. A placeholder can have a default, as in ${mail.attempts:5}", null);
			}
			return definition.maxAttempts(written.maxAttempts());
		}
		String text = resolved.maxAttemptsString().strip();
		try {
			return (!text.isEmpty()) ? definition.maxAttempts(Integer.parseInt(text)) : definition;
		}
		catch (IllegalArgumentException ex) {
			throw new StartupException(
					"%s: maxAttemptsString = \"%s\" must be a whole number from 1 to %d but was '%s'".formatted(handler,
							written.maxAttemptsString(), Bounds.MAX_ATTEMPTS, text),
					"correct the property or the annotation", ex);
		}
	}

}
