package dev.workhorse.internal.api;

import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import org.jspecify.annotations.Nullable;

/**
 * The criteria of a {@link JobSearch}, which describes each of them. Instances are
 * immutable. A job must meet all criteria, and none can be replaced or taken away.
 */
public final class SearchCriteria {

	/**
	 * Selects all jobs.
	 */
	public static final SearchCriteria ALL = new SearchCriteria();

	private static volatile @Nullable Function<JobSearch, SearchCriteria> accessor;

	private @Nullable String queue;

	private @Nullable String type;

	private @Nullable JobState state;

	private @Nullable String tag;

	private @Nullable Instant acceptedFrom;

	private @Nullable Instant acceptedUntil;

	private @Nullable Instant activeFrom;

	private @Nullable Instant activeUntil;

	private @Nullable String error;

	private @Nullable UUID parentId;

	private @Nullable UUID groupId;

	private @Nullable UUID workflowJobId;

	private @Nullable String recurringJob;

	private @Nullable String node;

	private @Nullable String concurrencyKey;

	private @Nullable UUID concurrencyKeyJobId;

	private @Nullable Set<UUID> ids;

	private @Nullable String text;

	private boolean retrying;

	private boolean finished;

	private boolean everFailed;

	private boolean everPostponed;

	private boolean waitingToRun;

	private boolean oldestFirst;

	private @Nullable BiPredicate<String, Object> searchableValues;

	private Predicate<String> searchableConcurrencyKeys = (key) -> true;

	private @Nullable BiPredicate<String, String> searchableErrors;

	private SearchCriteria() {
	}

	/**
	 * Lets {@link JobSearch} hand out its criteria without a public method.
	 */
	public static void register(Function<JobSearch, SearchCriteria> accessor) {
		SearchCriteria.accessor = accessor;
	}

	public static SearchCriteria of(JobSearch search) {
		Bounds.required("search", search);
		return Objects.requireNonNull(accessor).apply(search);
	}

	public SearchCriteria inQueue(String queue) {
		SearchCriteria copy = copy();
		copy.queue = Criterion.once("queue", this.queue, queue, Bounds::name);
		return copy;
	}

	public SearchCriteria ofType(String type) {
		SearchCriteria copy = copy();
		copy.type = Criterion.once("type", this.type, type, Bounds::name);
		return copy;
	}

	public SearchCriteria in(JobState state) {
		SearchCriteria copy = copy();
		copy.state = Criterion.once("state", this.state, state, Bounds::required);
		return copy;
	}

	public SearchCriteria tagged(String tag) {
		SearchCriteria copy = copy();
		copy.tag = Criterion.once("tag", this.tag, tag, Bounds::tag);
		return copy;
	}

	public SearchCriteria acceptedFrom(Instant acceptedFrom) {
		SearchCriteria copy = copy();
		copy.acceptedFrom = Criterion.once("acceptedFrom", this.acceptedFrom, acceptedFrom, Bounds::time);
		return copy;
	}

	public SearchCriteria acceptedUntil(Instant acceptedUntil) {
		SearchCriteria copy = copy();
		copy.acceptedUntil = Criterion.once("acceptedUntil", this.acceptedUntil, acceptedUntil, Bounds::time);
		return copy;
	}

	public SearchCriteria activeFrom(Instant activeFrom) {
		SearchCriteria copy = copy();
		copy.activeFrom = Criterion.once("activeFrom", this.activeFrom, activeFrom, Bounds::time);
		return copy;
	}

	public SearchCriteria activeUntil(Instant activeUntil) {
		SearchCriteria copy = copy();
		copy.activeUntil = Criterion.once("activeUntil", this.activeUntil, activeUntil, Bounds::time);
		return copy;
	}

	public SearchCriteria withError(String error) {
		SearchCriteria copy = copy();
		copy.error = Criterion.once("errorType", this.error, error, Bounds::key);
		return copy;
	}

	public SearchCriteria childrenOf(UUID parentId) {
		SearchCriteria copy = copy();
		copy.parentId = Criterion.once("parentId", this.parentId, parentId, Bounds::required);
		return copy;
	}

	public SearchCriteria membersOf(UUID groupId) {
		SearchCriteria copy = copy();
		copy.groupId = Criterion.once("groupId", this.groupId, groupId, Bounds::required);
		return copy;
	}

	public SearchCriteria inWorkflowOf(UUID workflowJobId) {
		SearchCriteria copy = copy();
		copy.workflowJobId = Criterion.once("jobId", this.workflowJobId, workflowJobId, Bounds::required);
		return copy;
	}

	public SearchCriteria occurrencesOf(String recurringJob) {
		SearchCriteria copy = copy();
		copy.recurringJob = Criterion.once("recurringJob", this.recurringJob, recurringJob, Bounds::name);
		return copy;
	}

	public SearchCriteria onNode(String node) {
		SearchCriteria copy = copy();
		copy.node = Criterion.once("node", this.node, node, Bounds::key);
		return copy;
	}

	public SearchCriteria withConcurrencyKey(String concurrencyKey) {
		SearchCriteria copy = copy();
		copy.concurrencyKey = Criterion.once("concurrencyKey", this.concurrencyKey, concurrencyKey, Bounds::name);
		return copy;
	}

	public SearchCriteria withConcurrencyKeyOf(UUID concurrencyKeyJobId) {
		SearchCriteria copy = copy();
		copy.concurrencyKeyJobId = Criterion.once("keyOf", this.concurrencyKeyJobId, concurrencyKeyJobId,
				Bounds::required);
		return copy;
	}

	public SearchCriteria among(Collection<UUID> ids) {
		if (Bounds.required("ids", ids).size() > Bounds.MAX_PAGE) {
			throw new InvalidRequestException("ids", "at most " + Bounds.MAX_PAGE + " ids", ids.size() + " ids");
		}
		ids.forEach((id) -> Bounds.required("ids", id));
		SearchCriteria copy = copy();
		copy.ids = Criterion.once("ids", this.ids, Set.copyOf(ids), Bounds::required);
		return copy;
	}

	public SearchCriteria matching(String text) {
		return withText(text, null);
	}

	/**
	 * Look for the text in the errors that the caller may see.
	 * @param searchable is called with {@code "error.message"} and an error's message,
	 * and with {@code "error.stack"} and its stack trace
	 */
	public SearchCriteria matchingError(String text, BiPredicate<String, String> searchable) {
		return withText(text, searchable);
	}

	private SearchCriteria withText(String text, @Nullable BiPredicate<String, String> searchableErrors) {
		if (this.text != null && (searchableErrors == null) != (this.searchableErrors == null)) {
			throw new InvalidRequestException("text", "given to either matching or matchingError", "given to both");
		}
		SearchCriteria copy = copy();
		copy.text = Criterion.once("text", this.text, text, Bounds::key);
		copy.searchableErrors = searchableErrors;
		return copy;
	}

	/**
	 * Also look for the text in the values of payloads that the caller may see.
	 * @param searchable tests a path such as {@code payload.items[0].sku} and its value
	 */
	public SearchCriteria inPayloads(BiPredicate<String, Object> searchable) {
		SearchCriteria copy = copy();
		copy.searchableValues = searchable;
		return copy;
	}

	/**
	 * Look for the text only in the concurrency keys that the caller may see.
	 */
	public SearchCriteria inConcurrencyKeys(Predicate<String> searchable) {
		SearchCriteria copy = copy();
		copy.searchableConcurrencyKeys = searchable;
		return copy;
	}

	public SearchCriteria retrying() {
		SearchCriteria copy = copy();
		copy.retrying = true;
		return copy;
	}

	public SearchCriteria finished() {
		SearchCriteria copy = copy();
		copy.finished = true;
		return copy;
	}

	public SearchCriteria everFailed() {
		SearchCriteria copy = copy();
		copy.everFailed = true;
		return copy;
	}

	public SearchCriteria everPostponed() {
		SearchCriteria copy = copy();
		copy.everPostponed = true;
		return copy;
	}

	public SearchCriteria waitingToRun() {
		SearchCriteria copy = copy();
		copy.waitingToRun = true;
		return copy;
	}

	public SearchCriteria oldestFirst() {
		SearchCriteria copy = copy();
		copy.oldestFirst = true;
		return copy;
	}

	public @Nullable String queue() {
		return this.queue;
	}

	public @Nullable String type() {
		return this.type;
	}

	public @Nullable JobState state() {
		return this.state;
	}

	public @Nullable String tag() {
		return this.tag;
	}

	public @Nullable Instant acceptedFrom() {
		return this.acceptedFrom;
	}

	public @Nullable Instant acceptedUntil() {
		return this.acceptedUntil;
	}

	public @Nullable Instant activeFrom() {
		return this.activeFrom;
	}

	public @Nullable Instant activeUntil() {
		return this.activeUntil;
	}

	public @Nullable String error() {
		return this.error;
	}

	public @Nullable UUID parentId() {
		return this.parentId;
	}

	public @Nullable UUID groupId() {
		return this.groupId;
	}

	public @Nullable UUID workflowJobId() {
		return this.workflowJobId;
	}

	public @Nullable String recurringJob() {
		return this.recurringJob;
	}

	public @Nullable String node() {
		return this.node;
	}

	public @Nullable String concurrencyKey() {
		return this.concurrencyKey;
	}

	/**
	 * The job whose concurrency key the jobs must have. Each use of the search reads that
	 * key anew, and fails if the job is gone or has no key.
	 */
	public @Nullable UUID concurrencyKeyJobId() {
		return this.concurrencyKeyJobId;
	}

	public @Nullable Set<UUID> ids() {
		return this.ids;
	}

	/**
	 * The text may be a secret, such as an idempotency key, so do not log it.
	 */
	public @Nullable String text() {
		return this.text;
	}

	/**
	 * Returns {@code null} if payloads are not searched.
	 */
	public @Nullable BiPredicate<String, Object> searchableValues() {
		return this.searchableValues;
	}

	public Predicate<String> searchableConcurrencyKeys() {
		return this.searchableConcurrencyKeys;
	}

	/**
	 * If this is set, the text is matched against errors instead of the jobs' own fields.
	 */
	public @Nullable BiPredicate<String, String> searchableErrors() {
		return this.searchableErrors;
	}

	public boolean isRetrying() {
		return this.retrying;
	}

	public boolean isFinished() {
		return this.finished;
	}

	public boolean isEverFailed() {
		return this.everFailed;
	}

	public boolean isEverPostponed() {
		return this.everPostponed;
	}

	public boolean isWaitingToRun() {
		return this.waitingToRun;
	}

	public boolean isOldestFirst() {
		return this.oldestFirst;
	}

	private SearchCriteria copy() {
		SearchCriteria copy = new SearchCriteria();
		copy.queue = this.queue;
		copy.type = this.type;
		copy.state = this.state;
		copy.tag = this.tag;
		copy.acceptedFrom = this.acceptedFrom;
		copy.acceptedUntil = this.acceptedUntil;
		copy.activeFrom = this.activeFrom;
		copy.activeUntil = this.activeUntil;
		copy.error = this.error;
		copy.parentId = this.parentId;
		copy.groupId = this.groupId;
		copy.workflowJobId = this.workflowJobId;
		copy.recurringJob = this.recurringJob;
		copy.node = this.node;
		copy.concurrencyKey = this.concurrencyKey;
		copy.concurrencyKeyJobId = this.concurrencyKeyJobId;
		copy.ids = this.ids;
		copy.text = this.text;
		copy.retrying = this.retrying;
		copy.finished = this.finished;
		copy.everFailed = this.everFailed;
		copy.everPostponed = this.everPostponed;
		copy.waitingToRun = this.waitingToRun;
		copy.oldestFirst = this.oldestFirst;
		copy.searchableValues = this.searchableValues;
		copy.searchableConcurrencyKeys = this.searchableConcurrencyKeys;
		copy.searchableErrors = this.searchableErrors;
		return copy;
	}

}
