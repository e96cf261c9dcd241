package dev.workhorse.internal.worker.claim;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.scan.ScanOverlap;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QueueCursors}.
 */
class QueueCursorsTests {

	private static final Instant SINCE = Instant.parse("2030-01-01T00:00:00Z");

	private static final ClaimCursor LAST = new ClaimCursor(-1, SINCE.minusSeconds(60), new UUID(0, 1));

	private final QueueCursors cursors = new QueueCursors();

	@Test
	void claimsBeginAtTheStartUntilOneHasReadThere() {
		assertThat(this.cursors.rewindTo(SINCE)).containsExactly(ClaimCursor.START);
	}

	@Test
	void fullClaimPassesHigherPrioritiesAndLeavesLowerOnes() {
		this.cursors.advance(List.of(ClaimCursor.before(-2, SINCE), LAST), true);
		assertThat(this.cursors.rewindTo(SINCE)).containsExactly(ClaimCursor.START, ClaimCursor.before(-2, SINCE),
				LAST);
	}

	@Test
	void shortClaimPassesEveryKnownPriorityAndTheDefaultOne() {
		this.cursors.advance(List.of(LAST), false);
		assertThat(this.cursors.rewindTo(SINCE)).containsExactly(ClaimCursor.START, ClaimCursor.before(-1, SINCE),
				ClaimCursor.before(0, SINCE));
	}

	@Test
	void cursorGoesBackToTheOverlapAndAFullScanResetsIt() {
		this.cursors.advance(List.of(LAST), true);
		assertThat(this.cursors.rewindTo(LAST.runAt())).containsExactly(ClaimCursor.START,
				ClaimCursor.before(-1, LAST.runAt()));
		assertThat(this.cursors.rewindTo(ScanOverlap.START)).containsExactly(ClaimCursor.START);
		assertThat(this.cursors.rewindTo(SINCE)).containsExactly(ClaimCursor.START);
	}

}
