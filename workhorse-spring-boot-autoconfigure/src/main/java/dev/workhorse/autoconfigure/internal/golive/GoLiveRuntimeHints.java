package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/**
 * Registers what the go-live check needs in a GraalVM native image.
 */
public final class GoLiveRuntimeHints implements RuntimeHintsRegistrar {

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		hints.resources()
			.registerPattern("dev/workhorse/autoconfigure/internal/golive/*.sql")
			.registerPattern(DriverProperties.DEFAULTS_FILE);
		new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(), GoLiveReport.class);
		for (String name : ProbesCheck.PACKAGES) {
			for (String type : List.of(ProbesCheck.GROUPS, ProbesCheck.GROUP)) {
				hints.reflection()
					.registerTypeIfPresent(classLoader, name + type, MemberCategory.INVOKE_PUBLIC_METHODS);
			}
		}
		List.of(OpenInViewCheck.INTERCEPTOR, OpenInViewCheck.FACTORY)
			.forEach((type) -> hints.reflection().registerTypeIfPresent(classLoader, type));
	}

}
