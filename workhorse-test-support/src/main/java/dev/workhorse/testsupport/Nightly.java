package dev.workhorse.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;

/**
 * Marks a test that is too slow for the gate at any {@link TestSize size}. It runs with
 * {@code -Dworkhorse.test.full=true}, or when {@code -Dtest} names it.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Tag("nightly")
public @interface Nightly {

}
