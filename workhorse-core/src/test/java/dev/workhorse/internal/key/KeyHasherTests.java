package dev.workhorse.internal.key;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

import dev.workhorse.EnqueueKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KeyHasher}. The expected hashes were made with other tools: they must
 * never change, since keys in users' databases are found by them.
 */
class KeyHasherTests {

	private static final String HASHES = "../.ci/compatibility/data/key-hashes.csv";

	private static final String EXPECTED = "eb378b9d73ea24cee97b162747baae1df1e5af0713aa11d1f5a3c442c1c66ea3";

	private final KeyHasher hasher = hasher("pepper-é");

	@Test
	void hashIsHmacSha256OverSpaceScopeAndKey() {
		assertThat(hex(this.hasher, new EnqueueKey("billing", "order-7-é"))).isEqualTo(EXPECTED);
	}

	@ParameterizedTest
	@CsvFileSource(files = HASHES)
	void hashesNeverChange(KeySpace space, boolean wraps, String pepper, String expected) {
		byte[] generated = HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f");
		byte[] secret = (pepper != null) ? pepper.getBytes(StandardCharsets.UTF_8) : null;
		HashScheme scheme = (wraps) ? HashScheme.doubleHashForVersion0(generated, secret)
				: HashScheme.singleHash(generated, secret);
		KeyDigest digest = new KeyHasher(scheme).digest(space, List.of("billing", "order-7-é"));
		assertThat(HexFormat.of().formatHex(digest.bytes())).isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource
	void everySpaceHasFixedHashes(KeySpace space) {
		assertThat(Path.of(HASHES)).content(StandardCharsets.UTF_8).contains("\n" + space + ",");
	}

	@Test
	void hashDiffersBySecretScopeAndKey() {
		EnqueueKey key = new EnqueueKey("a", "b");
		assertThat(hex(this.hasher, key)).isNotEqualTo(hex(hasher("another"), key))
			.isNotEqualTo(hex(this.hasher, new EnqueueKey("b", "a")))
			.isNotEqualTo(hex(this.hasher, new EnqueueKey("a", "B")));
	}

	@Test
	void partsCannotRunIntoEachOther() {
		assertThat(hex(this.hasher, new EnqueueKey("ab", "c")))
			.isNotEqualTo(hex(this.hasher, new EnqueueKey("a", "bc")));
		assertThat(hex(this.hasher, new EnqueueKey("a/b", "c")))
			.isNotEqualTo(hex(this.hasher, new EnqueueKey("a", "b/c")));
	}

	@Test
	void spacesHaveNamesThatDifferAndCarryNoNul() {
		assertThat(KeySpace.values()).extracting(KeySpace::label)
			.doesNotHaveDuplicates()
			.allSatisfy((label) -> assertThat(label).matches("[a-z-]+"));
	}

	@Test
	void shownDigestIsTheFirstTwelveHexCharacters() {
		KeyDigest digest = this.hasher.digest(KeySpace.ENQUEUE, new EnqueueKey("billing", "order-7-é"));
		assertThat(digest.text()).isEqualTo(EXPECTED.substring(0, 12)).isEqualTo(KeyDigest.text(digest.bytes()));
		assertThat(digest).hasToString(digest.text());
	}

	@Test
	void digestGivesAwayCopiesOnly() {
		KeyDigest digest = this.hasher.digest(KeySpace.ENQUEUE, EnqueueKey.of("a"));
		byte[] bytes = digest.bytes();
		bytes[0]++;
		assertThat(digest.bytes()).hasSize(32).isNotEqualTo(bytes);
	}

	private static KeyHasher hasher(String secret) {
		return new KeyHasher(() -> secret.getBytes(StandardCharsets.UTF_8));
	}

	private static String hex(KeyHasher hasher, EnqueueKey key) {
		return HexFormat.of().formatHex(hasher.digest(KeySpace.ENQUEUE, key).bytes());
	}

}
