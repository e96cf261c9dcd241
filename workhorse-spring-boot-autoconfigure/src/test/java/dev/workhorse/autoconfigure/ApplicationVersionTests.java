package dev.workhorse.autoconfigure;

import java.util.Properties;

import org.junit.jupiter.api.Test;

import org.springframework.boot.info.BuildProperties;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class ApplicationVersionTests {

	@Test
	void propertyWinsOverTheBuildInfo() {
		Properties entries = new Properties();
		entries.setProperty("version", "1.0");
		BuildProperties build = new BuildProperties(entries);
		assertThat(ApplicationVersion.of(withVersion("2.0"), build)).isEqualTo("2.0");
		assertThat(ApplicationVersion.of(new MockEnvironment(), build)).isEqualTo("1.0");
	}

	@Test
	void oddVersionFailsNeitherTheStartNorTheHeartbeat() {
		assertThat(ApplicationVersion.of(withVersion(" "), null)).isNull();
		assertThat(ApplicationVersion.of(withVersion("${TAG}"), null)).isEqualTo("${TAG}");
		assertThat(ApplicationVersion.of(withVersion("1\0"), null)).doesNotContain("\0");
		assertThat(ApplicationVersion.of(withVersion("1".repeat(500)), null)).hasSize(101).endsWith("…");
	}

	private static MockEnvironment withVersion(String version) {
		return new MockEnvironment().withProperty("spring.application.version", version);
	}

}
