package dev.workhorse.internal.job;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;

/**
 * Hashes a collection of strings regardless of their order, so that a long list can be
 * compared without being stored. Digests are stored, so the algorithm must not change.
 */
public final class SetDigest {

	private final MessageDigest sha256 = sha256();

	private final List<byte[]> elementHashes = new ArrayList<>();

	static String of(Collection<?> elements) {
		SetDigest digest = new SetDigest();
		elements.forEach((element) -> digest.add(element.toString()));
		return digest.finish();
	}

	public void add(String element) {
		this.elementHashes.add(this.sha256.digest(element.getBytes(StandardCharsets.UTF_8)));
	}

	public String finish() {
		this.elementHashes.sort(Arrays::compareUnsigned);
		this.elementHashes.forEach(this.sha256::update);
		return HexFormat.of().formatHex(this.sha256.digest());
	}

	private static MessageDigest sha256() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("SHA-256 is not available", ex);
		}
	}

}
