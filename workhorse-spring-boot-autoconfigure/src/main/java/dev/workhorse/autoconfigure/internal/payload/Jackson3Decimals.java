package dev.workhorse.autoconfigure.internal.payload;

import java.math.BigDecimal;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.PrintableText;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.NumberDeserializers.NumberDeserializer;

/**
 * Warns when a decimal loses digits because it is read as {@code Object} or
 * {@code Number}. The value stays a {@code Double}, since handlers cast it to one.
 */
final class Jackson3Decimals extends ValueDeserializerModifier {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	/** A double holds any decimal of this many digits. */
	private static final int SAFE_DIGITS = 15;

	/** The keys of a map can be any number of names. */
	private static final int MAX_WARNINGS = 20;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
			ValueDeserializer<?> deserializer) {
		return (deserializer.getClass() == NumberDeserializer.class) ? new CheckedNumbers() : deserializer;
	}

	private void check(@Nullable String property, String stored, double read) {
		String place = (property != null) ? "'" + PrintableText.of(property) + "'" : "a list or single value";
		boolean exact = Double.isFinite(read) && BigDecimal.valueOf(read).compareTo(new BigDecimal(stored)) == 0;
		if (!exact && this.reported.size() < MAX_WARNINGS && this.reported.add(place)) {
			logger.warn("The decimal in {} loses digits, because Object and Number are read as Double. "
					+ "Declare it as BigDecimal, or enable USE_BIG_DECIMAL_FOR_FLOATS on the mapper", place);
		}
	}

	/**
	 * Jackson also uses this deserializer for the numbers in untyped JSON.
	 */
	private final class CheckedNumbers extends NumberDeserializer {

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			Object number = super.deserialize(parser, context);
			if (number instanceof Double read && parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
					&& parser.getStringLength() > SAFE_DIGITS) {
				check(parser.currentName(), parser.getString(), read);
			}
			return number;
		}

	}

}
