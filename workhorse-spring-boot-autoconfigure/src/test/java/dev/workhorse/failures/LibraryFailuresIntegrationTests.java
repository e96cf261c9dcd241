package dev.workhorse.failures;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.failures.CatchingHandlers.Call;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import feign.Feign;
import feign.FeignException;
import feign.Headers;
import feign.RequestLine;
import feign.RetryableException;
import feign.Retryer;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityNotFoundException;
import jakarta.persistence.OptimisticLockException;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Path;
import jakarta.validation.Validator;
import jakarta.validation.constraints.Min;
import org.hibernate.Hibernate;
import org.hibernate.StaleObjectStateException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.dao.support.PersistenceExceptionTranslator;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.ObjectOptimisticLockingFailureException;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.reactive.function.client.WebClientResponseException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

/**
 * A handler catches what a library throws in a step, and after its next wait a copy. A
 * usual catch block must read the same from both.
 */
@Tag(Kind.COMPATIBILITY)
class LibraryFailuresIntegrationTests {

	private static final String TOKEN = "Bearer not-to-be-stored";

	private static Provider provider;

	private static TestDatabase database;

	private static ConfigurableApplicationContext context;

	private final JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);

	@BeforeAll
	static void start() {
		provider = new Provider();
		database = TestJobStore.migratedDatabase();
		new JdbcTemplate(database.dataSource()).execute("""
				create table seat (id bigint primary key, guest text, version bigint);
				insert into seat values (1, 'ada', 5)""");
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(TestJobStore.properties(database))
			.properties(ExtrasOnRequest.JPA)
			.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"spring.data.jpa.repositories.enabled=false", "spring.main.banner-mode=off",
					"workhorse.enqueue.retry-policy=fixed:1ms")
			.run();
	}

	@AfterAll
	static void stop() throws Exception {
		context.close();
		database.close();
		provider.close();
	}

	@ParameterizedTest
	@CsvSource({ "plain, 402", "plain, 503", "plain, 599", "transactional, 404", "transactional, 500" })
	void restClientResponseKeepsItsStatusHeadersAndBody(String handler, int status) {
		Caught<RestClientResponseException> caught = effect(handler, RestClientResponseException.class,
				() -> callRestClient(provider.answering(status), Duration.ofMinutes(1)));
		caught.assertSame(RestClientResponseException::getStatusCode);
		caught.assertSame(RestClientResponseException::getStatusText);
		caught.assertSame(RestClientResponseException::getResponseHeaders);
		caught.assertSame((ex) -> ex.getResponseBodyAs(Refusal.class));
		caught.assertSame((ex) -> ex.getResponseBodyAs(ProblemDetail.class));
		caught.assertSame((ex) -> ex.getResponseBodyAs(String.class));
		caught.assertSame((ex) -> catchException(() -> ex.getResponseBodyAs(Long.class)).getClass());
		caught.assertSame((ex) -> ex.getResponseBodyAs(byte[].class));
		assertThat(caught.copy.getResponseBodyAsString()).isEqualTo(Provider.BODY);
		assertThat(caught.copy.getResponseHeaders().getFirst("REQUEST-ID")).isEqualTo("r-17");
		assertThat(caught.copy.getResponseHeaders().getContentType())
			.matches(MediaType.APPLICATION_PROBLEM_JSON::includes);
		assertThat(caught.log).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void restClientWithoutAResponseKeepsTheCause(String handler) {
		assertThat(effect(handler, ResourceAccessException.class,
				() -> callRestClient(provider.refusing(), Duration.ofMinutes(1))).copy)
			.hasCauseInstanceOf(ConnectException.class);
		assertThat(effect(handler, ResourceAccessException.class,
				() -> callRestClient(provider.silent(), Duration.ofMillis(20))).copy)
			.hasCauseInstanceOf(SocketTimeoutException.class);
	}

	private static String callRestClient(String url, Duration timeout) {
		SimpleClientHttpRequestFactory requests = new SimpleClientHttpRequestFactory();
		requests.setReadTimeout(timeout);
		RestClient client = RestClient.builder().requestFactory(requests).build();
		return client.get().uri(url).header("Authorization", TOKEN).retrieve().body(String.class);
	}

	@ParameterizedTest
	@CsvSource({ "plain, 402", "transactional, 503" })
	void webClientResponseKeepsItsStatusHeadersAndBody(String handler, int status) {
		Caught<WebClientResponseException> caught = effect(handler, WebClientResponseException.class,
				() -> callWebClient(provider.answering(status)));
		caught.assertSame(WebClientResponseException::getStatusCode);
		caught.assertSame(WebClientResponseException::getHeaders);
		caught.assertSame(WebClientResponseException::getResponseBodyAsString);
		caught.assertSame((ex) -> ex.getResponseBodyAs(Refusal.class));
		caught.assertSame((ex) -> ex.getResponseBodyAs(ProblemDetail.class).getDetail());
		caught.assertSame((ex) -> catchException(() -> ex.getResponseBodyAs(Long.class)).getClass());
		assertThat(caught.copy.getHeaders().getFirst("REQUEST-ID")).isEqualTo("r-17");
		assertThat(caught.copy.getRequest()).isNull();
		assertThat(caught.log).isEmpty();
	}

	@Test
	void webClientResponseKeepsItsCharset() {
		Caught<WebClientResponseException> caught = effect("plain", WebClientResponseException.class,
				() -> callWebClient(provider.answering(599)));
		caught.assertSame(WebClientResponseException::getStatusCode);
		assertThat(caught.copy.getResponseBodyAsString()).isEqualTo(Provider.BODY);
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void webClientWithoutAResponseKeepsTheCauseButNotTheRequestHeaders(String handler) {
		Caught<WebClientRequestException> caught = effect(handler, WebClientRequestException.class,
				() -> callWebClient(provider.refusing()));
		caught.assertSame(WebClientRequestException::getUri);
		assertThat(caught.copy.getMethod()).isSameAs(HttpMethod.GET);
		assertThat(caught.copy).hasCauseInstanceOf(ConnectException.class);
		assertThat(caught.log).contains("lacks its request headers").hasLineCount(1);
	}

	private static String callWebClient(String url) {
		return WebClient.create(url).get().header("Authorization", TOKEN).retrieve().bodyToMono(String.class).block();
	}

	@ParameterizedTest
	@CsvSource({ "plain, 404", "transactional, 500" })
	void feignResponseKeepsItsStatusHeadersAndBodyButNotTheRequest(String handler, int status) {
		Caught<FeignException> caught = effect(handler, FeignException.class,
				() -> callFeign(provider.answering(status)));
		caught.assertSame(FeignException::status);
		caught.assertSame(FeignException::responseBody);
		caught.assertSame((ex) -> List.copyOf(ex.responseHeaders().get("Request-Id")));
		assertThat(caught.copy.contentUTF8()).isEqualTo(Provider.BODY);
		assertThat(caught.copy.hasRequest()).isFalse();
		assertThat(caught.log).contains("feign.Request");
	}

	@Test
	void feignKeepsWhenToRetry() {
		Caught<RetryableException> caught = effect("plain", RetryableException.class,
				() -> callFeign(provider.answering(503)));
		assertThat(caught.copy.retryAfter()).isNotNull().isEqualTo(caught.original.retryAfter());
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void feignWithoutAResponseKeepsTheCause(String handler) {
		Caught<RetryableException> caught = effect(handler, RetryableException.class,
				() -> callFeign(provider.refusing()));
		caught.assertSame(RetryableException::method);
		assertThat(caught.copy).hasCauseInstanceOf(ConnectException.class);
	}

	private static String callFeign(String url) {
		return Feign.builder().retryer(Retryer.NEVER_RETRY).target(Payments.class, url).charge();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void duplicateKeyOfJpaKeepsItsConstraint(String handler) {
		Caught<DataIntegrityViolationException> caught = checkpoint(handler, DataIntegrityViolationException.class,
				withJpa((entities) -> entities.persist(new Seat(1, "bob", null))));
		assertThat(caught.copy.getCause()).isInstanceOfSatisfying(
				org.hibernate.exception.ConstraintViolationException.class,
				(cause) -> assertThat(cause.getConstraintName()).isEqualTo("seat_pkey"));
		assertThat(((SQLException) caught.copy.getMostSpecificCause()).getSQLState()).isEqualTo("23505");
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void duplicateKeyOfJdbcKeepsTheReportOfTheServer(String handler) {
		Caught<DuplicateKeyException> caught = checkpoint(handler, DuplicateKeyException.class,
				() -> this.jdbc.update("insert into seat (id) values (1)"));
		assertThat(((PSQLException) caught.copy.getCause()).getServerErrorMessage().getConstraint())
			.isEqualTo("seat_pkey");
		assertThat(caught.log).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void optimisticLockKeepsItsEntityAndId(String handler) {
		Caught<ObjectOptimisticLockingFailureException> caught = checkpoint(handler,
				ObjectOptimisticLockingFailureException.class,
				withJpa((entities) -> entities.merge(new Seat(1, "bob", 4L))));
		assertThat(caught.copy.getPersistentClassName()).isEqualTo(Seat.class.getName());
		assertThat(caught.copy.getIdentifier()).isEqualTo(1L);
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void optimisticLockThatIsNotTranslatedKeepsItsCause(String handler) {
		Caught<OptimisticLockException> caught = checkpoint(handler, OptimisticLockException.class,
				() -> inTransaction((entities) -> entities.merge(new Seat(1, "bob", 4L))));
		assertThat(caught.copy).hasCauseInstanceOf(StaleObjectStateException.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void missingEntityKeepsItsId(String handler) {
		Caught<EntityNotFoundException> caught = checkpoint(handler, EntityNotFoundException.class,
				() -> inTransaction((entities) -> Hibernate.initialize(entities.getReference(Seat.class, 99L))));
		assertThat(caught.copy).hasMessageContaining("99");
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactional" })
	void invalidEntityKeepsItsViolations(String handler) {
		Caught<ConstraintViolationException> caught = checkpoint(handler, ConstraintViolationException.class,
				withJpa((entities) -> entities.persist(new Seat(2, "Bartholomew", null))));
		assertThat(caught.copy.getConstraintViolations()).singleElement().satisfies((violation) -> {
			assertThat(violation.getMessage()).isEqualTo("is too long");
			assertThat(violation.getPropertyPath()).hasToString("guest");
			assertThat(violation.getRootBeanClass()).isEqualTo(Seat.class);
			assertThat(violation.getPropertyPath()).extracting(Path.Node::getName).containsExactly("guest");
			assertThat(violation.getInvalidValue()).isNull();
		});
		assertThat(caught.log).contains("invalid values");
	}

	@Test
	void violationsKeepTheirOrder() {
		Caught<ConstraintViolationException> caught = effect("plain", ConstraintViolationException.class, () -> {
			throw new ConstraintViolationException(
					context.getBean(Validator.class).validate(new Row(List.of(0, 0, 0, 0, 0, 0))));
		});
		assertThat(caught.copy.getConstraintViolations()).hasSize(6);
		caught.assertSame((ex) -> ex.getConstraintViolations()
			.stream()
			.map((violation) -> violation.getPropertyPath() + " " + violation.getMessage())
			.toList());
	}

	@Test
	void errorOfJacksonSaysWhatItLacks() {
		Call call = new Call(true, () -> JsonMapper.shared().readValue("{\"limit\": oops}", Refusal.class));
		Caught<JacksonException> caught = catchTwice("plain", JacksonException.class, call);
		caught.assertSame(JacksonException::getOriginalMessage);
		assertThat(caught.log).contains("lacks its exact message");
	}

	/**
	 * Work whose exceptions are translated, as those of a repository are.
	 */
	private static Callable<?> withJpa(Consumer<EntityManager> work) {
		return () -> {
			try {
				return inTransaction(work);
			}
			catch (RuntimeException ex) {
				throw DataAccessUtils.translateIfNecessary(ex,
						context.getBean("&entityManagerFactory", PersistenceExceptionTranslator.class));
			}
		};
	}

	private static Object inTransaction(Consumer<EntityManager> work) {
		return context.getBean(TransactionTemplate.class).execute((status) -> {
			EntityManager entities = context.getBean(EntityManager.class);
			work.accept(entities);
			entities.flush();
			return "saved";
		});
	}

	private <E extends Exception> Caught<E> effect(String handler, Class<E> type, Callable<?> work) {
		return run(handler, type, new Call(true, work));
	}

	private <E extends Exception> Caught<E> checkpoint(String handler, Class<E> type, Callable<?> work) {
		return run(handler, type, new Call(false, work));
	}

	private <E extends Exception> Caught<E> run(String handler, Class<E> type, Call call) {
		Caught<E> caught = catchTwice(handler, type, call);
		caught.assertSame(LibraryFailuresIntegrationTests::describeWithCauses);
		return caught;
	}

	private <E extends Exception> Caught<E> catchTwice(String handler, Class<E> type, Call call) {
		String id = UUID.randomUUID().toString();
		context.getBean(CatchingHandlers.class).calls.put(id, call);
		UUID job = context.getBean(Queue.class).enqueue(handler, id);
		context.getBean(Workflows.class).await(job, Void.class, Duration.ofMinutes(1));
		assertThat(call.runs).hasValue(1);
		assertThat(call.caught).hasSizeGreaterThan(1).hasOnlyElementsOfType(type);
		assertThat(storedFailure(job)).contains(call.caught.get(0).getClass().getName()).doesNotContain(TOKEN);
		List<String> log = context.getBean(Jobs.class).diagnose(job).orElseThrow().log().lines();
		assertThat(log.get(0)).contains("throws its stored failure without running its work");
		Caught<E> caught = new Caught<>(type.cast(call.caught.get(0)),
				type.cast(call.caught.get(call.caught.size() - 1)), String.join("\n", log.subList(1, log.size())));
		assertThat(caught.copy).isNotSameAs(caught.original);
		// A logger prints the suppressed exceptions, too.
		assertThat(caught.copy).hasStackTraceContaining("catchAndWait");
		return caught;
	}

	private String storedFailure(UUID job) {
		JsonNode stored = JsonMapper.shared()
			.readTree(this.jdbc.queryForObject(
					"select value::text from workhorse.checkpoint where job_id = ? and failure_of = 'call'",
					String.class, job));
		return stored
				+ new String(Base64.getDecoder().decode(stored.get("java").asString()), StandardCharsets.ISO_8859_1);
	}

	private static String describeWithCauses(Throwable error) {
		return error + ((error.getCause() != null) ? "\n" + describeWithCauses(error.getCause()) : "");
	}

	private record Caught<E extends Exception>(E original, E copy, String log) {

		void assertSame(Function<E, Object> member) {
			assertThat(member.apply(this.copy)).isEqualTo(member.apply(this.original));
		}

	}

	record Row(List<@Min(1) Integer> seats) {
	}

	record Refusal(String title, int limit) {
	}

	interface Payments {

		@RequestLine("GET")
		@Headers("Authorization: " + TOKEN)
		String charge();

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(CatchingHandlers.class)
	static class Application {

	}

}
