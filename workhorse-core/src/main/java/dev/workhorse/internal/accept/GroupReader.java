package dev.workhorse.internal.accept;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.job.RunOptions;
import dev.workhorse.internal.job.SetDigest;
import dev.workhorse.internal.key.KeyDigest;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * Validates a group of jobs before any SQL runs: its members, and the callback job that
 * runs after them. If the callback has a key, a digest of the members goes into its
 * options, so that the same key with other members is a conflict.
 */
final class GroupReader {

	private final RequestReader requestReader;

	/**
	 * One shared instance for each distinct set of options, by its JSON. This saves
	 * memory, because members usually have equal options, which are often larger than
	 * their payloads.
	 */
	private final Map<String, RunOptions> sharedOptionsByJson = new HashMap<>();

	private final Map<KeyDigest, JobRequest> membersByKey = new HashMap<>();

	private final GroupSize size = new GroupSize();

	/**
	 * Asked only if a payload would be refused, which an earlier release may have
	 * accepted.
	 */
	private BooleanSupplier isRepeat = () -> false;

	GroupReader(RequestReader reader) {
		this.requestReader = reader;
	}

	/**
	 * Validate a group of jobs and return its requests: first the callback job, which
	 * runs after all members have ended, then the members.
	 */
	List<JobRequest> read(EnqueueRequest callback, List<EnqueueRequest> members) {
		if (members.size() > Bounds.MAX_MEMBERS) {
			throw new InvalidRequestException("members",
					"at most %,d (for more, run a job after several groups)".formatted(Bounds.MAX_MEMBERS),
					"%,d".formatted(members.size()));
		}
		boolean callbackHasKey = callback.options().key(callback.type(), callback.payload()) != null;
		this.isRepeat = SingletonSupplier.of(() -> callbackHasKey && isHeld(callback))::obtain;
		SetDigest digest = new SetDigest();
		List<JobRequest> requests = new ArrayList<>(members.size() + 1);
		for (EnqueueRequest member : members) {
			String name = "members[" + requests.size() + "]";
			JobRequest request = read(name, member,
					(options) -> this.sharedOptionsByJson.computeIfAbsent(options.json(), (json) -> options));
			requests.add(request);
			this.size.add(request.definition().payload());
			if (this.size.shouldCheckRemainingPayloads()) {
				this.size.checkRemainingPayloads(readPayloadsFrom(members, requests.size()));
			}
			if (isDistinct(name, request) && callbackHasKey) {
				digest.add(digestInputOf(member, request));
			}
		}
		requests.add(0, readCallback(callback, digest.finish()));
		return requests;
	}

	private boolean isHeld(EnqueueRequest callback) {
		JobRequest request = this.requestReader.read(callback.type(), callback.payload(), callback.options(),
				UnaryOperator.identity(), () -> true);
		return this.requestReader.isHeld(request.key());
	}

	private JobRequest read(String name, @Nullable EnqueueRequest request, UnaryOperator<RunOptions> options) {
		if (request == null) {
			throw new InvalidRequestException(name, "a request", "null");
		}
		if (request.options() instanceof EnqueueOptions.Debounced) {
			throw new InvalidRequestException(name + ".options", "without a key, idempotent or throttled", "debounced");
		}
		try {
			return this.requestReader.read(request.type(), request.payload(), request.options(), options,
					this.isRepeat);
		}
		catch (InvalidRequestException ex) {
			throw new InvalidRequestException(name + "." + ex.field(), ex.bound(), ex.found());
		}
		catch (PayloadException ex) {
			throw new PayloadException(name + ": " + ex.getMessage(), ex);
		}
	}

	/**
	 * Validate and build the request for the job that runs after all members of the group
	 * have ended. {@code members} is the hash of those members.
	 */
	private JobRequest readCallback(EnqueueRequest callback, String members) {
		if (LinkedRequests.hasPrerequisites(callback.options())) {
			throw new InvalidRequestException("callback.options",
					"without after and afterEnd (give those to the members, or to a job after the group)",
					"a dependent job");
		}
		JobRequest request = read("callback", callback, (options) -> options.withGroupMembersDigest(members));
		if (request.key() != null && this.membersByKey.containsKey(request.key().digest())) {
			throw new InvalidRequestException("callback.key", "different from the keys of the members",
					request.key().toString());
		}
		return request;
	}

	private Stream<String> readPayloadsFrom(List<EnqueueRequest> members, int from) {
		AtomicInteger index = new AtomicInteger(from);
		return members.stream()
			.skip(from)
			.map((member) -> read("members[" + index.getAndIncrement() + "]", member, UnaryOperator.identity()))
			.map((request) -> request.definition().payload());
	}

	/**
	 * Return whether to include a member in the hash of all members, by which a repeated
	 * group is recognized. A member is left out if it merely repeats an earlier member
	 * with the same key.
	 */
	private boolean isDistinct(String name, JobRequest member) {
		JobRequest earlier = (member.key() != null) ? this.membersByKey.putIfAbsent(member.key().digest(), member)
				: null;
		if (earlier == null) {
			return true;
		}
		String earlierMode = Objects.requireNonNull(earlier.key()).storedMode();
		String mode = Objects.requireNonNull(member.key()).storedMode();
		if (!earlierMode.equals(mode)) {
			throw new InvalidRequestException(name + ".options",
					"in the mode its key has earlier in the group (%s)".formatted(earlierMode), mode);
		}
		return member.decideAsRepeatOf(earlier, earlier.id()).refusal() != null;
	}

	private String digestInputOf(EnqueueRequest member, JobRequest request) {
		String content = member.type() + '\0' + this.requestReader.normalizedPayload(member.payload(), request);
		return (request.key() != null) ? content + '\0' + HexFormat.of().formatHex(request.key().digest().bytes())
				: content;
	}

}
