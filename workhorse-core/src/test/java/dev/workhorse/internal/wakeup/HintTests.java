package dev.workhorse.internal.wakeup;

import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HintTests {

	@Test
	void textsAreThoseOfEarlierReleases() {
		Map.of("", Hint.Notice.EVENTS, " ", Hint.Notice.ECHO, "  ", Hint.Notice.RECALL, "\t", Hint.Notice.SIGNAL, "\n",
				Hint.Notice.CHANGE, " mail out", new Hint.Ready(" mail out"))
			.forEach((text, hint) -> {
				assertThat(Hint.parse(text)).isEqualTo(hint);
				assertThat(hint.text()).isEqualTo(text);
			});
	}

}
