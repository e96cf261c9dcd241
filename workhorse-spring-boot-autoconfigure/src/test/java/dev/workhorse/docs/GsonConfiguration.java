package dev.workhorse.docs;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.context.annotation.Bean;
import org.springframework.http.converter.json.GsonHttpMessageConverter;

/**
 * Lets Gson write all JSON except the actuator's.
 */
public class GsonConfiguration {

	// tag::gson[]
	@Bean
	GsonHttpMessageConverter gsonConverter() {
		return new GsonHttpMessageConverter() {

			@Override
			protected boolean supports(Class<?> type) {
				return !OperationResponseBody.class.isAssignableFrom(type);
			}

		};
	}
	// end::gson[]

}
