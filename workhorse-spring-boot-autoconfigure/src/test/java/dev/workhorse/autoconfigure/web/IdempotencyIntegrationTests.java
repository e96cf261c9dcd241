package dev.workhorse.autoconfigure.web;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for controllers that take an {@link Idempotency}.
 */
@ExtendWith(OutputCaptureExtension.class)
class IdempotencyIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final String key = UUID.randomUUID().toString();

	private static WebApplicationContextRunner application() {
		return new WebApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
					TransactionAutoConfiguration.class, JacksonAutoConfiguration.class,
					HttpMessageConvertersAutoConfiguration.class, WebMvcAutoConfiguration.class,
					WorkhorseAutoConfiguration.class, WorkhorseWebAutoConfiguration.class))
			.withPropertyValues(TestJobStore.properties(database))
			.withPropertyValues("workhorse.worker.enabled=false", "workhorse.enqueue.key-wait=50ms")
			.withUserConfiguration(Orders.class);
	}

	@Test
	void repeatGetsTheFirstJobAndAChangedRequestIsRefused() {
		application().run((context) -> {
			String job = job(post(context, "/orders", '"' + this.key + '"', "tea", null));
			assertThat(job(post(context, "/orders", this.key, "tea", null))).isEqualTo(job);
			assertThat(post(context, "/orders", this.key, "coffee", null)).hasStatus(422)
				.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
				.bodyJson()
				.isStrictlyEqualTo("""
						{
						  "type": "urn:problem-type:idempotency-key-reused",
						  "title": "Idempotency-Key was used for another request",
						  "status": 422,
						  "detail": "Send this request with a new key, or repeat the original request unchanged.",
						  "instance": "/orders"
						}""");
		});
	}

	@Test
	void keyOfTheHeaderCanBeHeldWhileItsJobIsUnfinished() {
		application().run((context) -> {
			String job = job(post(context, "/shops/1/exports", this.key, "tea", null));
			assertThat(job(post(context, "/shops/1/exports", this.key, "tea", null))).isEqualTo(job);
			assertThat(post(context, "/shops/2/exports", this.key, "tea", null)).hasStatus(422);
			assertThat(context.getBean(JdbcTemplate.class)
				.queryForList("select key_mode from workhorse.job where id = ?::uuid", String.class, job))
				.containsExactly("while-unfinished");
		});
	}

	@Test
	void keysOfAnotherUserAndOfAnotherRouteAreOtherKeys() {
		application().run((context) -> {
			String job = job(post(context, "/orders", this.key, "tea", "ada@example.com"));
			assertThat(job(post(context, "/orders", this.key, "tea", "ada@example.com"))).isEqualTo(job);
			List<String> others = List.of(job(post(context, "/orders", this.key, "tea", "bob@example.com")),
					job(post(context, "/orders", this.key, "tea", null)),
					job(post(context, "/shops/1/orders", this.key, "tea", "ada@example.com")));
			assertThat(others).doesNotContain(job).doesNotHaveDuplicates();
			assertThat(context.getBean(JdbcTemplate.class)
				.queryForList("select key_scope from workhorse.job where id = ?::uuid", String.class, others.get(2)))
				.containsExactly("POST /shops/{shop}/orders");
			assertThat(storedText(context.getBean(JdbcTemplate.class))).contains("tea").doesNotContain("example.com");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "/shops/%s/orders", "/stalls/%s", "/kiosks/%s" })
	@Tag(Kind.EXHAUSTIVE)
	void sameKeyForAnotherResourceIsRefused(String path) {
		application().run((context) -> {
			String job = job(post(context, path.formatted("north"), this.key, "tea", null));
			assertThat(job(post(context, path.formatted("north"), this.key, "tea", null))).isEqualTo(job);
			assertThat(post(context, path.formatted("south"), this.key, "tea", null)).hasStatus(422);
			assertThat(storedText(context.getBean(JdbcTemplate.class))).doesNotContain("north");
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void requestsOfEarlierReleasesHaveNoResourceAndMatchInBothOrders() {
		application().run((context) -> {
			String before = enqueue(context, "POST /shops/{shop}/orders", "before");
			assertThat(job(post(context, "/shops/1/orders", "before", "tea", null))).isEqualTo(before);
			String after = job(post(context, "/shops/1/orders", "after", "tea", null));
			assertThat(enqueue(context, "POST /shops/{shop}/orders", "after")).isEqualTo(after);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void waitForAKeyEndsByDefaultEvenInATransaction() {
		application().withPropertyValues("workhorse.enqueue.key-wait=").run((context) -> {
			TransactionTemplate transaction = context.getBean(TransactionTemplate.class);
			transaction.executeWithoutResult((first) -> {
				enqueue(context, "POST /orders", this.key);
				assertThat(CompletableFuture
					.supplyAsync(() -> transaction.execute((second) -> post(context, "/orders", this.key, "tea", null)))
					.orTimeout(1, TimeUnit.MINUTES)
					.join()).hasStatus(409);
			});
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void loserOfARaceUnderRepeatableReadIsToTryAgain() {
		application().run((context) -> {
			TransactionTemplate transaction = new TransactionTemplate(
					context.getBean(PlatformTransactionManager.class));
			transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
			transaction.executeWithoutResult((loser) -> {
				context.getBean(JdbcTemplate.class).execute("select 'take the snapshot'");
				CompletableFuture.runAsync(() -> enqueue(context, "POST /orders", this.key)).join();
				assertThat(post(context, "/orders", this.key, "tea", null)).hasStatus(409)
					.hasHeader("Retry-After", "1");
				loser.setRollbackOnly();
			});
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void catchAllHandlerGetsOnlyWhatIsNotAboutTheClientsKey() {
		application().withUserConfiguration(CatchAll.class).run((context) -> {
			job(post(context, "/orders", this.key, "tea", null));
			assertThat(post(context, "/orders", this.key, "coffee", null)).hasStatus(422)
				.hasContentType(MediaType.APPLICATION_PROBLEM_JSON);
			assertThat(post(context, "/orders", null, "tea", null)).hasStatus(400);
			post(context, "/imports", this.key, "tea", null);
			assertThat(post(context, "/imports", this.key, "coffee", null)).hasBodyTextEqualTo("caught");
		});
	}

	private static String enqueue(WebApplicationContext context, String scope, String key) {
		return context.getBean(Queue.class)
			.enqueue("order.place", "tea", EnqueueOptions.idempotency(Idempotency.key(key).scope(scope)))
			.toString();
	}

	private static String storedText(JdbcTemplate jdbc) {
		return String.join("\n", jdbc.queryForList("select job::text from workhorse.job", String.class));
	}

	@ParameterizedTest
	@ValueSource(strings = { "missing", "malformed" })
	void requestWithoutAUsableKeyIsToldWhatToDo(String defect) {
		application().run((context) -> assertThat(
				post(context, "/orders", (defect.equals("missing")) ? null : "two words", "tea", null))
			.hasStatus(400)
			.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
			.bodyJson()
			.extractingPath("$.type")
			.isEqualTo("urn:problem-type:idempotency-key-" + defect));
	}

	@Test
	void keyMayBeOptional() {
		application().run((context) -> {
			assertThat(post(context, "/wishes", null, "tea", null)).hasStatusOk().hasBodyTextEqualTo("none");
			assertThat(post(context, "/wishes", this.key, "tea", null)).hasStatusOk().hasBodyTextEqualTo(this.key);
			assertThat(post(context, "/hints", null, "tea", null)).hasStatusOk().hasBodyTextEqualTo("none");
			assertThat(post(context, "/hints", this.key, "tea", null)).hasStatusOk().hasBodyTextEqualTo(this.key);
		});
	}

	@Test
	void busyKeyIsToBeTriedAgain() {
		application().run((context) -> {
			EnqueueOptions once = EnqueueOptions.idempotency(Idempotency.key(this.key).scope("POST /orders"));
			new TransactionTemplate(context.getBean(PlatformTransactionManager.class)).executeWithoutResult((first) -> {
				context.getBean(Queue.class).enqueue("order.place", "tea", once);
				assertThat(CompletableFuture.supplyAsync(() -> post(context, "/orders", this.key, "tea", null)).join())
					.hasStatus(409)
					.hasHeader("Retry-After", "1")
					.hasContentType(MediaType.APPLICATION_PROBLEM_JSON);
			});
		});
	}

	@Test
	void exceptionHandlerOfTheApplicationWins() {
		application().withUserConfiguration(OwnAnswers.class, CatchAll.class).run((context) -> {
			job(post(context, "/orders", this.key, "tea", null));
			assertThat(post(context, "/orders", this.key, "coffee", null)).hasStatusOk().hasBodyTextEqualTo("own");
		});
	}

	@Test
	void conflictIsLeftToTheApplicationWhenTheMappingIsOff() {
		application().withPropertyValues("workhorse.web.problem-details=false").run((context) -> {
			job(post(context, "/orders", this.key, "tea", null));
			assertThat(post(context, "/orders", this.key, "coffee", null)).hasFailed()
				.failure()
				.hasCauseInstanceOf(EnqueueIdempotencyConflictException.class);
			assertThat(post(context, "/orders", null, "tea", null)).hasStatus(400);
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void conflictOfAKeyThatNoClientSentIsNoFaultOfTheClient() {
		application().run((context) -> {
			assertThat(post(context, "/imports", this.key, "tea", null)).hasStatusOk();
			assertThat(post(context, "/imports", this.key, "coffee", null)).hasFailed();
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void conflictOfTheApplicationsOwnKeyIsLeftToItsExceptionHandlers() {
		application().run((context) -> {
			job(post(context, "/orders", this.key, "tea", null));
			assertThat(post(context, "/orders", this.key, "coffee", null)).hasStatus(422);
			assertThat(post(context, "/imports", this.key, "tea", null)).hasStatusOk();
			assertThat(post(context, "/imports", this.key, "coffee", null)).hasFailed();
		});
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void timeThatTurnsARepeatIntoA422IsNamedOnce(CapturedOutput output) {
		application().run((context) -> {
			job(post(context, "/orders", this.key, "2030-01-01T12:00:00Z", null));
			assertThat(post(context, "/orders", this.key, "tea", null)).hasStatus(422);
			assertThat(output).doesNotContain("with 422");
			assertThat(post(context, "/orders", this.key, "2030-01-01T12:00:01Z", null)).hasStatus(422);
			assertThat(post(context, "/orders", this.key, "2030-01-01T12:00:02Z", null)).hasStatus(422);
			assertThat(output).containsOnlyOnce("generate it in the handler").contains("POST /orders");
		});
	}

	private static MvcTestResult post(WebApplicationContext context, String uri, @Nullable String key, String body,
			@Nullable String user) {
		MockMvcTester.MockMvcRequestBuilder request = MockMvcTester.from(context).post().uri(uri).content(body);
		if (key != null) {
			request.header("Idempotency-Key", key);
		}
		if (user != null) {
			request.principal(() -> user);
		}
		return request.exchange();
	}

	private static String job(MvcTestResult result) {
		assertThat(result).hasStatusOk();
		return assertThat(result).bodyJson().extractingPath("$.jobId").actual().toString();
	}

	/**
	 * A controller as applications have it.
	 */
	@RestController
	static class Orders {

		private final Queue queue;

		Orders(Queue queue) {
			this.queue = queue;
		}

		@PostMapping({ "/orders", "/shops/{shop}/orders", "/stalls/**" })
		EnqueueResult place(Idempotency key, @RequestBody String article) {
			return this.queue.enqueueWithResult("order.place", article, EnqueueOptions.idempotency(key));
		}

		@PostMapping("/shops/{shop}/exports")
		EnqueueResult export(Idempotency key, @RequestBody String article) {
			return this.queue.enqueueWithResult("export", article, EnqueueOptions.whileUnfinished(key));
		}

		@PostMapping("/wishes")
		String wish(@Nullable Idempotency key) {
			return (key != null) ? key.key().value() : "none";
		}

		@PostMapping("/kiosks/{kiosk}")
		EnqueueResult placeOnAnotherThread(Idempotency key, @RequestBody String article) {
			return CompletableFuture
				.supplyAsync(() -> place(key.ttl(Duration.ofDays(2)), article), new SimpleAsyncTaskExecutor())
				.join();
		}

		@PostMapping("/hints")
		String hint(Optional<Idempotency> key) {
			return wish(key.orElse(null));
		}

		@PostMapping("/imports")
		void importAll(Idempotency key, @RequestBody String article) {
			this.queue.enqueue("import", article, EnqueueOptions.idempotencyKey("import of the day"));
		}

	}

	@ControllerAdvice
	static class OwnAnswers {

		@ExceptionHandler
		@ResponseBody
		String conflict(EnqueueIdempotencyConflictException ex) {
			return "own";
		}

	}

	@ControllerAdvice
	static class CatchAll {

		@ExceptionHandler(Exception.class)
		@ResponseBody
		String any() {
			return "caught";
		}

	}

}
