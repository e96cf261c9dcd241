package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

import dev.workhorse.operations.ErrorGroup;
import dev.workhorse.operations.QueuePause;
import org.jspecify.annotations.Nullable;

/**
 * Decides how urgent each issue of a job store is. It follows the shipped alert rules, so
 * that the page shows in red what they wake somebody for.
 */
public final class Urgencies {

	private static final double MOST = 0.5;

	private static final Duration LONG_PAUSE_BY_HANDLERS = Duration.ofMinutes(15);

	private final List<Finding> findings;

	private final IssueFacts facts;

	private final Instant now;

	Urgencies(List<Finding> findings, IssueFacts facts, Instant now) {
		this.findings = findings;
		this.facts = facts;
		this.now = now;
	}

	public static Urgencies withoutFacts(List<Finding> findings) {
		return new Urgencies(findings, IssueFacts.unknown(List.of()), Instant.now());
	}

	public Urgency of(Finding finding) {
		if (finding.kind() == Kind.HANGING) {
			return (isLate(finding.issue().queue())) ? Urgency.STOPPED : Urgency.ATTENTION;
		}
		if (finding.hasStopped()) {
			return Urgency.STOPPED;
		}
		if (finding.issue().isError()) {
			return ofError(IssueOutline.of(finding));
		}
		if (finding.kind() == Kind.PART_PAUSED) {
			return Urgency.INTENDED;
		}
		return finding.issue().details(QueuePause.class).map(this::ofPause).orElse(Urgency.ATTENTION);
	}

	private boolean isLate(@Nullable String queue) {
		return this.findings.stream()
			.anyMatch((other) -> other.kind().isLate() && Objects.equals(other.issue().queue(), queue));
	}

	private Urgency ofError(IssueOutline issue) {
		boolean critical = switch (issue.kind()) {
			case FAILED -> this.facts.failuresOf(issue).stream().anyMatch((failures) -> failures.ratio() > MOST);
			case RETRYING -> this.facts.failuresOf(issue)
				.stream()
				.anyMatch((failures) -> failures.ratio() > MOST || failures.blockedKeys() > 0);
			case RECURRING -> this.facts.scheduleSuccessRatio(issue) <= MOST;
			// The jobs that they wait for have issues of their own.
			case STUCK_WORKFLOWS -> false;
			default -> true;
		};
		return (critical) ? Urgency.FAILING : Urgency.ATTENTION;
	}

	// Handlers' pauses have gaps, so the age of their postponed jobs counts, too.
	private Urgency ofPause(QueuePause pause) {
		if (pause.source().equals("operator")) {
			return Urgency.INTENDED;
		}
		Instant longAgo = this.now.minus(LONG_PAUSE_BY_HANDLERS);
		List<ErrorGroup> retrying = this.findings.stream()
			.filter((other) -> other.kind() == Kind.RETRYING)
			.flatMap((other) -> other.issue().details(ErrorGroup.class).stream())
			.toList();
		return (pause.pausedAt().isBefore(longAgo)
				|| RetryVerdicts.hasPostponedJobsSince(retrying, pause.by(), longAgo)) ? Urgency.STOPPED
						: Urgency.ATTENTION;
	}

	/**
	 * How urgent an issue is, worst first.
	 */
	public enum Urgency {

		/** Due work does not run. */
		STOPPED,

		/** Work mostly fails. */
		FAILING,

		/** Somebody should look, but need not be woken. */
		ATTENTION,

		/** Work waits as it was told to. */
		INTENDED

	}

}
