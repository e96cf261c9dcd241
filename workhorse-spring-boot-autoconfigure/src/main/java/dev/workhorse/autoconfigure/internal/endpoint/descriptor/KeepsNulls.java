package dev.workhorse.autoconfigure.internal.endpoint.descriptor;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;

/**
 * Marks stored JSON, whose {@code null} members Actuator's mapper would leave out.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonInclude(value = Include.USE_DEFAULTS, content = Include.ALWAYS)
public @interface KeepsNulls {

}
