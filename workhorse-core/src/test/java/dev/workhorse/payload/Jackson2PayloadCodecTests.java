package dev.workhorse.payload;

import java.util.List;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class Jackson2PayloadCodecTests {

	private final ObjectMapper strict = JsonMapper.builder()
		.findAndAddModules()
		.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
				DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
				DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
		.build();

	@Test
	void readsWhatOtherVersionsOfATypeWroteWhateverTheApplicationsMapperDoes() {
		for (PayloadCodec codec : List.of(new Jackson2PayloadCodec(), new Jackson2PayloadCodec(this.strict))) {
			assertThat(codec.read("{\"id\":\"A-1\"}", Grown.class)).isEqualTo(new Grown("A-1", false, 0, null));
			assertThat(codec.read("{\"id\":\"A-1\",\"removed\":{\"a\":1}}", Shrunk.class)).isEqualTo(new Shrunk("A-1"));
		}
	}

	@Test
	void leavesTheApplicationsMapperAsItIs() {
		new Jackson2PayloadCodec(this.strict);
		assertThat(this.strict.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)).isTrue();
	}

	record Shrunk(String id) {
	}

	record Grown(String id, boolean express, int copies, List<String> lines) {

	}

}
