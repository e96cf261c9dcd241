package dev.workhorse.docs.recipes;

import java.util.concurrent.CountDownLatch;

import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The web application that {@link ShopDeployment} packages.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class RecipeShop {

	private final JdbcTemplate jdbc;

	private final Environment environment;

	RecipeShop(JdbcTemplate jdbc, Environment environment) {
		this.jdbc = jdbc;
		this.environment = environment;
	}

	// tag::command[]
	@Bean
	@ConditionalOnProperty("resend")
	ApplicationRunner resend(@Value("${resend}") long orderId, Queue queue, ApplicationContext context) {
		return (arguments) -> {
			queue.enqueue(new SendMail(orderId, "confirmation"));
			System.exit(SpringApplication.exit(context));
		};
	}
	// end::command[]

	@JobHandler(transactional = true)
	long send(SendMail mail) {
		return mail.orderId();
	}

	@JobHandler(value = "receipt", event = "order.paid")
	void sendReceipt() {
	}

	@JobHandler("export")
	void export() throws InterruptedException {
		if (this.environment.containsProperty("shop.endless-export")) {
			new CountDownLatch(1).await();
		}
	}

	@JobHandler(value = "slow-query", transactional = true, executionTimeout = "1s", maxAttempts = 1)
	void query() {
		this.jdbc.execute("select pg_sleep(600)");
	}

	public static void main(String[] args) {
		SpringApplication.run(RecipeShop.class, args);
	}

	@JobType("order.mail")
	record SendMail(long orderId, String template) {
	}

}
