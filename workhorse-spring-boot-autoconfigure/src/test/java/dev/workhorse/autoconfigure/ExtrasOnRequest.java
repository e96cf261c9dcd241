package dev.workhorse.autoconfigure;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Skips the auto-configurations that few tests need, unless a test asks for them with one
 * of these properties. They would take much of every application's start.
 */
@NullMarked
public final class ExtrasOnRequest implements AutoConfigurationImportFilter, EnvironmentAware {

	/** Hibernate with its transaction manager, and Spring Data. */
	public static final String JPA = "test.jpa=true";

	public static final String JOOQ = "test.jooq=true";

	public static final String TRACING = "test.tracing=true";

	/** The above, the meters of the JVM, and all of Spring Boot's endpoints. */
	public static final String ALL = "test.extras=true";

	/** The start of the auto-configurations' names, after Spring Boot's package. */
	private static final Map<String, List<String>> EXTRAS = Map.of(JPA, List.of("data.", "hibernate.", "persistence."),
			JOOQ, List.of("jooq."), TRACING, List.of("micrometer.tracing.", "opentelemetry."), ALL,
			List.of("actuate.autoconfigure.audit.", "actuate.autoconfigure.beans.", "actuate.autoconfigure.condition.",
					"actuate.autoconfigure.context.", "actuate.autoconfigure.env.", "actuate.autoconfigure.info.",
					"actuate.autoconfigure.logging.", "actuate.autoconfigure.management.",
					"actuate.autoconfigure.sbom.", "actuate.autoconfigure.scheduling.",
					"actuate.autoconfigure.startup.", "actuate.autoconfigure.web.exchanges.",
					"actuate.autoconfigure.web.mappings.", "micrometer.metrics.autoconfigure.jvm.",
					"micrometer.metrics.autoconfigure.logging.", "micrometer.metrics.autoconfigure.ssl.",
					"micrometer.metrics.autoconfigure.startup.", "micrometer.metrics.autoconfigure.system.",
					"micrometer.metrics.autoconfigure.task.", "tomcat.autoconfigure.metrics."));

	private List<String> skipped = List.of();

	@Override
	public void setEnvironment(Environment environment) {
		this.skipped = EXTRAS.keySet()
			.stream()
			.filter((extra) -> !isSet(environment, extra) && !isSet(environment, ALL))
			.flatMap((extra) -> EXTRAS.get(extra).stream())
			.map("org.springframework.boot."::concat)
			.toList();
	}

	private static boolean isSet(Environment environment, String property) {
		return environment.getProperty(property.replace("=true", ""), Boolean.class, false);
	}

	@Override
	public boolean[] match(@Nullable String[] classes, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[classes.length];
		for (int i = 0; i < classes.length; i++) {
			String name = classes[i];
			matches[i] = name == null || this.skipped.stream().noneMatch(name::startsWith);
		}
		return matches;
	}

}
