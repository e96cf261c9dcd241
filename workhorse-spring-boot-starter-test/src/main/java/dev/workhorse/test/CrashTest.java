package dev.workhorse.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Use instead of {@code @Test} to check that jobs survive the death of their node. The
 * test runs once without a crash, and then once for each crash point, which is a place at
 * which a handler can be killed. At that point the handler dies, its open transaction
 * rolls back, and the same call of the {@link JobTester} runs the job again. The test's
 * own assertions decide whether the outcome is correct.
 * <p>
 * Points lie before and after each commit and each statement outside a transaction, after
 * the work of a step, and after the handler. A fake can add a {@link CrashPoint}. Only
 * the handler's own thread has points. Unlike on a dead node, {@code finally} blocks
 * still run, and so do {@code AFTER_ROLLBACK} listeners, even after a commit.
 * <p>
 * Each run must start from the same state, so reset fakes in a {@code @BeforeEach}
 * method. A crash test is always {@linkplain AutoConfigureWorkhorse#strict() strict}, and
 * fails if it runs no job.
 * <p>
 * Make the test transactional, or empty your tables before each run, which is necessary
 * if a handler uses {@code REQUIRES_NEW}. Jobs that run before the test method do not
 * crash, and a {@code DataSource} that is not a bean has no points. Each run has one
 * crash, which uses up an attempt, and the jobs of a crashed batch run again one by one.
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(CrashTestExtension.class)
public @interface CrashTest {

	/**
	 * The number of the only crash point to test, for debugging. The message of a failed
	 * run names the number of its point.
	 * @return the number of the point, from 1; 0 means all points
	 */
	int at() default 0;

	/**
	 * The maximum number of crash points. A test with more points fails after its first
	 * run.
	 * @return the maximum; by default {@code 200}
	 */
	int maxPoints() default 200;

}
