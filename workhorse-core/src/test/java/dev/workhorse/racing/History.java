package dev.workhorse.racing;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.racing.Change.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The record of a round. Threads add calls, requests and runs during the race. The
 * questions about jobs can be asked after {@link #load}.
 */
final class History {

	private final Collection<Call> calls = new ConcurrentLinkedQueue<>();

	private final Collection<Request> requests = new ConcurrentLinkedQueue<>();

	private final Collection<Run> runs = new ConcurrentLinkedQueue<>();

	private List<Change> changes = List.of();

	private Map<UUID, List<Change>> changesByJob = Map.of();

	private Map<UUID, List<Request>> requestsByJob = Map.of();

	private Map<UUID, List<Run>> runsByJob = Map.of();

	private List<Map.Entry<UUID, Long>> parkings = List.of();

	void add(Call call) {
		this.calls.add(call);
	}

	void add(Request request, Call call, @Nullable UUID job, Enum<?> outcome) {
		request.call = call;
		request.job = job;
		request.outcome = outcome.name();
		this.requests.add(request);
	}

	void add(Run run) {
		this.runs.add(run);
	}

	void load(Database database) {
		this.parkings = database.jdbc()
			.query("select * from parking", (row, index) -> Map.entry(row.getObject("job_id", UUID.class),
					Time.of(row.getTimestamp("at").toInstant())));
		this.changes = database.jdbc().query("select * from change order by id", (row, index) -> read(row));
		this.changesByJob = this.changes.stream().collect(Collectors.groupingBy(Change::job));
		this.requestsByJob = this.requests.stream()
			.filter(Request::stored)
			.collect(Collectors.groupingBy((request) -> request.job));
		this.runsByJob = runs().stream().collect(Collectors.groupingBy((run) -> run.job));
	}

	private Change read(ResultSet row) throws SQLException {
		long at = Time.of(row.getTimestamp("at").toInstant());
		Call maker = callAt(row.getString("session"), at);
		return new Change(row.getObject("job_id", UUID.class),
				Kind.valueOf(row.getString("kind").toUpperCase(Locale.ROOT)), row.getString("detail"), at,
				Time.of(row.getTimestamp("transaction_start").toInstant()), row.getString("transaction"), maker);
	}

	/** The call that a session was making at a time, or {@code null} for a worker. */
	@Nullable Call callAt(String session, long at) {
		return this.calls.stream()
			.filter((call) -> call.session.equals(session) && call.start <= at && at <= call.end)
			.findFirst()
			.orElse(null);
	}

	List<Call> calls() {
		return List.copyOf(this.calls);
	}

	/** The committed calls with one of these names. */
	List<Call> calls(String... names) {
		return this.calls.stream().filter((call) -> call.committed && List.of(names).contains(call.name)).toList();
	}

	/** The requests whose calls committed. */
	List<Request> requests() {
		return List.copyOf(this.requests);
	}

	/** The requests whose work a job got, itself or as the redrive of another. */
	List<Request> requests(UUID job) {
		return this.requestsByJob.getOrDefault(origin(job), List.of());
	}

	/** The request that made a job or its origin, unless another one replaced it. */
	Optional<Request> onlyRequest(UUID job) {
		List<Request> all = requests(job);
		boolean replaced = has(job, Kind.REPLACED) || has(origin(job), Kind.REPLACED);
		return (all.size() == 1 && all.get(0).created() && !replaced) ? Optional.of(all.get(0)) : Optional.empty();
	}

	/** The requests that made a job and were never replaced. */
	List<Request> onlyRequests() {
		return this.requests.stream()
			.filter((request) -> request.created() && onlyRequest(request.job).isPresent())
			.toList();
	}

	/** All runs, by their start. */
	List<Run> runs() {
		return this.runs.stream().sorted(Comparator.comparingLong((run) -> run.start)).toList();
	}

	List<Run> runs(UUID job) {
		return this.runsByJob.getOrDefault(job, List.of());
	}

	Set<UUID> jobs() {
		return this.changesByJob.keySet();
	}

	List<Change> changes(Predicate<Change> condition) {
		return this.changes.stream().filter(condition).toList();
	}

	List<Change> changes(UUID job) {
		return this.changesByJob.getOrDefault(job, List.of());
	}

	/** The jobs that a call changed in one of these ways. */
	Set<UUID> changedBy(Call call, Kind... kinds) {
		return this.changes.stream()
			.filter((change) -> call.equals(change.call()) && change.is(kinds))
			.map(Change::job)
			.collect(Collectors.toSet());
	}

	boolean wasParkedBetween(UUID job, long from, long until) {
		return this.parkings.stream()
			.filter((parking) -> parking.getKey().equals(job))
			.map(Map.Entry::getValue)
			.anyMatch((at) -> at >= from && at <= until);
	}

	boolean has(UUID job, Kind... kinds) {
		return changes(job).stream().anyMatch((change) -> change.is(kinds));
	}

	/** When a job first changed like this after a time, or {@link Time#NEVER}. */
	long next(UUID job, long after, Predicate<Change> condition) {
		return changes(job).stream()
			.filter(condition)
			.mapToLong(Change::at)
			.filter((at) -> at > after)
			.min()
			.orElse(Time.NEVER);
	}

	long nextClaim(UUID job, long after) {
		return next(job, after, (change) -> change.is(Kind.RUNNING));
	}

	long nextEnd(UUID job, long after) {
		return next(job, after, Change::isEnd);
	}

	/** A job's last change of this sort, up to a time. */
	Optional<Change> last(UUID job, long until, Predicate<Change> condition) {
		return changes(job).stream().filter((change) -> change.at() <= until).filter(condition).reduce((a, b) -> b);
	}

	/** The first job in a line of redrives. */
	UUID origin(UUID job) {
		return last(job, Time.NEVER, (change) -> change.is(Kind.REDRIVE))
			.map((redrive) -> origin(UUID.fromString(redrive.detail())))
			.orElse(job);
	}

	/** The changes that redrove a dead letter. Each belongs to the new job. */
	List<Change> redrives(UUID letter) {
		String id = letter.toString();
		return changes((change) -> change.is(Kind.REDRIVE) && id.equals(change.detail()));
	}

	/** A job, its redrives, and theirs. */
	List<UUID> line(UUID job) {
		return Stream.concat(Stream.of(job), redrives(job).stream().flatMap((redrive) -> line(redrive.job()).stream()))
			.toList();
	}

}
