package dev.workhorse.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Gives a slice test, such as {@code @DataJpaTest}, a {@link dev.workhorse.Queue}, a
 * {@link dev.workhorse.conductor.Conductor} and a {@link JobTester}. Slices leave out
 * most beans, so import those that have the handlers. {@code @SpringBootTest} needs this
 * annotation only to change an attribute.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ImportAutoConfiguration
public @interface AutoConfigureWorkhorse {

	/**
	 * Whether worker threads run the jobs as in production, and the job store's clock
	 * runs in real time. With workers, wait for jobs with {@link JobTester#awaitDone()}.
	 * @return whether there are worker threads; by default {@code false}, so only the
	 * test runs jobs
	 */
	boolean workers() default false;

	/**
	 * Whether the test fails if {@link JobTester} cannot run a job as a worker would.
	 * Handlers then run on a thread of their own, without the test's user, request or
	 * other thread-local state. Set {@code workhorse.test.strict=true} to turn this on
	 * for all tests.
	 * <p>
	 * The test then fails if a job runs in a queue that the application does not serve,
	 * if jobs exceed a rate limit, if a handler that {@code run(payload)} calls suspends
	 * itself to wait, or awaits an event that the test emitted before the call, or if a
	 * job's rollback undoes a {@code REQUIRES_NEW} transaction that would stay committed
	 * on a worker.
	 * @return whether to be strict; by default {@code false}, so differences are logged
	 * as warnings
	 */
	boolean strict() default false;

	/**
	 * Whether slices replace the application's database with an embedded one; see
	 * {@code spring.test.database.replace}.
	 * @return by default {@code none}, as jobs need PostgreSQL
	 */
	String replaceDatabase() default "none";

}
