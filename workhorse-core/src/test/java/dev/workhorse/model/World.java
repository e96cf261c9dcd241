package dev.workhorse.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;

/** The nodes of one sequence, and the model of what they have stored. */
final class World implements AutoCloseable {

	static final int NODES = 2;

	static final Audit AUDIT = new Audit("operator", "model test");

	final Store store;

	final Map<String, QueueKind> queues;

	/** The limits that nodes start with, for the queues that are overridden. */
	final Map<String, QueueKind> configured = new HashMap<>();

	final List<Node> nodes = new ArrayList<>();

	final Map<UUID, Job> jobs = new LinkedHashMap<>();

	/** The claims that may still take up capacity. */
	final List<Claim> claims = new ArrayList<>();

	final Set<String> paused = new HashSet<>();

	final Keys keys = new Keys(this);

	final Limits limits = new Limits(this);

	final OwnLimits ownLimits = new OwnLimits(this);

	final Children children = new Children(this);

	final Outages outages = new Outages(this);

	final Parts parts = new Parts(this);

	final Events events = new Events();

	final Schedules schedules = new Schedules();

	private final Consumer<String> outcomes;

	long now = Time.START;

	Deployments.Version version = Deployments.Version.ORIGINAL;

	World(Store store, Map<String, QueueKind> queues, Consumer<String> outcomes) {
		this.store = store;
		this.queues = new TreeMap<>(queues);
		this.outcomes = outcomes;
		store.reset();
		tick();
		for (int i = 0; i < NODES; i++) {
			this.nodes.add(new Node(this));
		}
		tick();
	}

	/**
	 * Run a step and compare the store with the model.
	 * @return false if the step was skipped
	 */
	boolean run(Step step) {
		try {
			step.run(this);
		}
		catch (Step.Impossible ex) {
			return false;
		}
		DurableSteps.endWaits(this);
		this.now = Time.nextTick(this.now);
		compare(this.store.readAndSetClock(this.now), step);
		this.ownLimits.pollIfNeeded();
		return true;
	}

	private void compare(List<Store.Row> stored, Step step) {
		Map<UUID, Store.Row> rows = new HashMap<>();
		stored.forEach((row) -> rows.put(row.id(), row));
		String state = "state after " + step.getClass().getSimpleName();
		for (Job job : this.jobs.values()) {
			Store.Row row = rows.remove(job.id);
			Violation.expect(job.state, (row != null) ? row.state() : Job.State.REMOVED, state, job);
			if (row != null) {
				Violation.expect((job.erased) ? Erasures.NO_CONTENT : job.content, row.content(), "stored payload",
						job);
			}
			if (job.isLive()) {
				Violation.expect(job.attempts, row.attempts(), "number of attempts", job);
				Violation.expect(job.options.queue(), row.queue(), "queue", job);
				Violation.expect(job.options.priority(), row.priority(), "priority", job);
			}
		}
		Violation.require(rows.isEmpty(), "Every job was asked for", rows.values());
	}

	void tick() {
		this.now = Time.nextTick(this.now);
		this.store.setClock(this.now);
	}

	/** Count an outcome, so that the test can tell what its sequences have covered. */
	void reached(String outcome) {
		this.outcomes.accept(outcome);
	}

	/** Add a job that is due now. */
	Job accept(String name, UUID id) {
		Job job = new Job(name, id);
		Violation.require(this.jobs.put(id, job) == null, "A new job has a new id", job);
		job.acceptedAt = this.now;
		job.makeDue(this.now, this.now);
		return job;
	}

	void finish(Job job, Job.State state) {
		job.state = state;
		job.superseded = state == Job.State.SUPERSEDED;
		job.finishedAt = this.now;
		job.result = job.content;
		job.claim = null;
		job.wait = null;
		job.after = null;
		job.holdsGroup = false;
		job.mayHoldGroup = false;
		this.children.onEnd(job);
		Failures.onEnd(this, job);
	}

	/** The node that serves callers and operators. The others learn by heartbeats. */
	Workhorse api() {
		return this.nodes.get(0).workhorse;
	}

	List<Job> jobs(Predicate<Job> filter) {
		return this.jobs.values().stream().filter(filter).toList();
	}

	List<Claim> claims(Predicate<Claim> filter) {
		return this.claims.stream().filter(filter).toList();
	}

	Job job(String name) {
		return jobs((job) -> job.name.equals(name)).stream().findFirst().orElseThrow(Step.Impossible::new);
	}

	Claim handler(String name) {
		return claims((claim) -> claim.name.equals(name) && claim.handler.isRunning()).stream()
			.findFirst()
			.orElseThrow(Step.Impossible::new);
	}

	/** The stored jobs that the model does not know yet. */
	List<Store.Row> newRows() {
		return this.store.read().stream().filter((row) -> !this.jobs.containsKey(row.id())).toList();
	}

	/** Look up the product's choice. Use it only where the contract allows several. */
	Optional<Store.Row> stored(Job job) {
		return this.store.read().stream().filter((row) -> row.id().equals(job.id)).findFirst();
	}

	@Override
	public void close() {
		this.nodes.forEach((node) -> Cluster.kill(this, node));
	}

}
