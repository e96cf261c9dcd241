package shop;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Recurring;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A node of the application that {@code run} measures. It takes orders until its
 * directory has a file named {@code close}. It writes what it sees to the file
 * {@code events}, which a failover cannot lose.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class Shop {

	private static final Logger logger = LoggerFactory.getLogger(Shop.class);

	private static final int ORDER_INTERVAL_MILLIS = 400;

	// Long enough that each fault meets running jobs of both types
	private static final int HANDLER_MILLIS = 500;

	private static final int CUSTOMERS = 20;

	private final PrintStream events = new PrintStream("events");

	private final Queue queue;

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transaction;

	Shop(Queue queue, JdbcTemplate jdbc, TransactionTemplate transaction) throws IOException {
		this.queue = queue;
		this.jdbc = jdbc;
		this.transaction = transaction;
	}

	public static void main(String[] args) throws InterruptedException {
		SpringApplication.run(Shop.class, args).getBean(Shop.class).takeOrders();
	}

	// Each order has a thread, so that a request that hangs does not hold up the next.
	private void takeOrders() throws InterruptedException {
		ExecutorService clients = Executors.newCachedThreadPool();
		while (!Files.exists(Path.of("close"))) {
			clients.submit(() -> sendUntilAccepted(UUID.randomUUID()));
			Thread.sleep(ORDER_INTERVAL_MILLIS);
		}
		clients.shutdown();
		clients.awaitTermination(1, TimeUnit.DAYS);
		note("closed", "");
	}

	private UUID sendUntilAccepted(UUID order) throws InterruptedException {
		while (true) {
			try {
				this.transaction.executeWithoutResult((status) -> accept(order));
				note("accepted", order);
				return order;
			}
			catch (RuntimeException ex) {
				note("failed", order);
				logger.warn("Order {} failed, and is sent again: {}", order, ex.toString());
				Thread.sleep(1000);
			}
		}
	}

	private void accept(UUID order) {
		this.queue.enqueue("order.book", order, EnqueueOptions.idempotencyKey("book:" + order));
		this.queue.enqueue("order.confirm", order,
				EnqueueOptions.idempotencyKey("confirm:" + order)
					.queue("customers")
					.concurrencyKey("customer-" + Math.floorMod(order.hashCode(), CUSTOMERS)));
	}

	@JobHandler(value = "order.book", transactional = true)
	void book(UUID order) throws InterruptedException {
		note("started", order);
		this.jdbc.update("insert into booking (order_id) values (?)", order);
		Thread.sleep(HANDLER_MILLIS);
	}

	@JobHandler("order.confirm")
	void confirm(UUID order) throws InterruptedException {
		note("started", order);
		Thread.sleep(HANDLER_MILLIS);
	}

	@JobHandler("tick")
	@Recurring(cron = "* * * * * *")
	void tick() {
		note("ticked", "");
	}

	private void note(String kind, Object order) {
		this.events.println(kind + "," + System.currentTimeMillis() + "," + order);
	}

}
