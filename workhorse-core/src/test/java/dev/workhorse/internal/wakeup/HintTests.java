package dev.workhorse.internal.wakeup;

import java.time.Duration;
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
	void ageStandsBeforeTheKindWhereEarlierReleasesIgnoreIt() {
		Hint hint = new Hint(Kind.READY, "a+1:b", Duration.ofMillis(12));
		assertThat(hint.message("node")).isEqualTo("node+12:ready a+1:b");
		assertThat(Hint.parse("node+12:ready a+1:b")).isEqualTo(hint);
		assertThat(Hint.parse("node:ready a+1:b").age()).isEqualTo(WakeUps.ANY_AGE);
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
