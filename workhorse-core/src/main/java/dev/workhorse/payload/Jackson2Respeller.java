package dev.workhorse.payload;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import dev.workhorse.PrintableText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a property that is absent from an object the value of an unknown one whose name
 * differs only in case and separators. Warns of an object that gives its class nothing.
 * That is no error, since all properties of a class may be optional.
 */
final class Jackson2Respeller extends BeanDeserializerModifier {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	private static final int MAX_LISTED = 10;

	private final Set<Class<?>> renamed = ConcurrentHashMap.newKeySet();

	private final Set<Class<?>> empty = ConcurrentHashMap.newKeySet();

	private final Runnable onRename;

	Jackson2Respeller(Runnable onRename) {
		this.onRename = onRename;
	}

	static String fold(String name) {
		return name.replace("_", "").replace("-", "").replace(".", "").toLowerCase(Locale.ROOT);
	}

	@Override
	public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
			JsonDeserializer<?> deserializer) {
		if (!(deserializer instanceof BeanDeserializerBase plain) || !Jackson2Members.readsObjects(plain)
				|| Jackson2Members.isOpen(bean)) {
			return deserializer;
		}
		Set<String> known = new HashSet<>();
		bean.findProperties().forEach((property) -> known.add(property.getName()));
		known.addAll(bean.getIgnoredPropertyNames());
		JsonIgnoreProperties.Value ignored = config.getDefaultPropertyIgnorals(bean.getBeanClass(),
				bean.getClassInfo());
		if (ignored != null) {
			known.addAll(ignored.getIgnored());
		}
		Map<String, List<String>> expected = new HashMap<>();
		plain.properties().forEachRemaining((property) -> {
			known.add(property.getName());
			property.findAliases(config).forEach((alias) -> known.add(alias.getSimpleName()));
			expected.computeIfAbsent(fold(property.getName()), (key) -> new ArrayList<>()).add(property.getName());
		});
		return (!expected.isEmpty()) ? new Reader(deserializer, known, expected) : deserializer;
	}

	private final class Reader extends DelegatingDeserializer {

		/** The names that the class reads or deliberately ignores. */
		private final Set<String> known;

		/** The names that it reads, by their folded form. */
		private final Map<String, List<String>> expected;

		Reader(JsonDeserializer<?> plain, Set<String> known, Map<String, List<String>> expected) {
			super(plain);
			this.known = known;
			this.expected = expected;
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
			return new Reader(plain, this.known, this.expected);
		}

		// An unwrapped object is also given the properties of its owner.
		@Override
		@SuppressWarnings("unchecked")
		public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
			return (JsonDeserializer<Object>) getDelegatee().unwrappingDeserializer(names);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			// after a type id, the parser is already within the object
			boolean within = parser.hasToken(JsonToken.FIELD_NAME);
			if (!within && !parser.hasToken(JsonToken.START_OBJECT)) {
				return super.deserialize(parser, context);
			}
			Map<String, TokenBuffer> members = new LinkedHashMap<>();
			String name = (within) ? parser.currentName() : parser.nextFieldName();
			while (name != null) {
				parser.nextToken();
				members.put(name, context.bufferAsCopyOfValue(parser));
				name = parser.nextFieldName();
			}
			respell(members);
			try (TokenBuffer object = context.bufferForInputBuffering(parser)) {
				object.writeStartObject();
				for (Map.Entry<String, TokenBuffer> member : members.entrySet()) {
					object.writeFieldName(member.getKey());
					object.append(member.getValue());
				}
				object.writeEndObject();
				return super.deserialize(object.asParserOnFirstToken(), context);
			}
		}

		private void respell(Map<String, TokenBuffer> members) {
			List<String> unknown = members.keySet().stream().filter((name) -> !this.known.contains(name)).toList();
			for (String name : unknown) {
				List<String> candidates = this.expected.getOrDefault(fold(name), List.of());
				if (candidates.size() == 1 && !members.containsKey(candidates.get(0))) {
					members.put(candidates.get(0), Objects.requireNonNull(members.remove(name)));
					reportRename(name, candidates.get(0));
				}
			}
			if (!members.isEmpty() && members.keySet().stream().noneMatch(this.known::contains)
					&& Jackson2Respeller.this.empty.add(handledType())) {
				logger.warn(
						"{} takes none of the stored properties {}, so all of its own are empty. Add @JsonAlias with "
								+ "the stored names, or list them in @JsonIgnoreProperties if you do not need them",
						handledType().getName(),
						PrintableText.of(unknown.stream().limit(MAX_LISTED).toList().toString()));
			}
		}

		private void reportRename(String stored, String name) {
			Jackson2Respeller.this.onRename.run();
			if (Jackson2Respeller.this.renamed.add(handledType())) {
				logger.info("Renamed the stored property '{}', because {} expects '{}'", PrintableText.of(stored),
						handledType().getName(), name);
			}
		}

	}

}
