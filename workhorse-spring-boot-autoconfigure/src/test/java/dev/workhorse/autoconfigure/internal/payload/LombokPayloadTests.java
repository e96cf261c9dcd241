package dev.workhorse.autoconfigure.internal.payload;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import javax.tools.ToolProvider;

import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests payloads that Lombok generates. They are compiled here, so that neither the build
 * nor an IDE needs Lombok's processor.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
@Tag(Kind.EXHAUSTIVE)
class LombokPayloadTests {

	private static final String SOURCE = """
			import java.util.Set;
			import lombok.*;
			import lombok.experimental.Accessors;
			import lombok.extern.jackson.Jacksonized;

			public class Payloads {
				@Data @NoArgsConstructor @AllArgsConstructor
				public static class Bean { private String eMail; private boolean isActive; }

				@Value @Builder @Jacksonized
				public static class Built { String name; @Singular Set<String> tags; }

				@Value @Builder
				public static class Unreadable { String name; int count; }

				@Data @Accessors(fluent = true)
				public static class Fluent { private long id; }

				public static Object bean = new Bean("a@example.com", true);
				public static Object built = Built.builder().name("tea").tag("b").tag("a").build();
				public static Object unreadable = Unreadable.builder().name("tea").build();
				public static Object fluent = new Fluent().id(1);
			}
			""";

	/** Compiled with parameter names, so that Jackson finds the constructors. */
	private static final String FLAGS = """
			import com.fasterxml.jackson.annotation.JsonProperty;
			import lombok.Value;

			public class Flags extends Payloads {
				@Value
				public static class Consent { String user; boolean isGiven; }

				@Value
				public static class Cured { String user; @JsonProperty("isGiven") boolean isGiven; }

				public static Object refused = new Consent("ada", false);
				public static Object given = new Consent("ada", true);
				public static Object curedRefused = new Cured("ada", false);
				public static Object curedGiven = new Cured("ada", true);
			}
			""";

	@AutoClose
	private static URLClassLoader compiled;

	private final StoredValues stored;

	LombokPayloadTests(int jackson) {
		this.stored = new StoredValues(
				(jackson == 2) ? new Jackson2PayloadCodec() : new Jackson3PayloadCodec(new JsonMapper()));
	}

	@BeforeAll
	static void compile(@TempDir Path directory) throws IOException {
		Files.writeString(directory.resolve("lombok.config"), """
				lombok.jacksonized.jacksonVersion += 2
				lombok.jacksonized.jacksonVersion += 3
				""");
		compile(Files.writeString(directory.resolve("Payloads.java"), SOURCE), "-g");
		compile(Files.writeString(directory.resolve("Flags.java"), FLAGS), "-parameters");
		compiled = new URLClassLoader(new URL[] { directory.toUri().toURL() },
				LombokPayloadTests.class.getClassLoader());
	}

	private static void compile(Path source, String option) {
		String directory = String.valueOf(source.getParent());
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, option, "-processor", "lombok.launch.AnnotationProcessorHider$AnnotationProcessor",
					"-cp", System.getProperty("java.class.path") + File.pathSeparator + directory, "-d", directory,
					source.toString()))
			.isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "bean", "built", "refused", "curedRefused", "curedGiven" })
	void payloadArrives(String name) throws Exception {
		this.stored.assertArrives(payload(name));
	}

	@Test
	void builderThatJacksonDoesNotKnowIsStoredForAHandlerOfAnotherClass() throws Exception {
		Object payload = payload("unreadable");
		String json = this.stored.json(payload);
		assertThat(this.stored.codec().read(json, Map.class)).isEqualTo(Map.of("name", "tea", "count", 0));
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.stored.codec().read(json, payload.getClass()));
	}

	@Test
	void fluentAccessorsAreRefused() throws Exception {
		this.stored.assertRefused(payload("fluent"), "Fluent.id");
	}

	@Test
	void flagThatTheConstructorDoesNotGetIsRefused() throws Exception {
		this.stored.assertRefused(payload("given"), "Consent.isGiven").withMessageContaining("@JsonProperty");
	}

	private static Object payload(String name) throws ReflectiveOperationException {
		return compiled.loadClass("Flags").getField(name).get(null);
	}

}
