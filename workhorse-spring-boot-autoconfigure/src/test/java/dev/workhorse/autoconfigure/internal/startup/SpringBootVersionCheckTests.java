package dev.workhorse.autoconfigure.internal.startup;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SpringBootVersionCheckTests {

	@Test
	void onlyVersionsBeforeFourAreNamed() {
		assertThat(SpringBootVersionCheck.problem("3.5.7")).contains("needs Spring Boot 4", "3.5.7");
		assertThat(SpringBootVersionCheck.problem("10.0.0")).isNull();
		assertThat(new SpringBootVersionCheck().analyze(new IllegalStateException())).isNull();
	}

}
