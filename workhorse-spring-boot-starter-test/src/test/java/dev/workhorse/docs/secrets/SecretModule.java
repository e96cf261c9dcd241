package dev.workhorse.docs.secrets;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.stereotype.Component;

// tag::module[]
@Component
class SecretModule extends SimpleModule {

	SecretModule(SecretCipher cipher) {
		addSerializer(Secret.class, new ValueSerializer<>() {
			@Override
			public void serialize(Secret secret, JsonGenerator json, SerializationContext context) {
				json.writeBinary(cipher.encrypt(secret));
			}
		});
		addDeserializer(Secret.class, new ValueDeserializer<Secret>() {
			@Override
			public Secret deserialize(JsonParser json, DeserializationContext context) {
				return cipher.decrypt(json.getBinaryValue());
			}
		});
	}

}
// end::module[]
