package dev.workhorse.internal.view;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStep;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.operations.Page;
import dev.workhorse.operations.SearchStep;
import dev.workhorse.operations.TimelineEntry;
import org.jspecify.annotations.Nullable;

/**
 * Adds to {@link Jobs} what only the page, the meters and the test starter need.
 */
public interface OperatorJobs extends Jobs {

	/**
	 * The limit at which counting stops, so that a large backlog does not slow down
	 * queries.
	 */
	int COUNT_LIMIT = 100_000;

	/**
	 * Return the most recent entries of a job's {@link #timeline}.
	 * @param jobId the job
	 * @return the latest 1,000 entries, oldest first
	 */
	Excerpt<TimelineEntry> recentTimeline(UUID jobId);

	/**
	 * Add the exceptions to the stored failures among a job's steps.
	 * @param jobId the job
	 * @param steps consecutive steps of the job
	 * @return the steps in the same order
	 */
	List<ShownStep> withFailures(UUID jobId, List<JobStep> steps);

	/**
	 * Count the scheduled jobs that wait for a retry or were postponed, up to
	 * {@link #COUNT_LIMIT} in total. Unlike {@link #countRetrying}, this leaves out jobs
	 * whose next attempt is ready or running, and never uses cached counts.
	 * @return the counts by queue
	 */
	Map<String, Long> countAwaitingRetry();

	/**
	 * Group the jobs whose last attempt failed or was postponed, and that have attempts
	 * left. A job that has had a failed attempt is grouped by the error of that failure.
	 * Only the 10,000 jobs that are due first are examined.
	 * @return the groups, the largest first
	 */
	Excerpt<ErrorGroup> retryingByError();

	/**
	 * Count the jobs of {@link #retryingByError()}. Nodes share the counts, as they share
	 * {@link #statistics}.
	 * @param maxAge how old the counts may be
	 * @return the counts by job type
	 */
	Map<String, Long> countRetrying(Duration maxAge);

	/**
	 * List the dead letters that were not dismissed, the latest first.
	 * @param filter the selection criteria
	 * @param after the {@code next} cursor of the previous page, {@code null} for the
	 * first page
	 * @param max the maximum number of entries, 1 to 1,000
	 * @return a page; 10,000 dead letters at most are scanned
	 */
	Page<DeadLetter> deadLetters(DeadLetterFilter filter, @Nullable String after, int max);

	/**
	 * Like {@link #prepareBulk}, for the dead letters that match a filter.
	 * @param action a retry, a redrive or a dismissal
	 * @param filter selects the dead letters
	 * @return the count and the id of the prepared action
	 * @throws dev.workhorse.InvalidRequestException if the action is for live jobs
	 */
	BulkProgress prepareRecovery(BulkAction action, DeadLetterFilter filter);

	/**
	 * {@linkplain #retry Retry} the dead letters that match a filter, oldest first. Skips
	 * those that were dismissed, redriven or replaced by a newer job. Outside a
	 * transaction it commits in several smaller transactions.
	 * @param filter selects the dead letters
	 * @param requestId makes the call safe to repeat: a repeat skips the jobs that this
	 * id has retried; 1 to 512 UTF-8 bytes
	 * @param audit the actor and the reason
	 * @param dryRun whether to count only
	 * @return how many jobs were, or would be, retried, including parents and children
	 * outside the filter
	 */
	long retryAll(DeadLetterFilter filter, String requestId, Audit audit, boolean dryRun);

	/**
	 * {@linkplain #dismiss Dismiss} the dead letters that match a filter and were neither
	 * redriven nor replaced by a newer job.
	 * @param filter selects the dead letters
	 * @param audit the actor and the reason
	 * @param dryRun whether to count only
	 * @return how many were, or would be, dismissed
	 */
	long dismissAll(DeadLetterFilter filter, Audit audit, boolean dryRun);

	/**
	 * {@linkplain #redrive(UUID, String, Audit) Redrive} the dead letters that match a
	 * filter, oldest first. Skips those that were dismissed, redriven or replaced by a
	 * newer job, and children whose parent is redriven. A repeat with the same request id
	 * continues where the previous call stopped. Prefer {@link #retryAll}.
	 * @param filter the selection criteria
	 * @param requestId identifies this request, 1 to 256 UTF-8 bytes
	 * @param audit the actor and the reason
	 * @param dryRun whether to count only
	 * @return how many were, or would be, run again
	 */
	long redriveAll(DeadLetterFilter filter, String requestId, Audit audit, boolean dryRun);

	/**
	 * Group dead letters as {@link #deadLetterGroups} does, and also by root cause.
	 * @param filter selects the dead letters
	 * @return the groups, most recent failure first
	 */
	Excerpt<ErrorGroup> deadLettersByError(DeadLetterFilter filter);

	/**
	 * Like {@link #search(JobSearch, String, int)}, with the criteria that only the page
	 * sets.
	 */
	SearchStep search(SearchCriteria search, @Nullable String after, int max);

	/**
	 * Like {@link #prepareBulk(BulkAction, JobSearch)}, with the criteria that only the
	 * page sets.
	 */
	BulkProgress prepareBulk(BulkAction action, SearchCriteria search);

	/**
	 * Return the catalog, which counts the jobs of a search, collapses the runs of
	 * recurring jobs, and suggests filters.
	 * @return the catalog; with several job stores, each of its calls goes to the store
	 * of the current tenant
	 */
	JobCatalog catalog();

	/**
	 * Return how many jobs were accepted, succeeded and failed in the last hour.
	 * @return the numbers of each minute, for all nodes together
	 */
	JobActivity lastHour();

	/**
	 * Return the due time of each queue's oldest ready job, except for paused types and
	 * keys.
	 * @return the times by queue; queues without a due job are absent
	 */
	Map<String, Instant> oldestReady();

	/**
	 * Count the finished jobs that are still stored, except those that a newer job has
	 * replaced.
	 * @return the number by state, each counted up to {@link #COUNT_LIMIT}
	 */
	Map<JobState, Long> countFinished();

	/**
	 * Return counts for metrics. All nodes share them, and the first node to find them
	 * too old refreshes them.
	 * @param maxAge how old they may be
	 * @return the counts, capped at {@link #COUNT_LIMIT} except for keys; stale or empty
	 * while another node refreshes them
	 */
	JobStatistics statistics(Duration maxAge);

	/**
	 * List the nodes that run jobs.
	 * @return the nodes, including those that died within the last day
	 */
	List<WorkerNode> workers();

	/**
	 * Find the version of Workhorse on each of the {@linkplain #workers() nodes}.
	 * @return by the node's id, a version such as {@code 0.4.0}, or
	 * {@code 0.3.0 or earlier}
	 */
	Map<UUID, String> workerVersions();

	/**
	 * List the keys that are in use, latest expiry first.
	 * @param most the maximum number of entries, 1 to 1,000
	 * @return the keys
	 */
	default List<LiveKey> liveKeys(int most) {
		return liveKeys(null, null, most).items();
	}

	/**
	 * List the keys that are in use, latest expiry first.
	 * @param scope the scope to filter by, {@code null} for all
	 * @param after the {@code next} cursor of the previous page, {@code null} for the
	 * first page
	 * @param most the maximum number of entries, 1 to 1,000
	 * @return a page; 10,000 keys at most are scanned
	 */
	Page<LiveKey> liveKeys(@Nullable String scope, @Nullable String after, int most);

	/**
	 * Return whether a job has reserved a given key, such as an idempotency key.
	 * @param jobId the job
	 * @param key the key as it was passed when the job was enqueued, in any scope, or a
	 * deduplication key; it is hashed and not kept
	 * @return whether the job has that key and no newer job has taken it over
	 */
	boolean holdsKey(UUID jobId, String key);

	/**
	 * Return whether a job holds an idempotency key that is scoped to one client, such as
	 * a signed-in user.
	 * @param jobId the job
	 * @param key the raw key, whatever its scope
	 * @param owner the name of the user or other client who sent the key
	 * @return whether the job has that key and no newer job has taken it over
	 */
	boolean holdsKey(UUID jobId, String key, String owner);

	/**
	 * Find keys that are in use by the start of their hash, without needing the raw key.
	 * @param digest the first 12 hex characters of the hash, or more
	 * @return the key, nothing if it is free, or two of the keys with that digest
	 */
	List<LiveKey> findKeysByDigest(String digest);

	/**
	 * Free a key, such as an idempotency key, that is identified by its digest (the start
	 * of its hash), without needing the raw key.
	 * @param scope the scope
	 * @param digest the first 12 hex characters of the hash, or more
	 * @param audit the actor and the reason
	 * @return whether the key was held, and is the only one with that digest
	 */
	boolean releaseDigest(String scope, String digest, Audit audit);

	/**
	 * Read the configured limits of a queue and their override.
	 * @param queue the queue
	 * @return the limits
	 */
	QueueTuning limits(String queue);

	/**
	 * List the queues whose limits are overridden.
	 * @return their names, sorted
	 */
	List<String> overriddenQueues();

	/**
	 * List the handlers on live nodes that still run although their attempt has ended.
	 * @return the handlers, oldest first
	 */
	List<LingeringHandler> lingeringHandlers();

	/**
	 * List the paused queues.
	 * @return the queues, sorted by name
	 */
	List<PausedQueue> pausedQueues();

	/**
	 * Count the due jobs that no live node handles.
	 * @return the counts, sorted by queue and type
	 */
	List<UnhandledType> unhandledTypes();

	/**
	 * Group the dead letters that can be run again by type and error.
	 * @param filter the selection criteria
	 * @return the groups, most recent failure first; the latest 10,000 such dead letters
	 * are looked at
	 */
	List<DeadLetterGroup> deadLetterGroups(DeadLetterFilter filter);

	/**
	 * Check whether there are more dead letters than {@link #deadLetterGroups} and the
	 * statistics examine.
	 * @param filter the selection criteria
	 * @return whether their counts may be too low
	 */
	boolean areDeadLetterCountsCapped(DeadLetterFilter filter);

	/**
	 * Apply a prepared action to its next jobs, at most 200, in one transaction. Each job
	 * is handled once, even if you repeat a call that failed.
	 * @param actionId the id from {@link #prepareBulk}
	 * @param audit the actor and the reason, kept in the timeline of each job
	 * @return the progress
	 * @throws dev.workhorse.InvalidRequestException if the action has expired or was
	 * discarded
	 */
	BulkProgress proceedBulk(UUID actionId, Audit audit);

}
