package dev.workhorse.internal.worker.lease;

import java.util.Arrays;

import dev.workhorse.internal.handler.CurrentCall;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SlowHandlerLocationsTests {

	private static final String CALL = CurrentCall.class.getName();

	@Test
	void namesTheInnermostLineOfTheApplicationAndWhatItWaitsIn() {
		assertThat(place("sun.nio.ch.Net", "java.net.Socket", "java.io.Reader", "okhttp3.Call", "com.shop.mail.Client",
				"com.shop.Mails", "java.lang.reflect.Method", CALL, "org.acme.Interceptor"))
			.isEqualTo("com.shop.mail.Client.run:7 in java.net.Socket.run:7");
	}

	@Test
	void aspectOfALibraryIsNotTheApplication() {
		assertThat(place("com.shop.Client$$SpringCGLIB$$0", "com.shop.Mails", "io.github.resilience4j.Aspect",
				"com.shop.Mails$$SpringCGLIB$$0", CALL))
			.isEqualTo("com.shop.Mails.run:7");
	}

	@Test
	void handlerThatHasReturnedHasNoPlace() {
		assertThat(place()).isEmpty();
	}

	private static String place(String... classes) {
		return SlowHandlerLocations.codeLocation(Arrays.stream(classes)
			.map((name) -> new StackTraceElement(name, "run", null, 7))
			.toArray(StackTraceElement[]::new));
	}

}
