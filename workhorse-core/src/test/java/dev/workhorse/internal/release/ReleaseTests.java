package dev.workhorse.internal.release;

import javax.xml.xpath.XPathFactory;

import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

import static org.assertj.core.api.Assertions.assertThat;

class ReleaseTests {

	@Test
	void versionIsThatOfThePom() throws Exception {
		String version = XPathFactory.newInstance()
			.newXPath()
			.evaluate("/*/*[local-name() = 'version']", new InputSource("../pom.xml"));
		assertThat(Release.VERSION).isEqualTo(version);
	}

}
