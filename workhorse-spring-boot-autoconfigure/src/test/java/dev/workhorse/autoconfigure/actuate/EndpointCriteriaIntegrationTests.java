package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanParameterInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.endpoint.route.Route;
import dev.workhorse.autoconfigure.internal.endpoint.route.RouteTable;
import dev.workhorse.docs.TenantStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a null, blank, repeated or unknown criterion is refused and changes nothing.
 * It walks the {@link RouteTable}, so it covers a new action or parameter by itself.
 */
@ParameterizedClass
@CsvSource({ "SERVLET, false", "REACTIVE, true" })
@Tag(Kind.EXHAUSTIVE)
class EndpointCriteriaIntegrationTests {

	private static final List<String> BLANKS = List.of("", " ", "\t\n", "\u2003", "\u00a0", "\u200b\ufeff", "\u0001");

	private static final List<BadForm> BAD_FORMS = badForms();

	/** These select nothing, so a null counts as left out. */
	private static final Set<String> NO_CRITERIA = Set.of("action", "by", "reason", "payload", "interrupt");

	/** A node writes its statistics to other tables at any time. */
	private static final List<String> TABLES_OF_ACTIONS = List.of("job", "job_run", "job_outcome", "job_event",
			"job_wait", "checkpoint", "bulk_action", "queue_control", "queue_override", "part_pause", "key_limit",
			"recurring_job", "subscription");

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@AutoClose
	private static final TestDatabase acme = TestJobStore.migratedDatabase();

	@AutoClose
	private static final TestDatabase globex = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext application;

	private static UUID job;

	private final List<String> wrongAnswers = new ArrayList<>();

	private List<String> rowsBefore;

	@Parameter(0)
	WebApplicationType stack;

	@Parameter(1)
	boolean hasStores;

	private static List<BadForm> badForms() {
		List<BadForm> forms = new ArrayList<>(List.of(new BadForm("", "'#':null", "'#' is null; give it a value"),
				new BadForm("#", "", "; give it a value or leave it out"),
				new BadForm("#=", "", "'#' is empty; give it a value"), new BadForm("", "'#':[]", "'#' "),
				new BadForm("", "'#':[null]", "'#' must be a "), new BadForm("", "'#':['',' ']", "'#' "),
				new BadForm("", "'#':{'a':'b'}", "'#' must be a "),
				new BadForm("", "'#':'a','#':'b'", "'#'; give it only once"),
				new BadForm("#=a&#=b", "", "'#' must be given only once"),
				new BadForm("#=a&#=", "", "'#' must be given only once"),
				new BadForm("#=a", "'#':'b'", "'#' is in both the query and the body; give it only once"),
				new BadForm("#=a", "'#':'a'", "'#' is in both"), new BadForm("#=false", "'#':null", "'#' is in both"),
				new BadForm("", "'^':'a'", "'^' is not supported by this action; use only"),
				new BadForm("", "'^':null", "'^' is not supported")));
		for (String blank : BLANKS) {
			String escaped = String.join("", blank.chars().mapToObj("\\u%04x"::formatted).toList());
			forms.add(new BadForm("", "'#':'" + escaped + "'", "'#' is empty; give it a value"));
		}
		return forms;
	}

	@BeforeParameterizedClassInvocation
	static void start(WebApplicationType stack, boolean hasStores) {
		application = new SpringApplicationBuilder(Application.class).web(stack)
			.properties(TestJobStore.properties(acme))
			.properties("server.port=0", "server.address=127.0.0.1", "spring.main.banner-mode=off",
					"spring.flyway.enabled=false", "spring.liquibase.enabled=false", "workhorse.worker.enabled=false",
					"management.endpoints.web.exposure.include=workhorse",
					"management.endpoint.workhorse.anonymous-access=accept",
					"management.endpoint.workhorse.access=unrestricted", "spring.jmx.enabled=true",
					"management.endpoints.jmx.domain=criteria", "management.endpoints.jmx.exposure.include=workhorse")
			.initializers((context) -> {
				if (hasStores) {
					context.getBeanFactory()
						.registerSingleton("stores",
								new TenantStores(Map.of("acme", acme.dataSource(), "globex", globex.dataSource())));
				}
			})
			.run();
		Queue queue = application.getBean(Queue.class);
		job = (hasStores) ? application.getBean(Workhorse.class).inStore("acme", () -> queue.enqueue("mail", 1))
				: queue.enqueue("mail", 1);
	}

	@AfterParameterizedClassInvocation
	static void stop() {
		application.close();
	}

	@BeforeEach
	void readRows() {
		this.rowsBefore = rows();
	}

	@AfterEach
	void everyRequestWasRefusedAndChangedNothing() {
		assertThat(this.wrongAnswers.stream().limit(20)).as("%d wrong answers", this.wrongAnswers.size()).isEmpty();
		assertThat(rows()).containsExactlyInAnyOrderElementsOf(this.rowsBefore);
	}

	// All actions share one reader, so only the first action with a parameter gets every
	// form of it, and the others get one form after the other.
	@Test
	void everyActionRefusesBadFormsOfItsCriteria() throws Exception {
		Set<Object> seen = new HashSet<>();
		int turn = 0;
		for (Route route : routes(Route::isWrite)) {
			for (var parameter : route.parameters()) {
				if (!NO_CRITERIA.contains(parameter.name())) {
					for (BadForm form : (seen.add(parameter)) ? BAD_FORMS
							: List.of(BAD_FORMS.get(0), BAD_FORMS.get(turn++ % BAD_FORMS.size()))) {
						expectRefusal(route, storeQuery(), form.of(parameter.name()));
					}
				}
			}
		}
	}

	@Test
	void everyActionRefusesACriterionThatItDoesNotHave() throws Exception {
		for (Route route : routes(Route::isWrite)) {
			for (String name : List.of("type", "dryRun", "customer")) {
				if (route.parameters().stream().noneMatch((parameter) -> parameter.name().equals(name))) {
					for (BadForm form : List.of(new BadForm("", "'#':'true'", "'#' is not supported"),
							new BadForm("", "'#':null", "'#' is not supported"),
							new BadForm("#", "", "'#' is not supported"))) {
						expectRefusal(route, storeQuery(), form.of(name));
					}
				}
			}
		}
	}

	@Test
	void noActionTakesABadStoreForAnotherOne() throws Exception {
		for (Route route : routes(Route::isWrite)) {
			for (String query : List.of("store", "store=", "store=%20", "store=ACME", "store=acme&store=globex")) {
				expectRefusal(route, "", new BadForm(query, "", "'store' "));
			}
			expectRefusal(route, "", new BadForm("", "'store':null", "'store' "));
			expectRefusal(route, "", new BadForm("store=acme", "'store':null", "'store' is in both"));
		}
	}

	@Test
	void everyListAndCountRefusesABlankOrRepeatedFilter() throws Exception {
		Set<Object> seen = new HashSet<>();
		for (Route route : routes((each) -> !each.isWrite())) {
			for (var parameter : route.parameters()) {
				if (parameter.isFilter() && seen.add(parameter)) {
					for (String query : List.of("#", "#=", "#=%C2%A0", "#=a&#=b", "^=")) {
						expectRefusal(route, storeQuery(),
								new BadForm(query, "", "'" + query.charAt(0) + "' ").of(parameter.name()));
					}
				}
			}
		}
	}

	@Test
	void listOfIdsHasNoGaps() throws Exception {
		for (String ids : List.of("','", "['%s','']".formatted(job), "'%s, '".formatted(job))) {
			expectRefusal(request("bulk-actions?" + storeQuery(), "{'action':'cancel','ids':" + ids + "}"),
					"'ids' has an empty entry; ");
		}
	}

	@Test
	void nullIsNoBody() throws Exception {
		expectRefusal(request("queues/default?action=purge&" + storeQuery(), "null"), "'body' must be a JSON object");
	}

	@Test
	void searchHeaderIsGivenOnlyOnce() throws Exception {
		expectRefusal(request("bulk-actions?" + storeQuery(), "{'action':'cancel'}").header("Workhorse-Search", "a")
			.header("Workhorse-Search", "b"), "'q' must be given only once");
	}

	@Test
	void jmxRefusesBlankCriteria() throws Exception {
		for (String action : List.of("retry", "redrive", "dismiss")) {
			for (String name : List.of("queue", "type", "errorType", "from", "until")) {
				for (String blank : BLANKS) {
					// JMX cannot name a store.
					String cause = (this.hasStores) ? "'store' must name" : "'" + name + "' is empty";
					String answer = actOnAllOverJmx(
							Map.of("collection", "dead-letters", "action", action, name, blank));
					if (!answer.contains(cause)) {
						this.wrongAnswers.add("%s %s=%s: %s".formatted(action, name,
								URLEncoder.encode(blank, StandardCharsets.UTF_8), answer));
					}
				}
			}
		}
	}

	private String storeQuery() {
		return (this.hasStores) ? "store=acme" : "";
	}

	private void expectRefusal(Route route, String store, BadForm form) throws Exception {
		String path = route.path().replace("{id}", job.toString()).replace("{name}", "default");
		String action = (route.action() != null) ? "'action':'" + route.action() + "'" : "";
		String body = (route.isWrite()) ? "{" + join(",", action, form.members()) + "}" : null;
		boolean isKeyInAddress = route.path().matches("(part-pauses|key-limits)/.*")
				&& form.query().startsWith("concurrencyKey");
		expectRefusal(request(path + "?" + join("&", store, form.query()), body), route + " " + form,
				(isKeyInAddress) ? "'concurrencyKey' must be in the body" : form.cause());
	}

	private void expectRefusal(HttpRequest.Builder request, String cause) throws Exception {
		expectRefusal(request, cause, cause);
	}

	private void expectRefusal(HttpRequest.Builder request, String description, String cause) throws Exception {
		HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
		if (response.statusCode() != 400 || !response.body().contains(cause)) {
			this.wrongAnswers.add("%s: %d %s".formatted(description, response.statusCode(), response.body()));
		}
	}

	private static String join(String separator, String... parts) {
		return String.join(separator, Stream.of(parts).filter(Predicate.not(String::isEmpty)).toList());
	}

	private static HttpRequest.Builder request(String address, String body) {
		String port = application.getEnvironment().getProperty("local.server.port");
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/workhorse/" + address));
		return (body != null) ? request.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(body.replace('\'', '"'))) : request;
	}

	private static String actOnAllOverJmx(Map<String, String> arguments) throws Exception {
		MBeanServer server = application.getBean(MBeanServer.class);
		ObjectName name = new ObjectName("criteria:type=Endpoint,name=Workhorse");
		List<MBeanParameterInfo> signature = Stream.of(server.getMBeanInfo(name).getOperations())
			.filter((operation) -> operation.getName().equals("actOnAll"))
			.flatMap((operation) -> Stream.of(operation.getSignature()))
			.toList();
		try {
			return String.valueOf(server.invoke(name, "actOnAll",
					signature.stream().map((each) -> arguments.get(each.getName())).toArray(),
					signature.stream().map(MBeanParameterInfo::getType).toArray(String[]::new)));
		}
		catch (JMException | JMRuntimeException ex) {
			return NestedExceptionUtils.getMostSpecificCause(ex).toString();
		}
	}

	private static List<Route> routes(Predicate<Route> which) {
		List<Route> routes = application.getBean(RouteTable.class).routes().stream().filter(which).toList();
		assertThat(routes).isNotEmpty();
		return routes;
	}

	private static List<String> rows() {
		List<String> rows = new ArrayList<>();
		for (TestDatabase database : List.of(acme, globex)) {
			JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
			for (String table : TABLES_OF_ACTIONS) {
				rows.addAll(jdbc.queryForList("select '%1$s ' || t::text from workhorse.%1$s t".formatted(table),
						String.class));
			}
		}
		assertThat(rows).anyMatch((row) -> row.contains(job.toString()));
		return rows;
	}

	/**
	 * A wrong way to send a parameter, in which {@code #} stands for its name, and
	 * {@code ^} for its name in upper case.
	 *
	 * @param query a part of the query
	 * @param members members of the body, with single quotes
	 * @param cause a part of the refusal's message
	 */
	private record BadForm(String query, String members, String cause) {

		BadForm of(String name) {
			return new BadForm(fill(this.query, name), fill(this.members, name), fill(this.cause, name));
		}

		private static String fill(String text, String name) {
			return text.replace("#", name).replace("^", name.toUpperCase(Locale.ROOT));
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
