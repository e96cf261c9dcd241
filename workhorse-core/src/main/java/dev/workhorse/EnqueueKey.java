package dev.workhorse;

import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * A scoped key that identifies repeats of a request. It is validated on creation. The raw
 * key is only used for hashing; {@link #toString()} shows a preview.
 *
 * @param scope the namespace of the key, 1 to 256 UTF-8 bytes
 * @param value the key, 1 to 512 UTF-8 bytes, compared byte for byte
 * @param owner the user or tenant that the key belongs to, so that equal keys of
 * different owners do not collide; 1 to 512 UTF-8 bytes, or {@code null} for none; hashed
 * with the key and never shown
 */
public record EnqueueKey(String scope, String value, @Nullable String owner) {

	/** The scope used when none is given. */
	public static final String DEFAULT_SCOPE = "default";

	private static final int MIN_LENGTH_FOR_PREVIEW = 12;

	private static final int MAX_PREVIEW_CHARACTERS = 6;

	/**
	 * Create a key.
	 * @param scope the namespace of the key
	 * @param value the key
	 * @param owner the user or tenant that the key belongs to, so that equal keys of
	 * different owners do not collide; {@code null} for none
	 * @throws InvalidRequestException if a part is empty or too long
	 */
	public EnqueueKey {
		Bounds.name("scope", scope);
		Bounds.key(value);
		if (owner != null) {
			Bounds.key("owner", owner);
		}
	}

	/**
	 * Create a key that belongs to no particular user or tenant.
	 * @param scope the namespace of the key
	 * @param value the key
	 */
	public EnqueueKey(String scope, String value) {
		this(scope, value, null);
	}

	/**
	 * Create a key in the default scope.
	 * @param value the key
	 * @return the key
	 */
	public static EnqueueKey of(@Nullable String value) {
		return new EnqueueKey(DEFAULT_SCOPE, Bounds.key(value));
	}

	/**
	 * Return a shortened form of the key that is safe to display. A short key is shown as
	 * bullets. A longer key is shown by its first and last characters: at most six, and
	 * never more than a quarter of the key. Control characters are escaped.
	 * @return the preview
	 */
	public String preview() {
		int length = length();
		if (length < MIN_LENGTH_FOR_PREVIEW) {
			return "•".repeat(length);
		}
		int shown = Math.min(MAX_PREVIEW_CHARACTERS, length / 4);
		int last = shown / 3;
		return PrintableText.of(this.value.substring(0, this.value.offsetByCodePoints(0, shown - last)) + "…"
				+ this.value.substring(this.value.offsetByCodePoints(this.value.length(), -last)));
	}

	/**
	 * The length of the key.
	 * @return the length in characters (Unicode code points)
	 */
	public int length() {
		return this.value.codePointCount(0, this.value.length());
	}

	@Override
	public String toString() {
		return PrintableText.of(this.scope) + "/" + preview();
	}

}
