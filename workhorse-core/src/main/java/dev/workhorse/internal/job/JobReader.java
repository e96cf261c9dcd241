package dev.workhorse.internal.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import dev.workhorse.Bounds;
import dev.workhorse.GivenOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobField;
import dev.workhorse.JobOptions;
import dev.workhorse.KeyUse;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

/**
 * Turns what a caller passed into a checked {@link JobDefinition} with every default
 * resolved. What can be wrong with it is found here, before any SQL.
 */
public final class JobReader {

	private final PayloadText payloads;

	private final RunOptions defaults;

	private final TypeDefaults types;

	public JobReader(EnqueueSettings settings, PayloadCodec codec, TypeDefaults types) {
		this.types = types;
		this.defaults = RunOptions.of(settings.maxAttempts(), settings.retryPolicy());
		this.payloads = new PayloadText(codec, settings.maxPayloadBytes());
	}

	/**
	 * Check a batch.
	 * @param <R> the type of a request
	 * @param <J> what a request is read as
	 * @param requests the requests
	 * @param reader reads one
	 * @return what was read, in the order of the requests
	 */
	public static <R, J> List<J> readAll(List<R> requests, Function<R, J> reader, Function<J, JobDefinition> job) {
		if (requests.size() > Bounds.MAX_BATCH) {
			throw new InvalidRequestException("requests", "at most %,d".formatted(Bounds.MAX_BATCH),
					"%,d".formatted(requests.size()));
		}
		List<J> read = new ArrayList<>(requests.size());
		BatchSize size = new BatchSize();
		for (int i = 0; i < requests.size(); i++) {
			try {
				read.add(reader.apply(requests.get(i)));
			}
			catch (InvalidRequestException ex) {
				throw new InvalidRequestException("requests[%d].%s".formatted(i, ex.field()), ex.bound(), ex.found());
			}
			catch (PayloadException ex) {
				throw new PayloadException("requests[%d]: %s".formatted(i, ex.getMessage()), ex);
			}
			size.add(job.apply(read.get(i)).payload());
		}
		return read;
	}

	/**
	 * Check one request.
	 * @param type the job type
	 * @param payload the payload for the handler
	 * @param given the options that were given
	 * @param key the use of the key, {@code null} for none; with one, the payload is left
	 * to be checked when it is brought into its canonical form
	 */
	public JobDefinition read(String type, @Nullable Object payload, GivenOptions given, @Nullable KeyUse key) {
		JobDefinition job = define(type, payload, given, key);
		checkRoundTrip(payload, job, () -> false);
		return job;
	}

	public void checkRoundTrip(@Nullable Object payload, JobDefinition job, BooleanSupplier accepted) {
		this.payloads.checkRoundTrip(payload, job.payload(), accepted);
	}

	/**
	 * Like {@link #read}, but the caller calls {@link #checkRoundTrip} once it has the
	 * key.
	 */
	public JobDefinition define(String type, @Nullable Object payload, GivenOptions given, @Nullable KeyUse key) {
		Bounds.name("type", type);
		String json = (key != null) ? this.payloads.write(payload) : this.payloads.writeStorable(payload);
		String queue = given.get(JobField.QUEUE, String.class);
		return new JobDefinition((queue != null) ? queue : this.types.queue(type, payload), type, json,
				Objects.requireNonNullElse(given.get(JobField.PRIORITY, Integer.class), JobOptions.DEFAULT_PRIORITY),
				given.get(JobField.CONCURRENCY_KEY, String.class), given.get(JobField.RUN_AT, Instant.class),
				tags(given), this.defaults.withGiven(given, key));
	}

	@SuppressWarnings("unchecked")
	private static List<String> tags(GivenOptions given) {
		return Objects.requireNonNullElse((List<String>) given.get(JobField.TAGS, List.class), List.of());
	}

}
