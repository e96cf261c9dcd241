package dev.workhorse;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the record component, field or no-argument method that identifies a payload.
 * {@link Queue} uses it as the idempotency key, scoped to the job type, and
 * {@code Conductor} as the key of {@code InvokeOptions.latest}. The options of a request
 * can override or disable it.
 * <p>
 * Strings, integers, booleans, enums, UUIDs and {@code java.time} values are supported.
 * Several marked members form one composite key. Interface methods count only if the
 * class and its superclasses have no marked member.
 */
@Target({ ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface JobKey {

}
