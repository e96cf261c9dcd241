package dev.workhorse;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the key is already in use for a different request. Nothing was written and
 * no SQL failed, so the caller's transaction stays usable: if you catch this exception,
 * your other writes can still commit.
 */
public class EnqueueIdempotencyConflictException extends WorkhorseException {

	/**
	 * Maximum number of JSON pointers reported for the places where two payloads differ.
	 */
	public static final int MAX_POINTERS = 20;

	/** How the two requests differ. */
	private final Conflict conflict;

	/** The position of the request in its batch, or {@code null} for a single request. */
	private final @Nullable Integer index;

	/** The likely cause of the conflict and how to fix it, if known. */
	private final @Nullable String advice;

	/**
	 * Create the exception.
	 * @param conflict the differences between the requests
	 * @param index the index of the request in its batch, {@code null} outside a batch
	 */
	public EnqueueIdempotencyConflictException(Conflict conflict, @Nullable Integer index) {
		this(conflict, index, null);
	}

	/**
	 * Create the exception with advice for its message.
	 * @param conflict the differences between the requests
	 * @param index the index of the request in its batch, {@code null} outside a batch
	 * @param advice the likely cause and how to fix it, {@code null} if none is known
	 */
	public EnqueueIdempotencyConflictException(Conflict conflict, @Nullable Integer index, @Nullable String advice) {
		super(((index != null) ? "Request " + index + " of the batch: " : "") + PrintableText.of(message(conflict))
				+ ((advice != null) ? ". " + advice : ""));
		this.advice = advice;
		this.conflict = conflict;
		this.index = index;
	}

	private static String message(Conflict conflict) {
		return ("Key %s/%s (digest %s) is held by job %s for a different request: %s differ%s; "
				+ "send the original request again to get its job, or use another key")
			.formatted(conflict.scope(), conflict.keyPreview(), conflict.keyDigest(), conflict.existingJobId(),
					conflict.fields(),
					(conflict.payloadPointers().isEmpty()) ? "" : ", in the payload at " + conflict.payloadPointers());
	}

	/**
	 * Return the position in its batch of the request that caused the conflict.
	 * @return the index from 0, or {@code null} outside a batch
	 */
	public @Nullable Integer index() {
		return this.index;
	}

	/**
	 * Return the likely cause of the conflict and how to fix it, as included in the
	 * exception's message. Use the text only for logging, because its wording may change.
	 * @return the advice, or {@code null} if the requests seem to differ on purpose
	 */
	public @Nullable String advice() {
		return this.advice;
	}

	/**
	 * The scope of the key.
	 * @return the scope
	 */
	public String scope() {
		return this.conflict.scope();
	}

	/**
	 * A shortened form of the key that is safe to display, see
	 * {@link EnqueueKey#preview()}.
	 * @return the preview
	 */
	public String keyPreview() {
		return this.conflict.keyPreview();
	}

	/**
	 * The digest by which operators find the key.
	 * @return the first 12 hex characters of the stored hash
	 */
	public String keyDigest() {
		return this.conflict.keyDigest();
	}

	/**
	 * The length of the key.
	 * @return the length in characters
	 */
	public int keyLength() {
		return this.conflict.keyLength();
	}

	/**
	 * The job that holds the key, or the event if an emit was refused.
	 * @return the id of the existing job or event
	 */
	public UUID existingJobId() {
		return this.conflict.existingJobId();
	}

	/**
	 * The fields in which the requests differ.
	 * @return the field names, each once, sorted
	 */
	public List<String> fields() {
		return this.conflict.fields();
	}

	/**
	 * The payload locations that differ, without their values.
	 * @return at most {@value #MAX_POINTERS} JSON pointers, empty if the payloads are
	 * equal; the empty pointer stands for the whole payload
	 */
	public List<String> payloadPointers() {
		return this.conflict.payloadPointers();
	}

	/**
	 * The differences between two requests with one key.
	 *
	 * @param scope the scope of the key
	 * @param keyPreview a shortened form of the key that is safe to display
	 * @param keyDigest the first 12 hex characters of the stored hash
	 * @param keyLength the length of the key in characters
	 * @param existingJobId the job that holds the key
	 * @param fields the field names, each once, sorted
	 * @param payloadPointers at most {@value #MAX_POINTERS} JSON pointers
	 */
	public record Conflict(String scope, String keyPreview, String keyDigest, int keyLength, UUID existingJobId,
			List<String> fields, List<String> payloadPointers) {

		/**
		 * Create a description of the differences.
		 * @param scope the scope of the key
		 * @param keyPreview a shortened form of the key that is safe to display
		 * @param keyDigest the first 12 hex characters of the stored hash
		 * @param keyLength the length of the key in characters
		 * @param existingJobId the job that holds the key
		 * @param fields the field names
		 * @param payloadPointers the JSON pointers
		 */
		public Conflict {
			fields = List.copyOf(fields);
			payloadPointers = List.copyOf(payloadPointers);
		}

	}

}
