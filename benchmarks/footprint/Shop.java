package shop;

import java.lang.management.ManagementFactory;
import java.util.Scanner;
import java.util.UUID;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The application that {@code run} measures. For each number on its input, it takes that
 * many orders, and then prints its CPU time in milliseconds and its number of threads.
 */
@SpringBootApplication
public class Shop {

	public static void main(String[] args) throws InterruptedException {
		try (ConfigurableApplicationContext context = SpringApplication.run(Shop.class, args)) {
			JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
			jdbc.execute("create table if not exists orders (id uuid primary key)");
			Scanner input = new Scanner(System.in);
			while (input.hasNextInt()) {
				for (int left = input.nextInt(); left > 0; left--) {
					Order order = new Order(UUID.randomUUID(), "x".repeat(145));
					context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
						jdbc.update("insert into orders values (?)", order.id());
						context.publishEvent(order);
					});
					// Jobs arrive one by one, so they do not share claims
					Thread.sleep(20);
				}
				System.out.println(ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() + " "
						+ ManagementFactory.getThreadMXBean().getThreadCount());
			}
		}
	}

	/**
	 * Has about 200 bytes as JSON.
	 */
	record Order(UUID id, String text) {
	}

}
