package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.springframework.util.ClassUtils;

/**
 * A meter registry exports the meters that the alerts need.
 */
final class MetricsCheck extends Check {

	private static final boolean MICROMETER_PRESENT = ClassUtils
		.isPresent("io.micrometer.core.instrument.MeterRegistry", MetricsCheck.class.getClassLoader());

	private static final String EXPOSURE = "management.endpoints.web.exposure.include";

	private static final String PUSHGATEWAY = "management.prometheus.metrics.export.pushgateway.enabled";

	/** The bean that pushes to a Pushgateway, in Spring Boot 4 and 3.5. */
	private static final List<String> PUSH_MANAGERS = List.of(
			"org.springframework.boot.micrometer.metrics.export.prometheus.PrometheusPushGatewayManager",
			"org.springframework.boot.actuate.metrics.export.prometheus.PrometheusPushGatewayManager");

	private static final String CONSEQUENCE = ", so no alert tells you of a dead letter or of stopped work.";

	MetricsCheck() {
		super("metrics", "Look for this node's meters, such as workhorse.jobs, in your monitoring system.");
	}

	@Override
	Finding run(Facts facts) {
		Application application = facts.application();
		List<String> registries = (MICROMETER_PRESENT) ? Registries.exporting(application) : List.of();
		if (registries.isEmpty()) {
			return Finding.open(
					"No meter registry exports anything" + CONSEQUENCE, Fix
						.of("Add %s or another registry next to Spring Boot's Actuator, and leave its export on.",
								"io.micrometer:micrometer-registry-prometheus")
						.and(servePrometheus(application)));
		}
		boolean onlyPrometheus = registries.stream().allMatch((name) -> name.startsWith("io.micrometer.prometheus"));
		List<String> pushManagers = PUSH_MANAGERS.stream().map(application::beanNames).flatMap(List::stream).toList();
		boolean canBeScraped = application.exposes("prometheus") && !application.hasClosedManagementPort();
		if (!onlyPrometheus || canBeScraped || pushManagers.stream().anyMatch(application::hasCreated)) {
			return Finding.met("A meter registry exports the meters.");
		}
		if (!pushManagers.isEmpty()) {
			return Finding.open("The bean that pushes to the Pushgateway is lazy, and was never created" + CONSEQUENCE,
					Fix.of("Declare a static @Bean method that returns %s.",
							"LazyInitializationExcludeFilter.forBeanTypes(PrometheusPushGatewayManager.class)"));
		}
		if (Boolean.parseBoolean(application.property(PUSHGATEWAY))) {
			return Finding.open("The Pushgateway is enabled, but nothing pushes to it" + CONSEQUENCE,
					Fix.of("Add %s to your dependencies.", "io.prometheus:prometheus-metrics-exporter-pushgateway"));
		}
		if (!application.hasWebEndpoints()) {
			return unknown("The only registry is Prometheus's, and this node has no web endpoints.");
		}
		return Finding.open("The only registry is Prometheus's, and its endpoint is not served" + CONSEQUENCE,
				servePrometheus(application));
	}

	private static Fix servePrometheus(Application application) {
		if (!application.hasClosedManagementPort()) {
			return exposePrometheus(application);
		}
		Fix port = Fix.of("A negative port turns the endpoints off, so set %s or another free port.",
				"management.server.port=8081");
		return (application.exposes("prometheus")) ? port : port.and(exposePrometheus(application));
	}

	private static Fix exposePrometheus(Application application) {
		List<String> exposed = application.listProperty(EXPOSURE);
		if (exposed.contains("*") || exposed.contains("prometheus")) {
			return Fix.of("Remove the property that excludes the endpoint prometheus or denies access to it.");
		}
		String others = (exposed.isEmpty()) ? "health" : String.join(",", exposed);
		return Fix.of("For Prometheus, set %s.", EXPOSURE + "=" + others + ",prometheus");
	}

	private static final class Registries {

		/**
		 * Name the classes of the registries that do more than keep meters in memory.
		 */
		static List<String> exporting(Application application) {
			return application.beans(MeterRegistry.class)
				.stream()
				.flatMap(Registries::leaves)
				.filter((registry) -> !(registry instanceof SimpleMeterRegistry))
				.map((registry) -> registry.getClass().getName())
				.toList();
		}

		private static Stream<MeterRegistry> leaves(MeterRegistry registry) {
			return (registry instanceof CompositeMeterRegistry composite)
					? composite.getRegistries().stream().flatMap(Registries::leaves) : Stream.of(registry);
		}

	}

}
