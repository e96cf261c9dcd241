package dev.workhorse;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks what a job is accepted once for: a record component, a field or a method without
 * parameters of the payload's class. {@link Queue} uses it as the idempotency key, in the
 * scope of the job type, and {@code Conductor} as the dedupe key, unless the options name
 * another key or say that there is none.
 * <p>
 * Allowed are strings, integers, booleans, enums, UUIDs and {@code java.time} values. If
 * several are marked, all of them together are the key. The marked methods of interfaces
 * count if the class and its superclasses mark nothing.
 */
@Target({ ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface JobKey {

}
