package dev.workhorse.internal.operations.attention;

import java.util.List;
import java.util.Objects;
import java.util.Set;

import dev.workhorse.operations.QueuePause;
import org.jspecify.annotations.Nullable;

/**
 * Decides how urgent each issue of a job store is. It follows the shipped alert rules, so
 * that the page shows in red what they wake somebody for.
 */
public final class Urgencies {

	private static final double MOST = 0.5;

	private final List<Finding> findings;

	private final IssueFacts facts;

	private final Set<String> queuesKeptPaused;

	Urgencies(List<Finding> findings, IssueFacts facts, Set<String> queuesKeptPaused) {
		this.findings = findings;
		this.facts = facts;
		this.queuesKeptPaused = queuesKeptPaused;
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

	private Urgency ofPause(QueuePause pause) {
		if (pause.source().equals("operator")) {
			return Urgency.INTENDED;
		}
		return (this.queuesKeptPaused.contains(pause.queue())) ? Urgency.STOPPED : Urgency.ATTENTION;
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
