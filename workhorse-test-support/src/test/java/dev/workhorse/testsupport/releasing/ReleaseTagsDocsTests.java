package dev.workhorse.testsupport.releasing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the commands with which the publishing checklist tags the earlier releases.
 */
@Tag(Kind.PROCESS)
class ReleaseTagsDocsTests {

	private static final Pattern RELEASE = Pattern.compile("(?m)^\\| (\\S+) \\| `(\\w+)` \\|");

	@Test
	void eachReleaseWithACommitIsTaggedAndPushed(@TempDir Path directory) throws Exception {
		Checkout checkout = new Checkout(directory);
		checkout.succeed("bash", "-c", "git init . && git init --bare origin.git && git remote add origin origin.git");
		// A shallow clone lacks the real commits, so the table gets new ones.
		String page = Files.readString(Checkout.ROOT.resolve("docs/upgrade.md"));
		List<String> expected = new ArrayList<>();
		Matcher release = RELEASE.matcher(page);
		while (release.find()) {
			String commit = commit(checkout, release.group(1));
			page = page.replace(release.group(2), commit.substring(0, 8));
			expected.add(commit + "\trefs/tags/v" + release.group(1));
		}
		checkout.write("docs/upgrade.md", page);

		String step = Files.readString(Checkout.ROOT.resolve("docs/contributing/releases.md"))
			.split("Tag the earlier releases", 2)[1];
		checkout.succeed("bash", "-eo", "pipefail", "-c", step.split("```(bash)?", 3)[1]);

		assertThat(expected).hasSizeGreaterThanOrEqualTo(7);
		assertThat(checkout.succeed("git", "ls-remote", "origin").lines())
			.containsExactlyInAnyOrderElementsOf(expected);
	}

	private static String commit(Checkout checkout, String message) throws Exception {
		checkout.succeed("git", "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--allow-empty",
				"-m", message);
		return checkout.succeed("git", "rev-parse", "HEAD").strip();
	}

}
