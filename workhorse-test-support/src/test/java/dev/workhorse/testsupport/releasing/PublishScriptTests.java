package dev.workhorse.testsupport.releasing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code .ci/publish}, and for what {@code .ci/release} hands over to it. A
 * small script stands in for Maven.
 */
@Tag(Kind.PROCESS)
class PublishScriptTests {

	private static final String ARTIFACT = "org/acme/workhorse-citus/1.2.0/workhorse-citus-1.2.0";

	private static final String JAR = "target/repository/" + ARTIFACT + ".jar";

	private static final String PASSPHRASE = "a $ecret phrase";

	private static final String POM = """
			<groupId>org.acme</groupId>
			<artifactId>workhorse-parent</artifactId>
			<version>%s</version>
			<url>%s</url>
			""";

	private static final String MAVEN = """
			[ "$2" = -Prelease ] || exit 0
			file=target/repository/%s
			mkdir -p "${file%%/*}"
			cp pom.xml "$file.pom"
			printf 'classes\\0\\377' > "$file.jar"
			for kind in md5 sha1 sha256 sha512; do echo "$kind" > "$file.jar.$kind"; done
			echo "$RANDOM" > "${file%%/*/*}/maven-metadata.xml"
			""".formatted(ARTIFACT);

	@TempDir
	static Path keyring;

	/** Most tests use this one, because gpg-agent spends a second on a passphrase. */
	private static String plainKey;

	private static String protectedKey;

	private Checkout checkout;

	private MockPortal portal;

	@BeforeAll
	static void createKeys() throws Exception {
		Checkout owner = new Checkout(keyring);
		owner.environment.put("GNUPGHOME", keyring.toString());
		owner.write("gpg-agent.conf", "s2k-count 65536\n");
		owner.write("gpg.conf", "batch\nquiet\nno-permission-warning\npinentry-mode loopback\n");
		try {
			plainKey = createKey(owner, "Plain", "");
			protectedKey = createKey(owner, "Protected", PASSPHRASE);
		}
		finally {
			owner.succeed("gpgconf", "--kill", "gpg-agent");
		}
	}

	private static String createKey(Checkout owner, String name, String passphrase) throws Exception {
		owner.succeed("gpg", "--passphrase", passphrase, "--quick-generate-key", name, "ed25519", "sign", "never");
		owner.succeed("gpg", "--passphrase", passphrase, "--output", name, "--armor", "--export-secret-keys", name);
		return Files.readString(owner.file(name));
	}

	@BeforeEach
	void createProject(@TempDir Path directory) throws Exception {
		this.portal = new MockPortal();
		this.checkout = new Checkout(directory);
		this.checkout.environment
			.putAll(Map.of("PUBLISH_URL", "http://" + this.portal.address() + "/", "PUBLISH_USERNAME",
					MockPortal.USERNAME, "PUBLISH_PASSWORD", MockPortal.PASSWORD, "PUBLISH_GPG_KEY", plainKey));
		for (String path : List.of("release", "publish", "set-version", "releasing", "application")) {
			this.checkout.take(".ci/" + path);
		}
		this.checkout.writeScript("mvnw", MAVEN);
		this.checkout.writeScript(".ci/releasing/company-repository", "[ -z \"${COMPANY_FAILS:-}\" ]");
		this.checkout.writeScript(".ci/releasing/gradle-snippets", "[ -z \"${GRADLE_FAILS:-}\" ]");
		this.checkout.writeScript(".ci/build-site", "mkdir -p target/site; [ -z \"${DEAD_LINK:-}\" ]");
		this.checkout.writeScript("bin/sleep", "");
		this.checkout.write(".gitignore", "target/\n");
		this.checkout.write(".gitconfig", "[user]\nname = Owner\nemail = owner@acme.invalid\n");
		this.checkout.succeed("git", "init");
		commitAndTag("1.2.0", "https://acme.invalid");
	}

	@AfterEach
	void stopPortal() {
		this.portal.close();
	}

	@Test
	void uploadsTheCheckedBytesWithASignatureForEachArtifact() throws Exception {
		useProtectedKey();
		this.portal.states.addAll(List.of("PENDING", MockPortal.OUTAGE, "VALIDATED", "PUBLISHING"));
		this.checkout.succeed(".ci/release");
		Map<String, String> checked = this.checkout.read("target/repository");
		assertThat(this.checkout.succeed(".ci/publish")).contains("has passed validation")
			.doesNotContain(MockPortal.PASSWORD, PASSPHRASE);
		assertThat(this.portal.requests).hasSize(5)
			.startsWith("POST /api/v1/publisher/upload?name=workhorse-1.2.0&publishingType=AUTOMATIC");
		assertThat(checked).hasSize(6).isEqualTo(this.checkout.read("target/repository"));
		assertThat(this.portal.bundle).containsAllEntriesOf(checked).hasSize(8);
		for (String file : List.of(ARTIFACT + ".jar", ARTIFACT + ".pom")) {
			this.checkout.write("signature.asc", this.portal.bundle.get(file + ".asc"));
			this.checkout.succeed("gpg", "--homedir", keyring.toString(), "--no-autostart", "--verify", "signature.asc",
					"target/repository/" + file);
		}
	}

	@Test
	void firstStepOfTheChecklistUploadsForValidationOnlyAndNeedsNoTag() throws Exception {
		commitAndTag("1.2.0-SNAPSHOT", "https://acme.invalid");
		this.checkout.succeed("git", "tag", "--delete", "v1.2.0");
		this.portal.states.addAll(List.of("PENDING", "VALIDATING", MockPortal.OUTAGE, "VALIDATED"));
		String page = Files.readString(Checkout.ROOT.resolve("docs/contributing/releases.md"));
		String commands = page.split("## Release a version", 2)[1].split("```(bash)?", 3)[1];
		assertThat(this.checkout.succeed("bash", "-ec", commands.replace("X.Y.Z", "1.2.0")))
			.contains("has passed validation, and is not published", "Drop deployment " + this.portal.deployment);
		assertThat(this.portal.requests).hasSize(5)
			.startsWith("POST /api/v1/publisher/upload?name=workhorse-1.2.0&publishingType=USER_MANAGED")
			.containsOnly(this.portal.requests.get(0), "POST /api/v1/publisher/status?id=" + this.portal.deployment);
		assertThat(this.portal.bundle).containsAllEntriesOf(this.checkout.read("target/repository"))
			.containsKeys(ARTIFACT + ".jar.asc", ARTIFACT + ".pom.asc");
	}

	@Test
	void validationShowsWhyThePortalHasRefusedTheRelease() throws Exception {
		this.portal.states.add("FAILED");
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.fail(".ci/publish", "--validate-only")).contains("Namespace is not allowed");
	}

	@Test
	void validationWithoutAResultDoesNotWarnOfAPublication() throws Exception {
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.fail(".ci/publish", "--validate-only")).contains("has no result")
			.doesNotContain("may still be published");
	}

	@Test
	void validationRefusesTheBuildOfAnEarlierCommit() throws Exception {
		this.checkout.succeed(".ci/release");
		this.checkout.succeed("git", "commit", "--allow-empty", "--message", "Later");
		assertRefused("The current commit has not been checked", "--validate-only");
	}

	@ParameterizedTest
	@ValueSource(strings = { "--validate", "--validate-only 1.2.0" })
	void mistypedOptionUploadsNothing(String arguments) throws Exception {
		this.checkout.succeed(".ci/release");
		assertRefused("Usage: .ci/publish [--validate-only]", arguments.split(" ", -1));
	}

	@Test
	void acceptsADeploymentThatIsAlreadyPublished() throws Exception {
		this.portal.states.add("PUBLISHED");
		this.checkout.succeed(".ci/release");
		this.checkout.succeed(".ci/publish");
	}

	@Test
	void showsWhyThePortalHasRefusedTheRelease() throws Exception {
		this.portal.states.add("FAILED");
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.fail(".ci/publish")).contains("has refused", "Namespace is not allowed");
	}

	@Test
	void givesUpOnADeploymentWithoutAResult() throws Exception {
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.fail(".ci/publish")).contains(this.portal.deployment, "may still be published");
	}

	@Test
	void failsWithAWrongToken() throws Exception {
		this.checkout.environment.put("PUBLISH_PASSWORD", "wrong");
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.fail(".ci/publish")).contains("The upload failed: Unknown token");
		assertThat(this.portal.requests).hasSize(1);
	}

	@Test
	void failsIfTheAnswerIsNotADeployment() throws Exception {
		this.portal.deployment = "<p>Log in</p>";
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.fail(".ci/publish")).contains("The upload failed: <p>Log in</p>");
	}

	@ParameterizedTest
	@ValueSource(strings = { "PUBLISH_URL", "PUBLISH_USERNAME", "PUBLISH_PASSWORD", "PUBLISH_GPG_KEY" })
	void refusesAMissingSetting(String name) throws Exception {
		this.checkout.environment.remove(name);
		assertRefused(name + " is not set");
	}

	@Test
	void refusesAnAddressWithoutHttps() throws Exception {
		this.checkout.environment.put("PUBLISH_URL", this.portal.address());
		assertRefused("unencrypted");
	}

	@ParameterizedTest
	@ValueSource(strings = { "PUBLISH_GPG_KEY", "PUBLISH_GPG_PASSPHRASE" })
	void uploadsNothingThatItCannotSign(String name) throws Exception {
		useProtectedKey();
		this.checkout.environment.put(name, "wrong");
		this.checkout.succeed(".ci/release");
		assertRefused(name);
	}

	@ParameterizedTest
	@ValueSource(strings = { "https://placeholder.invalid/workhorse", "Placeholder", "${home.url}" })
	void refusesAPlaceholder(String placeholder) throws Exception {
		commitAndTag("1.2.0", placeholder);
		this.checkout.succeed(".ci/release");
		assertRefused("have placeholders");
	}

	@Test
	void refusesASnapshotEvenUnderItsReleaseVersion() throws Exception {
		commitAndTag("1.2.0-SNAPSHOT", "https://acme.invalid");
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.file("target/repository/" + ARTIFACT + ".pom")).content().contains(">1.2.0<");
		assertRefused("is a snapshot");
		this.checkout.succeed(".ci/set-version", "1.2.0");
		assertRefused("has not been checked");
	}

	@Test
	void refusesAVersionWithoutItsTag() throws Exception {
		this.checkout.succeed(".ci/release");
		this.checkout.succeed("git", "tag", "--delete", "v1.2.0");
		assertRefused("There is no tag v1.2.0");
	}

	@Test
	void refusesTheBuildOfAnotherCommit() throws Exception {
		this.checkout.succeed(".ci/release");
		commitAndTag("1.2.0", "https://acme.invalid/moved");
		assertRefused("has not been checked");
	}

	@Test
	void refusesTheBuildOfUncommittedWork() throws Exception {
		this.checkout.write("Draft.java", "");
		this.checkout.succeed(".ci/release");
		assertRefused("has not been checked");
	}

	@Test
	void refusesAReleaseWhoseSiteHasADeadLink() throws Exception {
		this.checkout.succeed(".ci/release");
		assertThat(this.checkout.file("target/site")).exists();
		this.checkout.environment.put("DEAD_LINK", "true");
		this.checkout.fail(".ci/release");
		assertThat(this.checkout.file("target/site")).doesNotExist();
		assertRefused("has not been checked");
	}

	@ParameterizedTest
	@ValueSource(strings = { "COMPANY_FAILS", "GRADLE_FAILS" })
	void refusesAReleaseWhoseLastCheckHasFailed(String failure) throws Exception {
		this.checkout.succeed(".ci/release");
		this.checkout.environment.put(failure, "true");
		this.checkout.fail(".ci/release");
		assertRefused("has not been checked");
	}

	@ParameterizedTest
	@ValueSource(strings = { JAR, "target/repository/added.jar" })
	void refusesAFileThatWasWrittenAfterTheCheck(String path) throws Exception {
		this.checkout.succeed(".ci/release");
		this.checkout.write(path, "other classes");
		assertRefused("has changed since it was checked");
	}

	@Test
	void refusesAReleaseThatHasLostAFile() throws Exception {
		this.checkout.succeed(".ci/release");
		Files.delete(this.checkout.file(JAR));
		assertRefused("has changed since it was checked");
	}

	private void useProtectedKey() {
		this.checkout.environment.putAll(Map.of("PUBLISH_GPG_KEY", protectedKey, "PUBLISH_GPG_PASSPHRASE", PASSPHRASE));
	}

	private void commitAndTag(String version, String home) throws IOException, InterruptedException {
		this.checkout.write("pom.xml", POM.formatted(version, home));
		this.checkout.succeed("git", "add", ".");
		this.checkout.succeed("git", "commit", "--message", "Release");
		this.checkout.succeed("git", "tag", "--force", "--message", "Release", "v1.2.0");
	}

	private void assertRefused(String reason, String... arguments) throws IOException, InterruptedException {
		String[] command = Stream.concat(Stream.of(".ci/publish"), Stream.of(arguments)).toArray(String[]::new);
		assertThat(this.checkout.fail(command)).contains(reason);
		assertThat(this.portal.requests).isEmpty();
	}

}
