package dev.workhorse.internal.operations.attention;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import com.fasterxml.jackson.core.type.TypeReference;
import org.jspecify.annotations.Nullable;

/**
 * Gives the gauges, the health details and the log of a node one look at the issues of a
 * job store. While the last look has found a large incident, which makes it expensive,
 * the nodes also share their looks.
 */
public final class IssueWatch {

	/** How old the issues of the health details and the log may be. */
	public static final Duration MAX_AGE = Duration.ofSeconds(30);

	private static final int MANY_JOBS = 1_000;

	private static final int MANY_ISSUES = 20;

	private static final TypeReference<List<IssueOutline>> OUTLINES = new TypeReference<>() {
	};

	private static final TypeReference<IssueFacts> FACTS = new TypeReference<>() {
	};

	private final Issues issues;

	private final boolean shares;

	private final AtomicReference<@Nullable Look<List<IssueOutline>>> latest;

	/**
	 * Create a watch.
	 * @param shares {@code false} in an application's tests, where the database's clock
	 * can stand still, so that a shared look would never expire
	 */
	public IssueWatch(Issues issues, boolean shares) {
		this(issues, shares, new AtomicReference<>());
	}

	private IssueWatch(Issues issues, boolean shares, AtomicReference<@Nullable Look<List<IssueOutline>>> latest) {
		this.issues = issues;
		this.shares = shares;
		this.latest = latest;
	}

	/**
	 * Return a watch that has the same looks, but takes new ones on other connections.
	 */
	public IssueWatch on(Issues otherConnections) {
		return new IssueWatch(otherConnections, this.shares, this.latest);
	}

	/**
	 * Return the issues, worst first and with general advice.
	 */
	public Look<List<IssueOutline>> look(Duration maxAge) {
		Look<List<IssueOutline>> look = this.latest.get();
		if (look == null || !look.isYoungerThan(maxAge)) {
			look = take("issues", OUTLINES, maxAge, () -> outline(this.issues.findUnexplained()));
			this.latest.set(look);
		}
		return look;
	}

	/**
	 * Return the issues with the advice that fits their culprits.
	 */
	List<IssueOutline> explain(Duration maxAge) {
		return take("advice", OUTLINES, maxAge, () -> outline(this.issues.find().items())).value();
	}

	/**
	 * Return the facts about some issues. They are no older than the issues.
	 */
	public IssueFacts facts(List<IssueOutline> issues) {
		Look<List<IssueOutline>> look = this.latest.get();
		if (look == null || !look.value().equals(issues)) {
			// The facts about other issues would mislead the other nodes.
			return this.issues.readFacts(issues);
		}
		return take("facts", FACTS, look.age(), () -> this.issues.readFacts(issues)).value();
	}

	private <T> Look<T> take(String name, TypeReference<T> type, Duration maxAge, Supplier<T> read) {
		Look<List<IssueOutline>> last = this.latest.get();
		if (!this.shares || last == null || !isLarge(last.value())) {
			return Look.take(read);
		}
		return new SharedLook<>(this.issues.transaction(), name, type)
			.get((maxAge.compareTo(MAX_AGE) < 0) ? maxAge : MAX_AGE, read);
	}

	private static boolean isLarge(List<IssueOutline> issues) {
		return issues.size() >= MANY_ISSUES || issues.stream().mapToLong(IssueOutline::jobs).sum() >= MANY_JOBS;
	}

	private static List<IssueOutline> outline(List<Finding> findings) {
		return findings.stream().map(IssueOutline::of).toList();
	}

}
