package dev.workhorse.internal.answer;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.MissingResourceException;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.validation.ObjectError;

/**
 * Recognizes validation messages that cannot reveal the validated value, because each of
 * their words appears in the constraint's declaration. Bean Validation is an optional
 * dependency, so this class calls it by reflection.
 */
final class DeclaredMessages {

	private static final List<String> MESSAGE_BUNDLE_NAMES = List.of("ValidationMessages",
			"org.hibernate.validator.ValidationMessages");

	private static final Pattern MESSAGE_KEY = Pattern.compile("\\{([^{}]+)}");

	private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

	private DeclaredMessages() {
	}

	/**
	 * Whether every word of a validation message appears in the constraint's declaration,
	 * so that the message cannot reveal the validated value.
	 */
	static boolean isDeclared(ObjectError error, String message) {
		try {
			Object constraint = invokeGetter(error.unwrap(Object.class), "jakarta.validation.ConstraintViolation",
					"getConstraintDescriptor");
			Map<?, ?> attributes = (Map<?, ?>) invokeGetter(constraint,
					"jakarta.validation.metadata.ConstraintDescriptor", "getAttributes");
			// Resolve twice, because a message in a bundle may refer to another message.
			String template = expandMessageKeys(expandMessageKeys(String.valueOf(attributes.get("message"))));
			Set<String> declared = Stream
				.concat(Stream.of(template), attributes.values().stream().map(ObjectUtils::nullSafeToString))
				.flatMap(DeclaredMessages::words)
				.collect(Collectors.toSet());
			return !template.contains("validatedValue") && words(message).allMatch(declared::contains);
		}
		catch (ReflectiveOperationException | IllegalArgumentException ex) {
			// The error does not come from Bean Validation, so its message could contain
			// anything.
			return false;
		}
	}

	private static Object invokeGetter(Object target, String type, String getter) throws ReflectiveOperationException {
		Method method = ClassUtils.forName(type, target.getClass().getClassLoader()).getMethod(getter);
		return Objects.requireNonNull(method.invoke(target));
	}

	private static String expandMessageKeys(String template) {
		return MESSAGE_KEY.matcher(template)
			.replaceAll((key) -> Matcher.quoteReplacement(MESSAGE_BUNDLE_NAMES.stream()
				.flatMap((bundle) -> findBundleMessage(bundle, key.group(1)))
				.findFirst()
				.orElse(key.group())));
	}

	private static Stream<String> findBundleMessage(String bundle, String key) {
		try {
			return Stream.of(
					ResourceBundle
						.getBundle(bundle, LocaleContextHolder.getLocale(),
								Objects.requireNonNull(ClassUtils.getDefaultClassLoader()))
						.getString(key));
		}
		catch (MissingResourceException ex) {
			return Stream.empty();
		}
	}

	private static Stream<String> words(String text) {
		return WORD.matcher(text).results().map(MatchResult::group);
	}

}
