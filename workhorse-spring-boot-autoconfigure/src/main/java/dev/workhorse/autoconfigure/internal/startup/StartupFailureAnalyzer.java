package dev.workhorse.autoconfigure.internal.startup;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.StringUtils;

/**
 * Prints a {@link StartupException} as a description and an action instead of a stack
 * trace. This analyzer runs before those of Spring Boot, which would report the
 * exception's cause instead.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class StartupFailureAnalyzer extends AbstractFailureAnalyzer<StartupException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, StartupException cause) {
		return new FailureAnalysis(cause.description() + ".", StringUtils.capitalize(cause.action()) + ".", cause);
	}

}
