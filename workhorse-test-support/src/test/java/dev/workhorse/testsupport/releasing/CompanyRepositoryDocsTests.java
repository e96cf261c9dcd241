package dev.workhorse.testsupport.releasing;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CompanyRepositoryDocsTests {

	@Test
	void pageShowsTheCommandThatTheReleaseTriesOut() throws IOException {
		String script = Files.readString(Checkout.ROOT.resolve(".ci/releasing/company-repository"));
		String command = Pattern.compile("\\./mvnw deploy .*::")
			.matcher(script)
			.results()
			.findFirst()
			.orElseThrow()
			.group();
		assertThat(Checkout.ROOT.resolve("docs/operating/configuration.md")).content().contains(command);
	}

}
