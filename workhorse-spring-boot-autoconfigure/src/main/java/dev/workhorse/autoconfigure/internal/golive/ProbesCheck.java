package dev.workhorse.autoconfigure.internal.golive;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * No probe depends on the health indicator, which is down while the database is. The
 * groups are asked by reflection, because their interfaces are in different packages in
 * Spring Boot 3.5 and 4.
 */
final class ProbesCheck extends Check {

	static final List<String> PACKAGES = List.of("org.springframework.boot.health.actuate.endpoint.",
			"org.springframework.boot.actuate.health.");

	static final String GROUPS = "HealthEndpointGroups";

	static final String GROUP = "HealthEndpointGroup";

	private static final String INDICATOR = "workhorse";

	ProbesCheck() {
		super("probes", "See that the health groups liveness and readiness do not include workhorse.");
	}

	@Override
	@Nullable Finding run(Facts facts) {
		Application application = facts.application();
		if (Stream.of("workhorseHealthContributor", "workhorseHealthIndicator")
			.noneMatch(application.context()::containsBean)) {
			return null;
		}
		List<Finding> open = Stream.of("liveness", "readiness")
			.filter((group) -> includesIndicator(application, group))
			.map((group) -> Finding
				.open("The %s probe includes workhorse, so it fails on all workers while the database is down."
					.formatted(group), Fix.of("Set %s.", propertyWithoutIndicator(application, group))))
			.toList();
		return Finding.allOf(open, "Neither the liveness nor the readiness group includes workhorse.");
	}

	private static boolean includesIndicator(Application application, String group) {
		return PACKAGES.stream()
			.flatMap((name) -> application.findClass(name + GROUPS).stream())
			.anyMatch((type) -> application.beans(type).stream().anyMatch((groups) -> isMember(type, groups, group)));
	}

	private static boolean isMember(Class<?> type, Object groups, String name) {
		try {
			Method get = type.getMethod("get", String.class);
			Object group = get.invoke(groups, name);
			return group != null
					&& (boolean) get.getReturnType().getMethod("isMember", String.class).invoke(group, INDICATOR);
		}
		catch (ReflectiveOperationException ex) {
			throw new UnreadableException("This node could not read its health groups.", ex);
		}
	}

	// An empty include can stand for all indicators, so that list keeps an entry.
	private static String propertyWithoutIndicator(Application application, String group) {
		String prefix = "management.endpoint.health.group." + group;
		List<String> included = new ArrayList<>(application.listProperty(prefix + ".include"));
		if (included.removeIf(INDICATOR::equals) && !included.contains("*")) {
			return prefix + ".include=" + ((included.isEmpty()) ? "ping" : String.join(",", included));
		}
		List<String> excluded = new ArrayList<>(application.listProperty(prefix + ".exclude"));
		excluded.add(INDICATOR);
		return prefix + ".exclude=" + String.join(",", excluded);
	}

}
