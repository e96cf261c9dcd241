package dev.workhorse.internal.worker.lease;

import java.util.Arrays;

import dev.workhorse.internal.handler.CurrentCall;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SlowHandlerLocationsTests {

	private static final String CALL = CurrentCall.class.getName();

	@Test
	void namesTheInnermostLineOfTheApplicationAndWhatItWaitsIn() {
		assertThat(place("sun.nio.ch.Net", "java.net.Socket", "java.io.Reader", "okhttp3.Call", "com.shop.mail.Client",
				"com.shop.Mails", "java.lang.reflect.Method", CALL, "org.acme.Interceptor"))
			.isEqualTo("Client.run:7, in an HTTP call");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					java.net.Socket org.postgresql.core.PGStream                        | in a database call
					com.zaxxer.hikari.util.ConcurrentBag org.springframework.jdbc.Utils | waiting for a database connection
					java.net.Socket sun.net.www.http.HttpClient com.stripe.Charge       | in an HTTP call
					java.net.Socket org.eclipse.angus.mail.smtp.SMTPTransport           | in a call to a mail server
					java.net.Socket redis.clients.jedis.util.Stream                     | in a network call of redis.clients.jedis
					java.net.Socket java.io.Reader                                      | in a network call
					java.util.HashMap org.apache.pdfbox.text.Stripper                   | in org.apache.pdfbox
					com.stripe.Charge                                                   | in com.stripe
					jdk.internal.misc.Unsafe java.util.concurrent.Semaphore             | in Semaphore.run
					""")
	void namesTheKindOfCallOrItsLibrary(String inner, String call) {
		assertThat(place((inner + " com.shop.Mails").split(" "))).isEqualTo("Mails.run:7, " + call);
	}

	@Test
	void lambdaHasTheNameOfItsMethod() {
		StackTraceElement[] stack = { new StackTraceElement("com.shop.Mails", "lambda$send$0", null, 7) };
		assertThat(SlowHandlerLocations.codeLocation(stack)).isEqualTo("Mails.send:7");
	}

	@Test
	void aspectOfALibraryIsNotTheApplication() {
		assertThat(place("com.shop.Client$$SpringCGLIB$$0", "com.shop.Mails", "io.github.resilience4j.Aspect",
				"com.shop.Mails$$SpringCGLIB$$0", CALL))
			.isEqualTo("Mails.run:7");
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
