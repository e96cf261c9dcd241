package dev.workhorse.internal.storeddata;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.payload.internal.CodecLog;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Corrects the enums and locales read from stored JSON, which Jackson 2 and Jackson 3
 * write differently. Each rule takes the stored text and the value that the mapper read
 * from it, and returns the corrected value.
 */
public final class EnumAndLocaleCorrector {

	private static final Pattern LANGUAGE_TAG_WITH_SCRIPT = Pattern.compile("[a-z]{2,3}-[A-Z][a-z]{3}(-.*)?");

	private static final Pattern EXTENDED_LOCALE = Pattern.compile("(?<language>[a-z]*)_(?<region>[A-Z0-9]*)"
			+ "_(?:(?<variant>\\w+)_)?#(?<script>[A-Z][a-z]{3})?[_-]?(?<rest>.*)");

	private final CodecLog log = new CodecLog();

	/**
	 * Return a rule that corrects an enum value if the mapper read an unknown text as
	 * {@code null}, as the default constant or as an ordinal.
	 */
	public Rule ruleForEnum(Class<?> type, @Nullable Object fallback) {
		return (text, read) -> (read == null || read.equals(fallback) || wasReadAsOrdinal(text, read))
				? findEnumConstant(type, text, read) : read;
	}

	@SuppressWarnings("EnumOrdinal")
	private static boolean wasReadAsOrdinal(String text, Object read) {
		return !text.isEmpty() && Character.isDigit(text.charAt(0)) && read instanceof Enum<?> constant
				&& text.equals(Integer.toString(constant.ordinal()));
	}

	/**
	 * Return the only constant whose name or {@code toString()} equals the text. If there
	 * is not exactly one, return the value that was read.
	 */
	public @Nullable Object findEnumConstant(Class<?> type, String text, @Nullable Object read) {
		List<?> matches = Arrays.stream(type.getEnumConstants())
			.filter((constant) -> text.equals(((Enum<?>) constant).name()) || text.equals(constant.toString()))
			.toList();
		return (matches.size() == 1) ? logAndReturnCorrection(read, matches.get(0)) : read;
	}

	/**
	 * Parse a language tag such as {@code zh-Hant-TW}, whose second part Jackson 2 reads
	 * as a country.
	 */
	@Nullable Object parseLocaleWrittenByJackson3(String text, @Nullable Object read) {
		if (!text.contains("-")) {
			return read;
		}
		Locale locale = Locale.forLanguageTag(text);
		return (locale.toLanguageTag().equals(text) || LANGUAGE_TAG_WITH_SCRIPT.matcher(text).matches())
				? logAndReturnCorrection(read, locale) : read;
	}

	/**
	 * Parse a locale such as {@code zh_TW_#Hant}, whose writing system ({@code Hant})
	 * Jackson 3 mistakes for the locale's variant.
	 */
	public @Nullable Object parseLocaleWrittenByJackson2(String text, @Nullable Object read) {
		Matcher parts = EXTENDED_LOCALE.matcher(text);
		if (!parts.matches()) {
			return read;
		}
		String language = (!parts.group("language").isEmpty()) ? parts.group("language") : "und";
		Locale locale = Locale.forLanguageTag(Stream
			.of(language, parts.group("script"), parts.group("region"), parts.group("variant"), parts.group("rest"))
			.filter(StringUtils::hasLength)
			.collect(Collectors.joining("-"))
			.replace('_', '-'));
		return (locale.toString().equals(text)) ? logAndReturnCorrection(read, locale) : read;
	}

	Object logAndReturnCorrection(@Nullable Object read, Object meant) {
		if (!meant.equals(read)) {
			this.log.logOnce("Read a stored {} in the form that the other Jackson version writes",
					meant.getClass().getName());
		}
		return meant;
	}

	/**
	 * Corrects a value that a mapper has read from stored text.
	 */
	@FunctionalInterface
	public interface Rule {

		@Nullable Object apply(String text, @Nullable Object read);

	}

}
