package dev.workhorse.testsupport;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;

/**
 * Marks a test of the kind {@link Kind#SCHEMA} whose result depends on how Liquibase
 * migrates. The gate repeats it on Liquibase 5.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
// It sorts after the tag of the kind, because KindTimer charges a test to its first tag.
@Tag("schema-on-each-liquibase")
public @interface OnEachLiquibase {

}
