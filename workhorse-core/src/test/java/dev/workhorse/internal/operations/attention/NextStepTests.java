package dev.workhorse.internal.operations.attention;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NextStep}.
 */
class NextStepTests {

	private static final Path IN_A_BROWSER = Path.of("../workhorse-spring-boot-autoconfigure/src/test/java",
			"dev/workhorse/autoconfigure/actuate/NextStepsIntegrationTests.java");

	private static final Path ON_OWN_SERVERS = Path
		.of("src/test/java/dev/workhorse/internal/operations/VacuumBlockersIntegrationTests.java");

	private static final Path HANGING_IN_A_BROWSER = IN_A_BROWSER.resolveSibling("HangingPageIntegrationTests.java");

	private static final Path WITH_RESTARTS = ON_OWN_SERVERS
		.resolveSibling("attention/HangingProviderIntegrationTests.java");

	private static final Path WITH_CRASHES = WITH_RESTARTS.resolveSibling("CrashIssuesIntegrationTests.java");

	private static final Path WITH_EVENTS = WITH_RESTARTS.resolveSibling("WaitingSchedulesIntegrationTests.java");

	private static final Path WITH_PAUSED_PARTS = WITH_RESTARTS.resolveSibling("PausedPartsIntegrationTests.java");

	private static final Path WITH_CULPRITS = IN_A_BROWSER.resolveSibling("CulpritsPageIntegrationTests.java");

	private static final Path WITH_SUBSCRIBERS = IN_A_BROWSER.resolveSibling("SubscriptionsPageIntegrationTests.java");

	private static final Path WITH_TIMEOUTS = WITH_RESTARTS.resolveSibling("SlowFailuresIntegrationTests.java");

	private static final Path WITH_BACKLOGS = WITH_RESTARTS.resolveSibling("BacklogsIntegrationTests.java");

	private static final Path WITH_CHILDREN = WITH_RESTARTS.resolveSibling("FailedChildrenIntegrationTests.java");

	private static final Path WITH_TRIGGERS = WITH_RESTARTS.resolveSibling("LastSubscriberIntegrationTests.java");

	private static final Path WITH_HOLDS = WITH_RESTARTS.resolveSibling("HeldIssuesIntegrationTests.java");

	private static final Path WITH_STORES = Path
		.of("src/test/java/dev/workhorse/stores/SeveralStoresIntegrationTests.java");

	@Test
	void eachStepIsFollowedByATest() throws IOException {
		String tests = Files.readString(IN_A_BROWSER) + Files.readString(ON_OWN_SERVERS)
				+ Files.readString(HANGING_IN_A_BROWSER) + Files.readString(WITH_RESTARTS)
				+ Files.readString(WITH_CRASHES) + Files.readString(WITH_EVENTS) + Files.readString(WITH_PAUSED_PARTS)
				+ Files.readString(WITH_CULPRITS) + Files.readString(WITH_TIMEOUTS) + Files.readString(WITH_STORES)
				+ Files.readString(WITH_BACKLOGS) + Files.readString(WITH_SUBSCRIBERS) + Files.readString(WITH_CHILDREN)
				+ Files.readString(WITH_TRIGGERS) + Files.readString(WITH_HOLDS);
		assertThat(NextStep.values()).as("steps that no test follows")
			.filteredOn((step) -> !Pattern.compile("(NextStep\\.|, )" + step.name() + "\\b").matcher(tests).find())
			.isEmpty();
	}

}
