package dev.workhorse.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/** What the model knows about a job. */
final class Job {

	final String name;

	final UUID id;

	Program program;

	Options options;

	/** The payload. Newer requests have higher numbers. */
	int content;

	State state = State.PENDING;

	long acceptedAt;

	long dueAt;

	/** Whether the contract also allows a claim before the due time. */
	boolean mayRunEarly;

	long finishedAt;

	/** The content when it ended. A retained request may still change the payload. */
	int result;

	Place place;

	/** Whether a claim must find the job, which no longer depends on the promoter. */
	boolean promoted;

	int attempts;

	int maxAttempts;

	/** How many attempts it had used before the one that stored its latest step. */
	int attemptsBeforeProgress;

	/** Whether it was postponed since it was accepted or retried. */
	boolean postponed;

	/** Whether an attempt was aborted, so that it has started without using one. */
	boolean aborted;

	int claims;

	int crashes;

	/** The claim whose writes count. */
	@Nullable Claim claim;

	boolean cancelRequested;

	boolean interruptRequested;

	/** Whether it has begun in its ordered group, which must now wait until it ends. */
	boolean holdsGroup;

	/** Whether it was claimed in its ordered group, even if it has not begun. */
	boolean mayHoldGroup;

	/** Whether the next claim continues the last attempt. */
	boolean suspended;

	DurableSteps.@Nullable Wait wait;

	/** The stored checkpoints and waits by name. */
	final Map<String, Object> steps = new HashMap<>();

	/** Whether its wait has stored the event or signal that it received. */
	boolean received;

	final List<Signals.Signal> signals = new ArrayList<>();

	/** The messages of the stored failures of an agent's tool, in order. */
	final List<String> refusals = new ArrayList<>();

	int toolCalls;

	/** Whether it became a dead letter by throwing its last stored failure. */
	boolean diedOfRefusal;

	/** The questions that it has ever asked. */
	final List<Questions.Asked> questions = new ArrayList<>();

	/** The question that is stored. */
	Questions.@Nullable Asked question;

	/** Whether it must reach its question again before it takes a new step. */
	boolean mustReachWait;

	final Map<String, Job> children = new LinkedHashMap<>();

	@Nullable Job parent;

	boolean cancelWithParent;

	/** The last request that created or replaced the job, if it had a key. */
	@Nullable Request request;

	long keyExpiresAt;

	/** The started job of the same key that must end first. */
	@Nullable Job after;

	/** The job that took its key. */
	@Nullable Job newer;

	/** Whether its key has passed to a job that does not stand in for it. */
	boolean keyTakenByOtherWork;

	/** A job of another customer or type has its key, and does not stand in for it. */
	boolean keyLostToOtherWork;

	final List<Job> redrives = new ArrayList<>();

	List<Job> prerequisites = List.of();

	/** The members that its group created. */
	List<Job> members = List.of();

	boolean needsSuccess;

	/** Whether its links have yet to release it. */
	boolean unreleased;

	/** Whether it failed because a prerequisite had. */
	boolean failedAtLink;

	@Nullable String schedule;

	/** The due time that its request or an operator gave it, if it failed before. */
	long requestedAt;

	/** The place from which the job first began. */
	@Nullable Place firstPlace;

	/** Whether an operator ended its debounce window. */
	boolean ranNow;

	/** Whether an operator ever made it due, even behind another job. */
	boolean forced;

	/** Whether an operator ever changed its queue or its priority. */
	boolean displaced;

	/** Whether it was to be cancelled with its parent. */
	boolean abandoned;

	/** Whether its last attempt failed because a child had. */
	boolean failedAtChild;

	/** Whether it runs because an operator retried or redrove a dead letter. */
	boolean recovered;

	/** The first of the dead letters that it starts over, or else the job itself. */
	Job origin = this;

	/** Stays set after retention has removed the job. */
	boolean superseded;

	boolean redriven;

	boolean dismissed;

	boolean erased;

	/** Whether a purge has ended it as cancelled, because its node died. */
	boolean purged;

	boolean forEvent;

	/** The job that handles its latest final failure. */
	@Nullable Job failureJob;

	@Nullable Job failureOf;

	boolean compensated;

	final Set<Integer> retryRequests = new HashSet<>();

	Job(String name, UUID id) {
		this.name = name;
		this.id = id;
	}

	Job define(Program program, Options options, int content) {
		this.program = program;
		this.options = options;
		this.content = content;
		this.maxAttempts = program.maxAttempts(options);
		// New content runs at least once. A limit that belongs to the job stays raised.
		if (program == Program.ONE_ATTEMPT && options.maxAttempts() == 0) {
			this.maxAttempts = this.attempts + ((this.suspended) ? 0 : 1);
		}
		else if (this.maxAttempts <= this.attempts) {
			this.maxAttempts = this.attempts + 1;
			this.options = options.withMaxAttempts(this.maxAttempts);
		}
		return this;
	}

	/** Its current attempt has stored a new step or a wait. */
	void onProgress() {
		this.attemptsBeforeProgress = this.attempts - 1;
	}

	int lastAttempt() {
		return this.attemptsBeforeProgress + this.maxAttempts;
	}

	void makeDue(long time, long now) {
		this.dueAt = time;
		this.mayRunEarly = false;
		this.place = Place.at(time);
		this.promoted = time <= now && this.after == null;
		this.wait = null;
	}

	boolean isLive() {
		return this.state == State.PENDING || this.state == State.CLAIMED;
	}

	/** Whether it waits for its first attempt. */
	boolean isNew() {
		return this.state == State.PENDING && this.attempts == 0 && !this.postponed && this.retryRequests.isEmpty()
				&& (!this.aborted || (this.steps.isEmpty() && this.refusals.isEmpty() && this.children.isEmpty()));
	}

	/** An aborted job without steps is as good as new, but its handler has run. */
	boolean hasNeverStarted() {
		return isNew() && !this.aborted;
	}

	boolean isHeld() {
		return isLive() && this.unreleased;
	}

	boolean isBehind() {
		return this.after != null && this.after.isLive();
	}

	boolean sharesKeyWith(Job other) {
		return this.request != null && other.request != null
				&& this.request.identity().equals(other.request.identity());
	}

	/** Such a job leaves its place and waits whenever its schedule has other work. */
	boolean isRecoveredOccurrence() {
		return this.recovered && this.schedule != null;
	}

	boolean isRelatedTo(Job other) {
		return Objects.requireNonNullElse(this.parent, this) == Objects.requireNonNullElse(other.parent, other);
	}

	boolean sharesScheduleWith(Job other) {
		return this.schedule != null && this.schedule.equals(other.schedule);
	}

	@Override
	public String toString() {
		return this.name;
	}

	enum State {

		PENDING, CLAIMED, SUCCEEDED, FAILED, SUPERSEDED, CANCELLED, REMOVED

	}

}
