package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import dev.workhorse.operations.Issue;
import org.jspecify.annotations.Nullable;

/**
 * An issue, and what Workhorse knows about it beyond the API.
 *
 * @param kind the situation
 * @param issue what {@code Jobs.issues()} returns
 * @param advice the parts of its next step
 * @param culprit who causes it, which may be a concurrency key
 * @param backlog how the backlog develops, for a late queue whose jobs still run
 */
public record Finding(Kind kind, Issue issue, Advice advice, @Nullable Culprit culprit, @Nullable Backlog backlog) {

	static final Comparator<Finding> WORST_FIRST = Comparator.comparing(Finding::issue, Issue.WORST_FIRST);

	static Finding error(Kind kind, String summary, Advice advice) {
		return of(kind, true, summary, advice);
	}

	static Finding warning(Kind kind, String summary, Advice advice) {
		return of(kind, false, summary, advice);
	}

	static Finding of(Kind kind, boolean isError, String summary, Advice advice) {
		return new Finding(kind,
				new FoundIssue(kind.label(), isError, summary, advice.text(), 1, false, null, null, null, List.of()),
				advice, null, null);
	}

	static String formatCount(long count, boolean capped) {
		return String.format(Locale.ENGLISH, "%,d%s", count, (capped) ? "+" : "");
	}

	/**
	 * Whether due work has come to a halt that no operator asked for.
	 */
	public boolean hasStopped() {
		return switch (this.kind) {
			case HANGING, STALLED, UNHANDLED, HELD, LATE_BEHIND_HANG, LATE_BEHIND_KEY, LATE_UNCLAIMED -> true;
			default -> this.kind.isPause() && this.issue.isError();
		};
	}

	Finding affecting(long jobs, boolean capped) {
		Issue old = this.issue;
		return with(new FoundIssue(old.kind(), old.isError(), old.summary(), old.nextStep(), jobs, capped, old.since(),
				old.queue(), old.type(), sources()));
	}

	Finding withQueueTypeAndStart(@Nullable String queue, @Nullable String type, @Nullable Instant since) {
		Issue old = this.issue;
		return with(new FoundIssue(old.kind(), old.isError(), old.summary(), old.nextStep(), old.jobs(), old.isCapped(),
				since, queue, type, sources()));
	}

	/**
	 * Return a copy that also offers the given object, such as a queue's pause, through
	 * {@link Issue#details}.
	 */
	Finding withSource(@Nullable Object source) {
		return with(issueWith(this.advice, Stream.concat(sources().stream(), Stream.ofNullable(source)).toList()));
	}

	Finding withAdvice(Advice advice) {
		return new Finding(this.kind, issueWith(advice, sources()), advice, this.culprit, this.backlog);
	}

	Finding withCulprit(@Nullable Culprit culprit) {
		return new Finding(this.kind, this.issue, this.advice, culprit, this.backlog);
	}

	Finding withBacklog(Backlog backlog) {
		return new Finding(this.kind, this.issue, this.advice, this.culprit, backlog);
	}

	private Finding with(Issue issue) {
		return new Finding(this.kind, issue, this.advice, this.culprit, this.backlog);
	}

	private Issue issueWith(Advice advice, List<Object> sources) {
		Issue old = this.issue;
		return new FoundIssue(old.kind(), old.isError(), old.summary(), advice.text(), old.jobs(), old.isCapped(),
				old.since(), old.queue(), old.type(), sources);
	}

	private List<Object> sources() {
		return ((FoundIssue) this.issue).sources();
	}

}
