package dev.workhorse.internal.key;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

/**
 * How a schema hashes the text of a key. Stored keys are found by these hashes, so they
 * must never change.
 */
@FunctionalInterface
interface HashScheme {

	byte[] hash(byte[] text);

	/**
	 * HMAC-SHA-256 with a secret.
	 */
	static HashScheme hmac(byte[] secret) {
		Mac prepared = mac(secret);
		return (text) -> {
			try {
				return ((Mac) prepared.clone()).doFinal(text);
			}
			catch (CloneNotSupportedException ex) {
				return mac(secret).doFinal(text);
			}
		};
	}

	private static Mac mac(byte[] secret) {
		try {
			Mac mac = Mac.getInstance("HmacSHA256");
			mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
			return mac;
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("HMAC-SHA-256 is not available", ex);
		}
	}

	/**
	 * The scheme of a schema that began as version 1 or later.
	 */
	static HashScheme direct(byte[] generated, byte @Nullable [] pepper) {
		return hmac((pepper != null) ? pepper : generated);
	}

	/**
	 * The scheme of a schema that began as version 0. Its upgrade had only the hashes of
	 * the keys, and hashed those again with the generated secret.
	 */
	static HashScheme wrapped(byte[] generated, byte @Nullable [] pepper) {
		HashScheme inner = (pepper != null) ? hmac(pepper) : HashScheme::sha256;
		HashScheme outer = hmac(generated);
		return (text) -> outer.hash(inner.hash(text));
	}

	private static byte[] sha256(byte[] text) {
		try {
			return MessageDigest.getInstance("SHA-256").digest(text);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("SHA-256 is not available", ex);
		}
	}

}
