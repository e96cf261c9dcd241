package dev.workhorse.autoconfigure.internal.golive;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpServer;
import dev.workhorse.autoconfigure.metrics.WorkhorseMetricsAutoConfiguration;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import io.prometheus.metrics.exporter.pushgateway.PushGateway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusMetricsExportAutoConfiguration;
import org.springframework.boot.micrometer.metrics.export.prometheus.PrometheusPushGatewayManager;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With a Pushgateway, the go-live check of the metrics is met only if the node pushes.
 */
@Tag(Kind.PROCESS)
class PushgatewayIntegrationTests {

	private static final String PUSHGATEWAY = "management.prometheus.metrics.export.pushgateway.";

	@RegisterExtension
	static final OwnServer server = new OwnServer();

	private final Shop shop = server.newShop();

	private final List<String> pushes = new CopyOnWriteArrayList<>();

	private HttpServer gateway;

	@BeforeEach
	void startGateway() throws IOException {
		this.gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.gateway.createContext("/metrics", (exchange) -> {
			this.pushes.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1));
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		this.gateway.start();
		this.shop.withPrometheus()
			.with((application) -> application
				.withConfiguration(AutoConfigurations.of(WorkhorseMetricsAutoConfiguration.class)))
			.set(gatewayProperties());
	}

	private String[] gatewayProperties() {
		return new String[] { PUSHGATEWAY + "enabled=true", PUSHGATEWAY + "push-rate=100ms",
				PUSHGATEWAY + "address=127.0.0.1:" + this.gateway.getAddress().getPort() };
	}

	@AfterEach
	void stopGateway() {
		this.gateway.stop(0);
	}

	@Test
	void propertyWithoutTheLibraryPushesNothing() {
		this.shop.with((application) -> application.withClassLoader(new FilteredClassLoader(PushGateway.class)));
		assertThatMetersArriveOnlyAfterTheFix();
	}

	@Test
	void lazyApplicationPushesNothing() {
		this.shop.with((application) -> application.withInitializer(
				(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor())));
		assertThatMetersArriveOnlyAfterTheFix();
	}

	@Test
	void parentContextMayPush() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class,
					PrometheusMetricsExportAutoConfiguration.class))
			.withPropertyValues(gatewayProperties())
			.run((parent) -> {
				this.shop.with((application) -> application.withParent(parent))
					.run((context) -> assertThat(context.getBeanNamesForType(PrometheusPushGatewayManager.class))
						.isEmpty());
				assertThat(this.shop.check().status("metrics")).isEqualTo("met");
				assertThatMetersArrive();
			});
	}

	private void assertThatMetersArriveOnlyAfterTheFix() {
		Answer answer = this.shop.check();
		assertThat(this.pushes).isEmpty();
		this.shop.meet(answer, "metrics");
		assertThatMetersArrive();
	}

	private void assertThatMetersArrive() {
		this.shop.run((context) -> Polling.await("the meters at the gateway")
			.untilAsserted(() -> assertThat(this.pushes).anyMatch((push) -> push.contains("workhorse_"))));
	}

}
