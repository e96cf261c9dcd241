package dev.workhorse.docs.secrets;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;

import com.google.crypto.tink.Configuration;
import com.google.crypto.tink.DeterministicAead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.daead.DeterministicAeadConfig2026;
import dev.workhorse.handler.RetryLaterException;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

// tag::cipher[]
@Component
class SecretCipher {

	private static final byte[] PURPOSE = "job-field".getBytes(StandardCharsets.UTF_8);

	private final DeterministicAead aead;

	SecretCipher(@Value("${app.keyset}") String keyset) throws GeneralSecurityException {
		Configuration config = DeterministicAeadConfig2026.get(); // Tink's type
		byte[] bytes = Base64.getDecoder().decode(keyset);
		this.aead = TinkProtoKeysetFormat.parseKeyset(bytes, InsecureSecretKeyAccess.get(), config)
			.getPrimitive(config, DeterministicAead.class);
	}

	byte[] encrypt(Secret secret) {
		try {
			return this.aead.encryptDeterministically(secret.value().getBytes(StandardCharsets.UTF_8), PURPOSE);
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException("Cannot encrypt a secret", ex);
		}
	}

	Secret decrypt(byte[] stored) {
		try {
			return new Secret(new String(this.aead.decryptDeterministically(stored, PURPOSE), StandardCharsets.UTF_8));
		}
		catch (GeneralSecurityException ex) {
			// another node may have the key
			throw RetryLaterException.withoutAttempt("No key in app.keyset fits", Duration.ofMinutes(1));
		}
	}

}
// end::cipher[]
