package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

/**
 * Gives the gauges, the health details and the log of a node one look at the issues of a
 * job store.
 */
public final class IssueWatch {

	/** How old the issues of the health details and the log may be. */
	public static final Duration MAX_AGE = Duration.ofSeconds(30);

	private final Issues issues;

	private final AtomicReference<@Nullable Look<List<IssueOutline>>> latest;

	public IssueWatch(Issues issues) {
		this(issues, new AtomicReference<>());
	}

	private IssueWatch(Issues issues, AtomicReference<@Nullable Look<List<IssueOutline>>> latest) {
		this.issues = issues;
		this.latest = latest;
	}

	/**
	 * Return a watch that has the same looks, but takes new ones on other connections.
	 */
	public IssueWatch on(Issues otherConnections) {
		return new IssueWatch(otherConnections, this.latest);
	}

	/**
	 * Return the issues, worst first and with general advice.
	 */
	public Look<List<IssueOutline>> look(Duration maxAge) {
		Look<List<IssueOutline>> look = this.latest.get();
		if (look == null || !look.isYoungerThan(maxAge)) {
			look = Look.take(() -> outline(this.issues.findUnexplained()));
			this.latest.set(look);
		}
		return look;
	}

	/**
	 * Return the issues with the advice that fits their culprits.
	 */
	List<IssueOutline> explain(Duration maxAge) {
		return outline(this.issues.find().items());
	}

	/**
	 * Return the facts about the issues of the latest look.
	 */
	public IssueFacts facts(List<IssueOutline> issues) {
		return this.issues.readFacts(issues);
	}

	private static List<IssueOutline> outline(List<Finding> findings) {
		return findings.stream().map(IssueOutline::of).toList();
	}

}
