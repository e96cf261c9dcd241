package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.operations.DeclaredSubscription;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A deployment leaves a subscription behind, and an operator does what the page says.
 */
@Tag(Kind.BROWSER)
class SubscriptionsPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false",
			"spring.datasource.hikari.maximum-pool-size=12");

	private final Browser browser = page.browser();

	@AutoClose
	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final Jobs jobs = page.bean(Jobs.class);

	private final IssueEntries issues = new IssueEntries(page);

	private final List<String> sent = new CopyOnWriteArrayList<>();

	@Test
	void renamedSubscriberSendsEachMessageOnce() throws Exception {
		this.workers.deploy(List.of(subscriber("receipt", "paid")), "workhorse.worker.queues.default.concurrency=0",
				"workhorse.worker.queues.other.concurrency=1");
		emit("before");
		this.issues.read("unhandled", NextStep.MOVABLE_UNSERVED, "default");
		this.workers.pass(Duration.ofSeconds(1));
		HandlerDefinition renamed = subscriber("receipts", "paid");
		this.workers.deploy(List.of(renamed));
		emit("between");
		awaitSent("between");
		this.issues.read("unhandled", NextStep.SUBSCRIBER_GONE);
		assertThat(this.issues.text()).contains("It still subscribes to 'paid' (other subscribers: receipts).");
		page.inspect("subscriber-gone");
		this.issues.choose("Show subscriptions");
		this.browser.awaitText("No running node handles it");
		page.inspect("subscriptions");
		end("receipt", "paid");
		emit("after");
		awaitSent("between", "after");

		this.issues.read("unhandled", NextStep.SUBSCRIPTION_ENDED);
		page.inspect("subscription-ended");
		this.issues.choose("View");
		selectTheNewestJob();
		cancelOneJob();
		this.workers.deploy(List.of(renamed, subscriber("receipt")));
		awaitSent("before", "between", "after");
		awaitNoIssue();
	}

	@Test
	void rolledBackSubscriberOfTwoEventsIsAdvisedOnUntilBothHaveEnded() throws Exception {
		this.workers.deploy(List.of(subscriber("crm/sync", "paid", "refunded")));
		this.workers.deploy(List.of(subscriber("other")));
		emit("ada");
		for (String event : List.of("paid", "refunded")) {
			this.issues.read("unhandled", NextStep.SUBSCRIBER_GONE);
			assertThat(this.issues.text()).contains("subscribes to '%s' (other subscribers: none)".formatted(event));
			this.issues.choose("Show subscriptions");
			end("crm/sync", event);
		}
		this.issues.read("unhandled", NextStep.SUBSCRIPTION_ENDED);
		this.issues.choose("View");
		cancelOneJob();
		awaitNoIssue();
	}

	@Test
	void subscriberWhoseNodeIsOnlyDownMissesNothing() throws Exception {
		this.workers.deploy(List.of(subscriber("receipt", "paid")));
		this.workers.deploy(List.of(subscriber("other")));
		this.workers.pass(Duration.ofDays(40));
		emit("ada");
		this.issues.read("unhandled", NextStep.SUBSCRIBER_GONE);
		this.workers.add(List.of(subscriber("receipt", "paid")));
		awaitSent("ada");
		awaitNoIssue();
	}

	@Test
	void adviceNamesTheNewestOfManyOtherSubscribers() throws Exception {
		this.workers.deploy(Stream.of("a", "b", "c", "d", "e", "old").map((type) -> subscriber(type, "paid")).toList());
		this.workers.pass(Duration.ofSeconds(1));
		this.workers.deploy(Stream.of("a", "b", "c", "d", "e", "new").map((type) -> subscriber(type, "paid")).toList());
		emit("ada");
		this.issues.read("unhandled", NextStep.SUBSCRIBER_GONE);
		assertThat(this.issues.text()).contains("(other subscribers: new, a, b, c, d and 1 more)");
	}

	@Test
	void subscriptionWithoutAnIssueIsFoundUnderNodes() throws Exception {
		this.workers.deploy(List.of(subscriber("receipt", "paid")));
		page.open("nodes").click("Subscriptions to events");
		this.browser.click("End…");
		this.browser.awaitText("A running node still handles this type.");
		page.inspect("end-subscription");
		page.confirm("End subscription");
		this.browser.awaitText("by ada: ticket 4711");
	}

	@Test
	void dialogWarnsFirstOfSqlThatEmitsAnEventWithoutAnotherSubscriber() throws Exception {
		this.workers.deploy(List.of(subscriber("crm", "paid"), subscriber("receipt", "paid")));
		JdbcTemplate jdbc = page.bean(JdbcTemplate.class);
		String emit = "select workhorse.emit('paid', '\"ada\"')";
		page.open("subscriptions").click("End…");
		assertThat(this.browser.awaitText("Later events")).doesNotContain("Triggers");
		page.confirm("End subscription");
		this.browser.awaitText("by ada: ticket 4711");
		jdbc.execute(emit);
		awaitSent("ada");

		this.browser.click("End…");
		assertThat(this.browser.awaitText("Later events")).containsSubsequence("to paid?",
				"Triggers and other SQL that emit paid will fail", "Remove them first. Later events");
		page.inspect("end-last-subscription");
		page.confirm("End subscription");
		this.browser.awaitText("receipt no longer subscribes");
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> jdbc.execute(emit))
			.withMessageContaining("no handler subscribes");
	}

	@Test
	void scriptEndsOnlyTheSubscriptionThatItNames() throws Exception {
		this.workers.deploy(List.of(subscriber("receipt", "paid", "refunded")));
		assertThat(post("null").body()).contains("'event' is null", "Nothing was changed");
		assertThat(post("\"piad\"").statusCode()).isEqualTo(404);
		assertThat(post("\"paid\"").body()).contains("\"outcome\":\"ended\"");
		assertThat(post("\"paid\"").body()).contains("nothing-to-do");
		assertThat(this.jobs.subscriptions()).extracting(DeclaredSubscription::endedBy)
			.containsExactly("actuator", null);
	}

	private HandlerDefinition subscriber(String type, String... events) {
		return HandlerDefinition.of(type, String.class, (message, job) -> this.sent.add(message))
			.subscribedTo(Stream.of(events).map(Subscription::to).toArray(Subscription[]::new));
	}

	private static void emit(String message) {
		page.bean(Conductor.class).emit("paid", message);
	}

	private void end(String type, String event) throws Exception {
		this.browser.click("End…");
		page.confirm("End subscription");
		this.browser.awaitText(type + " no longer subscribes to " + event);
	}

	private void selectTheNewestJob() {
		String script = "[...document.querySelectorAll('tbody input')].some((box) => (box.click(), true))";
		Polling.await("a job to select").until(() -> this.browser.run(script).asBoolean());
		this.browser.awaitText("1 selected");
	}

	private void cancelOneJob() throws Exception {
		this.browser.click("Cancel…");
		page.confirm("Cancel 1 job");
		this.browser.click("Close");
	}

	private void awaitSent(String... messages) {
		Polling.await("the messages").untilAsserted(() -> assertThat(this.sent).containsExactlyInAnyOrder(messages));
	}

	private void awaitNoIssue() {
		Polling.await("the end of all issues").until(() -> this.jobs.issues().items(), List::isEmpty);
	}

	private static HttpResponse<String> post(String event) throws Exception {
		URI uri = URI.create("http://localhost:%s/actuator/workhorse/subscriptions/receipt"
			.formatted(page.context().getEnvironment().getProperty("local.server.port")));
		HttpRequest request = HttpRequest.newBuilder(uri)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"action\":\"end\",\"event\":" + event + "}"))
			.build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

}
