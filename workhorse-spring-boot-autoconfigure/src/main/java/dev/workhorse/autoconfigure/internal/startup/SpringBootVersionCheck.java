package dev.workhorse.autoconfigure.internal.startup;

import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Reports a Spring Boot version below 3.5: as a warning at startup, and as the likely
 * cause if the startup fails. This class must use only classes that also exist in Spring
 * Boot 3.0.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class SpringBootVersionCheck
		implements ApplicationContextInitializer<ConfigurableApplicationContext>, FailureAnalyzer {

	private static final String ACTION = "Upgrade the application to Spring Boot 3.5 or later.";

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		String problem = unsupportedVersionMessage(SpringBootVersion.getVersion());
		if (problem != null) {
			SetupWarnings.shared().report(SetupWarning.UNSUPPORTED_VERSION, "{} {}", problem, ACTION);
		}
	}

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		String problem = unsupportedVersionMessage(SpringBootVersion.getVersion());
		return (problem != null) ? new FailureAnalysis(
				problem + " Startup failed with " + NestedExceptionUtils.getMostSpecificCause(failure), ACTION, failure)
				: null;
	}

	static @Nullable String unsupportedVersionMessage(@Nullable String version) {
		return (version != null && version.matches("([12]|3\\.[0-4])\\..*"))
				? "Workhorse needs Spring Boot 3.5 or later, but this application runs on Spring Boot %s."
					.formatted(version)
				: null;
	}

}
