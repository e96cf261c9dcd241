package dev.workhorse.internal.wakeup;

import java.util.Map;

import dev.workhorse.internal.wakeup.Hint.Kind;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HintTests {

	private static final Map<String, Hint> RELEASED_TEXTS = Map.of("", new Hint(Kind.EVENTS), " ", new Hint(Kind.ECHO),
			"  ", new Hint(Kind.RECALL), "\t", new Hint(Kind.SIGNAL), "\n", new Hint(Kind.CHANGE), " mail:echo out",
			new Hint(Kind.READY, " mail:echo out"));

	@Test
	void kindIsSentAndReadByName() {
		assertThat(new Hint(Kind.READY, "mail").message("node")).isEqualTo("node:ready mail");
		assertThat(Hint.parse("node:recall ")).isEqualTo(new Hint(Kind.RECALL));
		RELEASED_TEXTS.values().forEach((hint) -> assertThat(Hint.parse(hint.message("node"))).isEqualTo(hint));
	}

	@Test
	void kindOfALaterReleaseIsIgnored() {
		assertThat(Hint.parse("node:paused mail")).isNull();
	}

	@Test
	void messagesOfEarlierReleasesAreUnderstood() {
		RELEASED_TEXTS.forEach((text, hint) -> assertThat(Hint.parse("node " + text)).isEqualTo(hint));
	}

	@Test
	void earlierReleasesFindTheirTextAfterTheFirstSpace() {
		RELEASED_TEXTS.forEach((text, hint) -> assertThat(hint.message("node").split(" ", 2)[1]).isEqualTo(text));
	}

}
