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
 * <p>
 * The key also applies if you pass the job type as a string. Children, emitted events,
 * recurring jobs and redrives ignore it. One instant at two offsets is two keys, so
 * prefer {@code Instant}.
 * <p>
 * Subclasses and proxies inherit the key; on a Hibernate proxy, a marked field needs a
 * getter. All classes of one job type share its keys. To keep them apart, give each its
 * own type or a second part. If a durable listener takes a supertype with {@code
 * JsonTypeInfo}, each event class has its own keys, and renaming the class forgets them.
 */
@Target({ ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface JobKey {

}
