package dev.workhorse.internal.key;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

/**
 * The function that hashes keys in a schema. Stored keys are looked up by these hashes,
 * so a scheme must never change.
 */
@FunctionalInterface
interface HashScheme {

	byte[] hash(byte[] text);

	/**
	 * Return a scheme that computes HMAC-SHA-256 with the given secret.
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
	 * Return the scheme for a schema that was created as version 1 or later. It uses the
	 * secret that the application configures (the pepper) if there is one, and otherwise
	 * the secret that the schema generated.
	 */
	static HashScheme singleHash(byte[] generated, byte @Nullable [] pepper) {
		return hmac((pepper != null) ? pepper : generated);
	}

	/**
	 * Return the scheme for a schema that was created as version 0. The upgrade from that
	 * version had only the hashes of the keys, so it hashed those again with the
	 * generated secret.
	 */
	static HashScheme doubleHashForVersion0(byte[] generated, byte @Nullable [] pepper) {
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
