package dev.workhorse.internal.key;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

/**
 * Hashes a tag, a key or a search text, so that an erasure of personal data can recognize
 * the value later without storing it. The result equals that of the SQL function
 * {@code origin_mark}.
 */
public final class TagHashes {

	private TagHashes() {
	}

	public static long of(UUID salt, String kind, String value) {
		try {
			byte[] text = (salt + " " + kind + " " + value).getBytes(StandardCharsets.UTF_8);
			return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text)).getLong();
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
