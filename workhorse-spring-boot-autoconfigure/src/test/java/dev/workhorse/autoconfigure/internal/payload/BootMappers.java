package dev.workhorse.autoconfigure.internal.payload;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.payload.PayloadCodec;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureAfter;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Import;

/**
 * Applications with the mappers that Spring Boot configures.
 */
@SuppressWarnings({ "deprecation", "removal" })
final class BootMappers {

	static final Class<?> JACKSON2 = Jackson2AutoConfiguration.class;

	static final Class<?> JACKSON3 = JacksonAutoConfiguration.class;

	static final ApplicationContextRunner TWO = application(JACKSON2);

	static final ApplicationContextRunner THREE = application(JACKSON3);

	static final ApplicationContextRunner BOTH = application(JACKSON2, JACKSON3);

	private BootMappers() {
	}

	private static ApplicationContextRunner application(Class<?>... mappers) {
		return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(mappers))
			.withConfiguration(AutoConfigurations.of(Codecs.class));
	}

	static PayloadCodec codec(ApplicationContextRunner application, String... properties) {
		AtomicReference<PayloadCodec> codec = new AtomicReference<>();
		application.withPropertyValues(properties).run((context) -> codec.set(context.getBean(PayloadCodec.class)));
		return Objects.requireNonNull(codec.get());
	}

	@AutoConfigureAfter({ Jackson2AutoConfiguration.class, JacksonAutoConfiguration.class })
	@Import({ PayloadCodecConfigurations.Jackson3.class, PayloadCodecConfigurations.Jackson2.class })
	static class Codecs {

	}

}
