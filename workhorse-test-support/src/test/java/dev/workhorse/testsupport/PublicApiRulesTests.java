package dev.workhorse.testsupport;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.COMPATIBILITY)
class PublicApiRulesTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					class T { public void a() {} }      | class T { public void b() {} }                      | gone: T: void a()
					record T(int a) {}                  | record T(int a, int b) { public T(int a) { this(a, 0); } } | gone: T: components [a]
					interface T {}                      | interface T { void a(); }                           | new: T: requires a()
					interface T {}                      | interface T extends Runnable {}                     | new: T: requires run()
					interface T { default void a() {} } | interface T { void a(); }                           | new: T: requires a()
					interface T { void a(); }           | interface T {}                                      | gone: T: void a()
					abstract class T {}                 | abstract class T { protected abstract void a(); }   | new: T: requires a()
					@interface T {}                     | @interface T { int a(); }                           | new: T: requires a()
					@interface T { int a() default 1; } | @interface T { int a() default 2; }                 | gone: T: int a() default 1
					class T {}                          | final class T {}                                    | gone: T: is open
					interface T {}                      | sealed interface T { record R() implements T {} }   | gone: T: is open
					""")
	void breakingChangeIsFound(String released, String today, String finding) throws IOException {
		assertThat(PublicApi.breaks(api(released), api(today))).containsExactly(finding);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					interface T { void a(); } | interface T { default void a() {} default void b() {} }
					@interface T { int a(); } | @interface T { int a() default 1; int b() default 2; }
					class T {}                | class T { public interface Added { void a(); } }
					sealed interface T { record R(int a) implements T {} } | sealed interface T { int a(); record R(int a) implements T {} }
					""")
	void additionIsAllowed(String released, String today) throws IOException {
		assertThat(PublicApi.breaks(api(released), api(today))).isEmpty();
	}

	private Set<String> api(String source) throws IOException {
		Path classes = Files.createTempDirectory(this.directory, "classes");
		Path file = Files.writeString(classes.resolve("T.java"), "public " + source);
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-proc:none", "-cp", classes.toString(), file.toString())).isZero();
		try (URLClassLoader loader = new URLClassLoader(new URL[] { classes.toUri().toURL() })) {
			return PublicApi.read(classes, loader);
		}
	}

}
