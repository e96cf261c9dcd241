package dev.workhorse.citus;

import java.io.IOException;

import dev.workhorse.testsupport.PublicApi;
import org.junit.jupiter.api.Test;

class PublicApiTests {

	@Test
	void applicationsFindWhatWasReleased() throws IOException {
		PublicApi.assertKeepsWhatWasReleased("api-citus");
	}

}
