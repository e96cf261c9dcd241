package dev.workhorse.test;

import java.io.IOException;

import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PublicApi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Kind.COMPATIBILITY)
class PublicApiTests {

	@Test
	void applicationsFindWhatWasReleased() throws IOException {
		PublicApi.assertKeepsWhatWasReleased("api-test");
	}

}
