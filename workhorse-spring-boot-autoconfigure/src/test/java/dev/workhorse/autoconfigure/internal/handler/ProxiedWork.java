package dev.workhorse.autoconfigure.internal.handler;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;

import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.resilience.retry.MethodRetryPredicate;

/**
 * What the handlers of {@link ProxiedHandlers} do, and the advice around them. An effect
 * is a call that no rollback undoes, and a row.
 */
public class ProxiedWork {

	static final List<Throwable> retried = new CopyOnWriteArrayList<>();

	final List<String> calls = new CopyOnWriteArrayList<>();

	private final JdbcTemplate jdbc;

	ProxiedWork(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	public void plain(String order) {
		effect(order, "charge");
		failIfAsked(order);
	}

	public String steps(String order, JobContext job) {
		job.checkpoint("charge", String.class, () -> effect(order, "charge"));
		job.sleep("pick", Duration.ofMillis(1));
		job.invokeChild("pack", "pack", order);
		job.awaitChild("pack", String.class);
		job.checkpoint("ship", String.class, () -> effect(order, "ship"));
		job.sleep("carry", Duration.ofMillis(1));
		return job.checkpoint("close", String.class, () -> effect(order, "close"));
	}

	public void batch(List<JobItem<String>> items) {
		items.forEach((item) -> item.succeed(effect(item.payload(), "charge")));
		items.forEach((item) -> failIfAsked(item.payload()));
	}

	@JobHandler("pack")
	String effect(String order) {
		return effect(order, "pack");
	}

	private String effect(String order, String what) {
		this.calls.add(order + " " + what);
		this.jdbc.update("insert into effect values (?, ?)", order, what);
		return what;
	}

	private static void failIfAsked(String order) {
		if (order.contains("fails")) {
			throw new IllegalStateException("The provider is down");
		}
	}

	List<String> calls(String order) {
		return this.calls.stream()
			.filter((call) -> call.startsWith(order + " "))
			.map((call) -> call.substring(order.length() + 1))
			.toList();
	}

	List<String> rows(String order) {
		return this.jdbc.queryForList("select what from effect where name = ?", String.class, order);
	}

	@Retention(RetentionPolicy.RUNTIME)
	public @interface CaughtOutside {

	}

	@Retention(RetentionPolicy.RUNTIME)
	public @interface CaughtInside {

	}

	@Retention(RetentionPolicy.RUNTIME)
	public @interface Replaced {

	}

	public static class Noting implements MethodRetryPredicate {

		@Override
		public boolean shouldRetry(Method method, Throwable throwable) {
			return retried.add(throwable);
		}

	}

	@Aspect
	@Order(0)
	static class Outside {

		@Around("@annotation(dev.workhorse.autoconfigure.internal.handler.ProxiedWork.CaughtOutside)")
		Object swallow(ProceedingJoinPoint call) {
			try {
				return call.proceed();
			}
			catch (Throwable ex) {
				return null;
			}
		}

	}

	@Aspect
	static class Inside {

		@Around("@annotation(dev.workhorse.autoconfigure.internal.handler.ProxiedWork.CaughtInside)")
		Object swallow(ProceedingJoinPoint call) {
			return new Outside().swallow(call);
		}

		@Around("@annotation(dev.workhorse.autoconfigure.internal.handler.ProxiedWork.Replaced)")
		Object replace(ProceedingJoinPoint call) {
			try {
				return call.proceed();
			}
			catch (Throwable ex) {
				throw new IllegalStateException("Service failed: " + ex);
			}
		}

	}

}
