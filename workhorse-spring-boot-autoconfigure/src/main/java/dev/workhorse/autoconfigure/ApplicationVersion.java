package dev.workhorse.autoconfigure;

import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.info.BuildProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Finds the version of the application, which the page shows for each node.
 */
final class ApplicationVersion {

	private static final int MAX_LENGTH = 100;

	private ApplicationVersion() {
	}

	/**
	 * Return {@code spring.application.version}, which Spring Boot takes from the
	 * manifest by default, or else the version in the build info.
	 * @param environment supplies the property
	 * @param build the build info, if the application has one
	 * @return the version, or {@code null} if there is none
	 */
	static @Nullable String of(Environment environment, @Nullable BuildProperties build) {
		// Unlike getProperty, the binder does not fail on an unresolved placeholder.
		String version = Binder.get(environment).bind("spring.application.version", String.class).orElse(null);
		if (!StringUtils.hasText(version) && build != null) {
			version = build.getVersion();
		}
		if (version == null || version.isBlank()) {
			return null;
		}
		return PrintableText.of((version.length() > MAX_LENGTH) ? version.substring(0, MAX_LENGTH) + "…" : version);
	}

}
