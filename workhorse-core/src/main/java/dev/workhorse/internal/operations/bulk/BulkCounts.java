package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.key.KeyHasher;
import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.operations.bulk.CountPosition.Stage;
import dev.workhorse.internal.search.JobScanner;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Consequence;
import dev.workhorse.operations.Page;
import org.jspecify.annotations.Nullable;

/**
 * Prepares bulk actions: takes a count through its {@linkplain Stage stages}. Java does
 * that in one call. The page spreads it over short requests, which any node can answer.
 */
public final class BulkCounts {

	private static final String OPERATION_NAME = "prepare a bulk action";

	/**
	 * The actions that take all jobs that a search for a text lists. The others end a job
	 * or run its handler, which cannot be undone, so they take only exact matches.
	 */
	private static final Set<BulkAction.Kind> REVERSIBLE = Set.of(BulkAction.Kind.RESCHEDULE,
			BulkAction.Kind.CHANGE_PRIORITY, BulkAction.Kind.MOVE);

	private final CallerTransaction transaction;

	private final BulkOperations operations;

	private final JobScanner scanner;

	private final UnresolvedDeadLetters deadLetters;

	private final PrefetchedJobs prefetchedJobs;

	private final BulkSelection selection;

	private final SideEffects sideEffects;

	private final ErasureSelection erasures;

	public BulkCounts(CallerTransaction transaction, KeyHasher hasher, WakeUps wakeUps) {
		this(transaction, hasher, new BulkOperations(transaction, hasher, wakeUps));
	}

	BulkCounts(CallerTransaction transaction, KeyHasher hasher, BulkOperations operations) {
		this.transaction = transaction;
		this.operations = operations;
		this.scanner = new JobScanner(transaction, hasher);
		this.deadLetters = new UnresolvedDeadLetters(transaction);
		this.prefetchedJobs = new PrefetchedJobs(transaction, operations.wakeUps());
		this.selection = new BulkSelection(transaction, this.operations);
		this.sideEffects = new SideEffects(transaction, this.operations);
		this.erasures = new ErasureSelection(transaction, hasher, this.selection, this.sideEffects);
	}

	BulkProgress count(BulkAction request, SearchCriteria search) {
		return countAll(plan(request, search));
	}

	BulkProgress count(BulkAction request, DeadLetterFilter filter) {
		return countAll(plan(request, filter));
	}

	BulkProgress count(BulkAction request, Candidates candidates) {
		return countAll(plan(request, candidates));
	}

	ErasureCount countErasure(SearchCriteria search) {
		return countAll(planErasure(search));
	}

	/**
	 * Select the jobs of an action that is applied without a preview.
	 * @param name the name of the operation, for messages
	 */
	BulkProgress select(BulkAction request, Candidates candidates, String name) {
		return countAll(new Plan<>(request, name, candidates.queue(), (action) -> candidates.jobs(), false, false,
				(action) -> this.selection.finish(action, 0, name)));
	}

	/**
	 * Count the dead letters that an action would change, and store nothing.
	 */
	long dryRun(BulkAction request, Candidates letters) {
		return this.sideEffects.countAffectedJobs(request, letters.jobs());
	}

	boolean discard(UUID actionId) {
		return this.selection.discardAction(actionId);
	}

	/**
	 * Count for about the given time, and for at least one page of jobs.
	 * @param unfinished the action whose count to continue, or {@code null} to begin
	 */
	public PartialCount countSome(BulkAction request, SearchCriteria search, @Nullable UUID unfinished, Duration time) {
		return run(plan(request, search), unfinished, Deadline.after(time)::hasPassed);
	}

	public PartialCount countSome(BulkAction request, DeadLetterFilter filter, @Nullable UUID unfinished,
			Duration time) {
		return run(plan(request, filter), unfinished, Deadline.after(time)::hasPassed);
	}

	Candidates jobsMatching(BulkAction.Kind kind, SearchCriteria search) {
		JobScanner.Source source = (actsOnDeadLetters(kind)) ? JobScanner.Source.DEAD_LETTERS : JobScanner.Source.LIVE;
		return new Candidates(search.queue(), (after) -> this.scanner.readPageOfMatches(search, source, after));
	}

	/**
	 * Return the unresolved dead letters that match a filter.
	 * @param retryDigest identifies the request of a retry that may be repeated
	 */
	Candidates lettersMatching(BulkAction.Kind kind, DeadLetterFilter filter, @Nullable String retryDigest) {
		return new Candidates(filter.queue(), this.deadLetters.matching(filter, kind, retryDigest));
	}

	private Plan<?> plan(BulkAction request, SearchCriteria search) {
		if (request.kind() == BulkAction.Kind.ERASE) {
			return planErasure(search);
		}
		JobSource found = jobsMatching(request.kind(), search).jobs();
		boolean sortsOutLookalikes = search.text() != null && !REVERSIBLE.contains(request.kind());
		return new Plan<>(request, OPERATION_NAME, search.queue(), (action) -> {
			JobSource jobs = (sortsOutLookalikes) ? withoutLookalikes(found, search, action) : found;
			return (request.kind() != BulkAction.Kind.ABORT) ? jobs
					: this.prefetchedJobs.afterNodesHaveReported(jobs, action);
		}, request.kind() == BulkAction.Kind.RETRY, sortsOutLookalikes, (action) -> finish(action, sortsOutLookalikes));
	}

	private JobSource withoutLookalikes(JobSource found, SearchCriteria search, PreparedAction action) {
		return (after) -> {
			Page<UUID> page = found.readPage(after);
			Set<UUID> exact = Set.copyOf(this.scanner.exactMatchesAmong(search, page.items()));
			this.selection.addToList(action, CountList.LOOKALIKES,
					page.items().stream().filter((id) -> !exact.contains(id)).toList(), OPERATION_NAME);
			return new Page<>(page.items().stream().filter(exact::contains).toList(), page.next());
		};
	}

	private Plan<ErasureCount> planErasure(SearchCriteria search) {
		this.erasures.requirePossible(search);
		return new Plan<>(BulkAction.erase(), ErasureSelection.OPERATION_NAME, search.queue(),
				(action) -> this.erasures.exactMatches(search, action), false, false,
				(action) -> this.erasures.finish(search, action));
	}

	private Plan<BulkProgress> plan(BulkAction request, DeadLetterFilter filter) {
		if (!actsOnDeadLetters(request.kind())) {
			throw new InvalidRequestException("action", "retry, redrive or dismiss for dead letters",
					request.kind().label());
		}
		return plan(request, lettersMatching(request.kind(), filter, null));
	}

	private Plan<BulkProgress> plan(BulkAction request, Candidates candidates) {
		return new Plan<>(request, OPERATION_NAME, candidates.queue(), (action) -> candidates.jobs(),
				request.kind() == BulkAction.Kind.RETRY, false, (action) -> finish(action, false));
	}

	private BulkProgress finish(PreparedAction action, boolean sortsOutLookalikes) {
		SideEffects.Counted effects = this.sideEffects.count(action, OPERATION_NAME);
		List<Consequence> consequences = new ArrayList<>(effects.consequences());
		consequences.addAll(action.countPosition().leftOut());
		Lookalikes lookalikes = (sortsOutLookalikes) ? this.selection.countLookalikes(action, OPERATION_NAME)
				: Lookalikes.NONE;
		return this.selection.finish(action, effects.relatives(), OPERATION_NAME)
			.withConsequences(consequences)
			.withLookalikes(lookalikes)
			.withIneligibleCountFrom(action.countPosition().found());
	}

	private boolean actsOnDeadLetters(BulkAction.Kind kind) {
		return this.operations.of(kind).effect() == BulkOperation.Effect.RECOVERS;
	}

	private <T extends BulkProgress> T countAll(Plan<T> plan) {
		PreparedAction action = begin(plan);
		while (action.countPosition().stage() != Stage.FINISH) {
			action = advance(plan, action, () -> false);
		}
		return plan.finish().apply(action);
	}

	private PartialCount run(Plan<?> plan, @Nullable UUID unfinished, BooleanSupplier timeIsUp) {
		PreparedAction action = (unfinished != null)
				? this.selection.findUnfinished(unfinished, plan.request().kind(), plan.name()) : begin(plan);
		while (action.countPosition().stage() != Stage.FINISH) {
			action = advance(plan, action, timeIsUp);
			if (timeIsUp.getAsBoolean()) {
				return new PartialCount(action, false);
			}
		}
		return new PartialCount(plan.finish().apply(action), true);
	}

	private PreparedAction begin(Plan<?> plan) {
		BulkAction request = plan.request();
		return this.selection.begin(
				(request.kind() == BulkAction.Kind.ABORT) ? BulkAction.abort(latestStartOf(request)) : request,
				plan.queue(), CountPosition.start(plan.sortsOutLookalikes()), plan.name());
	}

	// Limits an abort to attempts that have started by now, because the operator's
	// preview did not include later attempts.
	private Instant latestStartOf(BulkAction abort) {
		Instant now = this.transaction.execute((session) -> session.jdbc().now());
		Instant given = abort.startedBy();
		return (given != null && given.isBefore(now)) ? given : now;
	}

	private PreparedAction advance(Plan<?> plan, PreparedAction action, BooleanSupplier timeIsUp) {
		CountPosition position = action.countPosition();
		if (position.stage() == Stage.SELECT) {
			Page<UUID> page = plan.jobs().apply(action).readPage(position.after());
			return this.selection.step(action, plan.name(), (jdbc) -> {
				BulkOperation.Screening jobs = this.operations.of(action.kind()).screen(jdbc, action, page.items());
				this.selection.addEligibleJobs(jdbc, action, jobs.passed());
				return position.plusFound(page.items().size(), jobs.leftOut()).advanceTo(page.next(), Stage.ORDER);
			});
		}
		if (position.stage() == Stage.ORDER) {
			return this.selection.step(action, plan.name(), (jdbc) -> {
				this.selection.orderByLinks(jdbc, action);
				return position.advanceTo(null, (plan.listsRelatives()) ? Stage.RELATIVES : Stage.FINISH);
			});
		}
		return this.selection.step(action, plan.name(), (jdbc) -> position
			.advanceTo(this.sideEffects.listRetriedRelatives(jdbc, action, position.after(), timeIsUp), Stage.FINISH));
	}

	/**
	 * The parts of a count that depend on the kind of action.
	 *
	 * @param <T> the type of the finished count
	 * @param request the action
	 * @param name the name of the operation, for messages
	 * @param queue the queue that is searched, {@code null} for any
	 * @param jobs supplies the candidates for the stored action
	 * @param listsRelatives whether the count has the stage {@link Stage#RELATIVES}
	 * @param sortsOutLookalikes whether jobs whose text is only similar are left out, by
	 * an action other than an erasure
	 * @param finish runs the last stage
	 */
	private record Plan<T extends BulkProgress>(BulkAction request, String name, @Nullable String queue,
			Function<PreparedAction, JobSource> jobs, boolean listsRelatives, boolean sortsOutLookalikes,
			Function<PreparedAction, T> finish) {
	}

}
