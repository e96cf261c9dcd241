package dev.workhorse.autoconfigure.internal.handler;

import java.lang.reflect.Method;

import kotlinx.coroutines.CoroutineDispatcher;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reads functions of a Kotlin library, since this module compiles no Kotlin.
 */
class KotlinFunctionsTests {

	@Test
	void nullabilityIsThatOfTheParameterAtTheIndex() throws NoSuchMethodException {
		// limitedParallelism(parallelism: Int, name: String?)
		Method method = CoroutineDispatcher.class.getMethod("limitedParallelism", int.class, String.class);
		assertThat(KotlinFunctions.supportsKotlinReflection(method)).isTrue();
		assertThat(KotlinFunctions.isNullable(method, 0)).isFalse();
		assertThat(KotlinFunctions.isNullable(method, 1)).isTrue();
	}

}
