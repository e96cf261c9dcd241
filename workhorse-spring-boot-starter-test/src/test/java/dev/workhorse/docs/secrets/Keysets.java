package dev.workhorse.docs.secrets;

import java.security.GeneralSecurityException;
import java.util.Base64;

import com.google.crypto.tink.Configuration;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.daead.DeterministicAeadConfig2026;
import com.google.crypto.tink.daead.PredefinedDeterministicAeadParameters;

/**
 * The values of {@code app.keyset} before, during and after a rotation.
 */
record Keysets(String original, String withNewKey, String withNewPrimary) {

	static Keysets generate() throws GeneralSecurityException {
		// tag::generate[]
		Configuration config = DeterministicAeadConfig2026.get(); // Tink's type
		KeysetHandle keys = KeysetHandle.generateNew(PredefinedDeterministicAeadParameters.AES256_SIV, config);
		byte[] bytes = TinkProtoKeysetFormat.serializeKeyset(keys, InsecureSecretKeyAccess.get(), config);
		String keyset = Base64.getEncoder().encodeToString(bytes);
		// end::generate[]
		// tag::rotate[]
		KeysetHandle added = KeysetHandle.newBuilder(keys)
			.setConfiguration(config)
			.addEntry(KeysetHandle.generateEntryFromParameters(PredefinedDeterministicAeadParameters.AES256_SIV)
				.withRandomId())
			.build();
		KeysetHandle.Builder builder = KeysetHandle.newBuilder(added);
		builder.getAt(added.size() - 1).makePrimary();
		KeysetHandle rotated = builder.build();
		// end::rotate[]
		return new Keysets(keyset, encode(added), encode(rotated));
	}

	private static String encode(KeysetHandle keys) throws GeneralSecurityException {
		return Base64.getEncoder()
			.encodeToString(TinkProtoKeysetFormat.serializeKeyset(keys, InsecureSecretKeyAccess.get(),
					DeterministicAeadConfig2026.get()));
	}

}
