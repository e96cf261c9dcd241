package dev.workhorse.autoconfigure.actuate;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration that masks {@code workhorse.keys.pepper}, the secret for hashing
 * keys, in the {@code env} and {@code configprops} endpoints.
 */
@AutoConfiguration
@ConditionalOnClass(SanitizingFunction.class)
public final class WorkhorseSanitizingAutoConfiguration {

	WorkhorseSanitizingAutoConfiguration() {
	}

	@Bean
	SanitizingFunction workhorsePepperSanitizingFunction() {
		return SanitizingFunction.sanitizeValue().ifKeyMatches("workhorse[._]keys[._]pepper");
	}

}
