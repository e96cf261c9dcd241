package dev.workhorse.autoconfigure.internal.startup;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SpringBootVersionCheckTests {

	@Test
	void onlyUnsupportedVersionsAreNamed() {
		assertThat(SpringBootVersionCheck.unsupportedVersionMessage("3.4.13"))
			.contains("needs Spring Boot 3.5 or later", "3.4.13");
		assertThat(SpringBootVersionCheck.unsupportedVersionMessage("2.7.18")).contains("2.7.18");
		assertThat(SpringBootVersionCheck.unsupportedVersionMessage("3.5.0")).isNull();
		assertThat(SpringBootVersionCheck.unsupportedVersionMessage("10.0.0")).isNull();
		assertThat(new SpringBootVersionCheck().analyze(new IllegalStateException())).isNull();
	}

}
