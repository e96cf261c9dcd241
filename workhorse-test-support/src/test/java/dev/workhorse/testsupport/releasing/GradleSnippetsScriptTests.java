package dev.workhorse.testsupport.releasing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code .ci/releasing/gradle-snippets}. A small script stands in for Gradle.
 */
@Tag(Kind.PROCESS)
class GradleSnippetsScriptTests {

	private static final String GRADLE = """
			case $* in
			  *' build') cat build.gradle* src/main/resources/db/migration/*; [ -z "${BUILD_FAILS:-}" ] ;;
			  *--split=*) touch src/main/resources/db/migration/V8_001__change.sql ;;
			  *) echo 'the exported schema' ;;
			esac
			""";

	private Checkout checkout;

	private String[] command;

	@BeforeEach
	void createCheckout(@TempDir Path directory) throws IOException {
		this.checkout = new Checkout(directory);
		for (String path : List.of("pom.xml", ".ci/releasing", ".ci/application", "docs/getting-started.md",
				"docs/testing.md", "docs/operating/schema.md")) {
			this.checkout.take(path);
		}
		this.checkout.writeScript("bin/gradle", GRADLE);
		this.command = new String[] { ".ci/releasing/gradle-snippets", directory.toString() };
	}

	@Test
	void buildsWithTheSnippetsOfTheManual() throws Exception {
		assertThat(this.checkout.succeed(this.command))
			.containsSubsequence(":workhorse-spring-boot-starter:", ":embedded-postgres:", "useJUnitPlatform",
					"tasks.register(", "the exported schema", "tasks.register<JavaExec>", "the exported schema")
			.doesNotContain("```", "@spring-boot.version@", "NOT CHECKED");
	}

	@Test
	void failsIfTheBuildFails() throws Exception {
		this.checkout.environment.put("BUILD_FAILS", "true");
		assertThat(this.checkout.fail(this.command)).containsOnlyOnce("the exported schema");
	}

	@Test
	void failsIfAPageHasLostItsSnippet() throws Exception {
		this.checkout.write("docs/testing.md", "# Test your jobs\n");
		assertThat(this.checkout.fail(this.command)).contains("docs/testing.md has no groovy block");
	}

	@Test
	void saysThatNothingWasCheckedWithoutGradle() throws Exception {
		this.checkout.succeed("bash", "-c", "mkdir tools && ln -s $(command -v bash dirname) tools");
		this.checkout.environment.put("PATH", this.checkout.file("tools").toString());
		assertThat(this.checkout.succeed(this.command)).contains("NOT CHECKED", "no gradle on the PATH");
	}

}
