package dev.workhorse.test;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.observation.WorkhorseInterceptor;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.test.ReachedCrashPoint.Kind;

import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * A real worker whose handlers each halt at the point that their trial names, until the
 * process is killed. It shares with crash tests only how commits are found and named.
 */
public final class KilledWorker implements WorkhorseInterceptor {

	static final int POINTS_PER_HANDLER = 100;

	private final JdbcTemplate jdbc;

	private KilledWorker(DataSource pool) {
		this.jdbc = new JdbcTemplate(pool);
	}

	public static void main(String[] args) {
		int jobs = Integer.parseInt(args[1]);
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(args[0]);
		pool.setMinimumIdle(1);
		pool.setMaximumPoolSize(jobs);
		DataSource watched = new DelegatingDataSource(pool) {
			@Override
			public Connection getConnection() throws SQLException {
				return CrashableConnection.of(super.getConnection());
			}
		};
		AtomicReference<Workhorse> node = new AtomicReference<>();
		WorkhorseBuilder builder = Workhorse.builder(watched)
			.workerDataSource(pool)
			.workOn("default", jobs)
			.lease(Duration.ofHours(1))
			.interceptor(new KilledWorker(pool));
		for (HandlerDefinition handler : new KilledHandlers(watched, pool, () -> node.get().queue()).all()) {
			HandlerDefinition withPoints = HandlerDefinition.of(handler.type(), Integer.class,
					(trial, job) -> handler.handler().handle(trial, withPointsAfterWork(job)));
			builder.handler((handler.transactional()) ? withPoints.inTransaction() : withPoints);
		}
		node.set(builder.build());
		node.get().start();
		halt();
	}

	private static JobContext withPointsAfterWork(JobContext job) {
		return (JobContext) Proxy.newProxyInstance(JobContext.class.getClassLoader(),
				new Class<?>[] { JobContext.class }, (proxy, method, arguments) -> {
					if (arguments != null && arguments[arguments.length - 1] instanceof Callable<?> work) {
						arguments[arguments.length - 1] = (Callable<?>) () -> {
							Object value = work.call();
							CrashPoint.reach("after the work of %s '%s'".formatted(method.getName(), arguments[0]));
							return value;
						};
					}
					return AopUtils.invokeJoinpointUsingReflection(job, method, arguments);
				});
	}

	@Override
	public <T> T aroundAttempt(JobContext job, Map<String, String> trace, Callable<T> proceed) {
		int trial = this.jdbc.queryForObject("select cast(payload as text) from workhorse.job where id = ?",
				Integer.class, job.jobId());
		AtomicInteger passed = new AtomicInteger();
		CrashableHandlerCall call = new CrashableHandlerCall(job.type(), "handler", new CallSites(getClass()),
				(point) -> {
					if (passed.incrementAndGet() == trial % POINTS_PER_HANDLER) {
						System.out.printf("halted %d: %s%n", trial, point.event());
						halt();
					}
					return false;
				});
		call.survives(() -> {
			try {
				proceed.call();
				call.reachCrashPoint(Kind.FIXED, "after the handler");
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		});
		System.out.printf("halted %d: never%n", trial);
		throw new IllegalStateException("Trial %d has no such point".formatted(trial));
	}

	private static void halt() {
		while (true) {
			LockSupport.park();
		}
	}

}
