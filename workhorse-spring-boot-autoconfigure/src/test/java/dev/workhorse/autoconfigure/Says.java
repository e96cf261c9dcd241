package dev.workhorse.autoconfigure;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * A part of the message with which a faulty bean keeps its application from starting.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Says {

	String value();

}
