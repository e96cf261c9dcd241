package dev.workhorse.docs;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import dev.workhorse.Queue;
import dev.workhorse.docs.AsyncWelcomes.Mails;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The same work with {@code @Async} and as a job, in one application.
 */
@Tag(Kind.COMPATIBILITY)
class WelcomesIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("workhorse",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private static ConfigurableApplicationContext context;

	private static RecordedMails mails;

	@BeforeAll
	static void start() {
		context = new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.properties("spring.datasource.url=" + database.jdbcUrl())
			.run();
		mails = context.getBean(RecordedMails.class);
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void bothTryFourTimesAndThenGiveUp() {
		context.getBean(AsyncWelcomes.class).welcome(-1);
		context.getBean(DurableWelcomes.class).welcome(-2);
		Polling.await("both to give up").until(() -> mails.support.containsAll(List.of(-1L, -2L)));
		assertThat(List.of(mails.attempts(-1), mails.attempts(-2))).containsExactly(4, 4);
		context.getBean(DurableWelcomes.class).welcome(-2);
		assertThat(context.getBean(JdbcTemplate.class)
			.queryForObject(
					"select count(*) from workhorse.job where type = 'mail.welcome' and payload ->> 'customerId' = '-2'",
					Integer.class))
			.as("after a repeat that follows the job")
			.isOne();
	}

	@Test
	void asyncMethodRunsBeforeTheCommitAndAJobNotAtAllAfterARollback() {
		JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
		String stored = "select count(*) from workhorse.job where payload ->> 'customerId' = '4'";
		context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
			context.getBean(AsyncWelcomes.class).welcome(3);
			context.getBean(DurableWelcomes.class).welcome(4);
			Polling.await("the asynchronous call").until(() -> mails.attempts(3) == 1);
			assertThat(jdbc.queryForObject(stored, Integer.class)).isOne();
			status.setRollbackOnly();
		});
		assertThat(jdbc.queryForObject(stored, Integer.class)).isZero();
		assertThat(mails.attempts(4)).isZero();
	}

	@Test
	void asyncCallThatWaitsForAThreadIsLostWhenTheApplicationStops() {
		RecordedMails own = new RecordedMails();
		ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
		try (AnnotationConfigApplicationContext node = new AnnotationConfigApplicationContext()) {
			executor.setAcceptTasksAfterContextClose(true);
			node.registerBean(ThreadPoolTaskExecutor.class, () -> executor);
			node.registerBean(AsyncWelcomes.class, own);
			node.register(Asynchronous.class);
			node.refresh();
			executor.execute(new FutureTask<>(() -> new CountDownLatch(1).await(1, TimeUnit.MINUTES)));
			node.getBean(AsyncWelcomes.class).welcome(5);
			assertThat(executor.getQueueSize()).isOne();
		}
		Polling.await("the executor to end").until(executor.getThreadPoolExecutor()::isTerminated);
		assertThat(own.attempts(5)).isZero();
	}

	@Test
	void retryableOnAHandlerMultipliesTheCalls() {
		UUID id = context.getBean(Queue.class).enqueue("multiplied", -6L);
		Polling.await("the last attempt")
			.until(() -> context.getBean(Jobs.class).find(id).orElseThrow().state() == JobState.FAILED);
		assertThat(mails.attempts(-6)).isEqualTo(4 * 2);
	}

	@EnableAsync
	static class Asynchronous {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableResilientMethods
	@Import({ Asynchronous.class, DurableWelcomes.class, Multiplied.class, RecordedMails.class })
	static class Shop {

		@Bean
		AsyncWelcomes asyncWelcomes(Mails mails) {
			return SpringRetriesTests.withSpringRetry(new AsyncWelcomes(mails), AsyncWelcomes.class);
		}

	}

	static class Multiplied {

		@JobHandler(value = "multiplied", maxAttempts = 2, retryPolicy = "fixed:PT0.1S")
		@Retryable(delay = 1)
		public void welcome(long customerId) {
			mails.welcome(customerId);
		}

	}

	/**
	 * Fails for negative ids.
	 */
	static class RecordedMails implements Mails {

		private final List<Long> welcomes = new CopyOnWriteArrayList<>();

		private final List<Long> support = new CopyOnWriteArrayList<>();

		@Override
		public void welcome(long customerId) {
			this.welcomes.add(customerId);
			if (customerId < 0) {
				throw new IllegalStateException("No mailbox");
			}
		}

		@Override
		public void tellSupport(long customerId) {
			this.support.add(customerId);
		}

		int attempts(long customerId) {
			return Collections.frequency(this.welcomes, customerId);
		}

	}

}
