package dev.workhorse;

import java.io.ByteArrayInputStream;
import java.io.ObjectInputStream;
import java.time.Duration;
import java.util.Base64;

import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An exception that a release has serialized stays readable.
 */
@Tag(Kind.COMPATIBILITY)
class SerializedExceptionsTests {

	private static final String WRITTEN_BY_0_8_0 = """
			rO0ABXNyAClkZXYud29ya2hvcnNlLmhhbmRsZXIuUmV0cnlMYXRlckV4Y2VwdGlvbhJB0bOXsV3KAgADWgAOd2l0aG91dEF0dGVt
			cHRMAAVkZWxheXQAFExqYXZhL3RpbWUvRHVyYXRpb247TAAGcGF1c2VkdAAyTGRldi93b3JraG9yc2UvaGFuZGxlci9SZXRyeUxh
			dGVyRXhjZXB0aW9uJFBhdXNlZDt4cgAgZGV2Lndvcmtob3JzZS5Xb3JraG9yc2VFeGNlcHRpb25uAPlF2W2MrQIAAHhyABpqYXZh
			LmxhbmcuUnVudGltZUV4Y2VwdGlvbp5fBkcKNIPlAgAAeHIAE2phdmEubGFuZy5FeGNlcHRpb27Q/R8+GjscxAIAAHhyABNqYXZh
			LmxhbmcuVGhyb3dhYmxl1cY1Jzl3uMsDAARMAAVjYXVzZXQAFUxqYXZhL2xhbmcvVGhyb3dhYmxlO0wADWRldGFpbE1lc3NhZ2V0
			ABJMamF2YS9sYW5nL1N0cmluZztbAApzdGFja1RyYWNldAAeW0xqYXZhL2xhbmcvU3RhY2tUcmFjZUVsZW1lbnQ7TAAUc3VwcHJl
			c3NlZEV4Y2VwdGlvbnN0ABBMamF2YS91dGlsL0xpc3Q7eHBxAH4AC3QAAzQyOXVyAB5bTGphdmEubGFuZy5TdGFja1RyYWNlRWxl
			bWVudDsCRio8PP0iOQIAAHhwAAAAAHNyAB9qYXZhLnV0aWwuQ29sbGVjdGlvbnMkRW1wdHlMaXN0ergXtDynnt4CAAB4cHgBc3IA
			DWphdmEudGltZS5TZXKVXYS6GyJIsgwAAHhwdw0BAAAAAAAAASwAAAAAeH5yADBkZXYud29ya2hvcnNlLmhhbmRsZXIuUmV0cnlM
			YXRlckV4Y2VwdGlvbiRQYXVzZWQAAAAAAAAAABIAAHhyAA5qYXZhLmxhbmcuRW51bQAAAAAAAAAAEgAAeHB0AANLRVk=""";

	@Test
	void retryLaterExceptionKeepsItsRequest() throws Exception {
		byte[] bytes = Base64.getMimeDecoder().decode(WRITTEN_BY_0_8_0);
		try (ObjectInputStream stream = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
			assertThat((RetryLaterException) stream.readObject()).hasMessage("429")
				.returns(Duration.ofMinutes(5), RetryLaterException::delay)
				.returns(true, RetryLaterException::pausesKey);
		}
	}

}
