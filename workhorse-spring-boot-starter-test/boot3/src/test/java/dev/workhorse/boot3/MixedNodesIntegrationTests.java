package dev.workhorse.boot3;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.boot3.shop.Shop;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.ChildJvm;
import dev.workhorse.testsupport.ChildJvmLaunch;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a node on Spring Boot 3.5 and one on Spring Boot 4 with the same job store, as
 * during the rolling upgrade of an application.
 */
@ExtendWith(RunningShop.Resolver.class)
class MixedNodesIntegrationTests {

	private static final String BOOT_3 = "Boot 3, Jackson2PayloadCodec";

	private static final String BOOT_4 = "Boot 4, Jackson3PayloadCodec";

	private static ConfigurableApplicationContext context;

	private static ChildJvm jvm;

	private static Node boot3;

	private static Node boot4;

	@BeforeAll
	static void start(RunningShop shop) throws IOException {
		context = shop.context();
		boot3 = new Node(context);
		// every library of this JVM has a name that starts with the empty string
		ChildJvmLaunch launch = ChildJvm.of(Shop.class).without("").classPath(Path.of("target/test-classes"));
		for (String library : Files.readString(Path.of("../boot4/target/class-path.txt"))
			.split(File.pathSeparator, -1)) {
			launch.classPath(Path.of(library));
		}
		jvm = launch
			.jvmArgs("-Xms256m", "-Dspring.backgroundpreinitializer.ignore=true", "-XX:+UnlockDiagnosticVMOptions",
					"-XX:-BytecodeVerificationRemote")
			.args("--spring.datasource.url=" + shop.database().jdbcUrl(), "--spring.main.lazy-initialization=true",
					"--management.metrics.enable.all=false", "--workhorse.metrics.interval=0")
			.start();
		boot4 = new Node(jvm.awaitLine(Shop.PORT + "=").split("=", -1)[1]);
	}

	@AfterAll
	static void stop() {
		runOnlyOn(boot3, boot4);
		jvm.close();
	}

	@Test
	void workflowMovesFromBoot3ToBoot4() {
		assertThat(relay(boot3, boot4)).isEqualTo(BOOT_3 + " > " + BOOT_4);
	}

	@Test
	void workflowMovesFromBoot4ToBoot3() {
		assertThat(relay(boot4, boot3)).isEqualTo(BOOT_4 + " > " + BOOT_3);
	}

	/**
	 * Each node reads what the other wrote: the first one the payload and the result, the
	 * second one the step and the signal.
	 */
	private static String relay(Node first, Node second) {
		runOnlyOn(first, second);
		String key = UUID.randomUUID().toString();
		String job = second.post("/relay/enqueue/%s/payload".formatted(key)).split(" ", -1)[1];
		assertThat(first.post("/relay/enqueue/%s/payload".formatted(key))).isEqualTo("REPLAYED " + job);
		assertThat(first.post("/relay/enqueue/%s/other".formatted(key))).isEqualTo("CONFLICT " + job);
		JobDetails waiting = Polling.await("the wait for the signal")
			.until(() -> context.getBean(Jobs.class).find(UUID.fromString(job)).orElseThrow(),
					(details) -> Set.of(JobState.WAITING, JobState.FAILED).contains(details.state()));
		assertThat(waiting.state()).as(() -> first.text("/actuator/workhorse/jobs/" + job)).isEqualTo(JobState.WAITING);
		runOnlyOn(second, first);
		assertThat(first.post("/relay/signal/" + job)).isEqualTo("ACCEPTED");
		assertThat(second.post("/relay/signal/" + job)).isEqualTo("REPLAYED");
		String nodes = first.text("/relay/result/" + job);
		assertSameJson(job);
		return nodes;
	}

	private static void runOnlyOn(Node working, Node idle) {
		idle.post("/relay/worker/false");
		working.post("/relay/worker/true");
	}

	// One page must work with the answers of both nodes.
	private static void assertSameJson(String job) {
		assertThat(boot3.actuator("workhorse/jobs/" + job)).isEqualTo(boot4.actuator("workhorse/jobs/" + job));
		for (String route : List.of("jobs", "search", "diagnoses/" + job, "links/" + job, "keys", "queues/default",
				"limits/default", "dead-letter-causes", "recurring-jobs", "signal-waits", "nodes", "activity")) {
			// counts and nodes may change between the two calls
			Polling.await("the same members in " + route)
				.untilAsserted(() -> assertThat(members(boot3.actuator("workhorse/" + route)))
					.isEqualTo(members(boot4.actuator("workhorse/" + route))));
		}
	}

	private static Set<String> members(JsonNode json) {
		Set<String> members = new TreeSet<>(Set.of(": " + json.getNodeType()));
		json.properties()
			.forEach((member) -> members(member.getValue())
				.forEach((nested) -> members.add("/" + member.getKey() + nested)));
		if (json.isArray()) {
			json.forEach((element) -> members(element).forEach((nested) -> members.add("[]" + nested)));
		}
		return members;
	}

}
