package dev.workhorse.autoconfigure.internal.handler;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotationUtils;

/**
 * The placeholders and expressions that a refused value of an annotation has come from.
 * An error names them, because the annotation itself may be right.
 */
final class AttributeSource {

	private static final Pattern PROPERTY_NAME = Pattern.compile("(?<!\\\\)\\$\\{([^${}:]+)[:}]");

	private static final Pattern ONE_PLACEHOLDER = Pattern.compile("\\$\\{[^{}]+}");

	/** The attributes behind a field of the core's errors, where their names differ. */
	private static final Map<String, List<String>> ATTRIBUTES_BY_FIELD = Map.of("type", List.of("value", "id"), "queue",
			List.of("queue", "eventQueue"), "until", List.of("from", "until"));

	private final List<String> written;

	private final List<String> resolvable;

	/**
	 * Create the source of a value.
	 * @param written the texts as they stand in the annotation
	 */
	AttributeSource(List<String> written) {
		this.written = written.stream().filter((text) -> !text.isEmpty()).distinct().toList();
		this.resolvable = this.written.stream().filter((text) -> text.contains("${") || text.contains("#{")).toList();
	}

	/**
	 * Return the source of the value that an error is about.
	 */
	static AttributeSource of(InvalidRequestException ex, @Nullable Annotation... annotations) {
		// A field may go on after its name, as retryPolicy.delay does.
		String field = ex.field().split("[. ]", 2)[0];
		return of(ATTRIBUTES_BY_FIELD.getOrDefault(field, List.of(field)), annotations);
	}

	static AttributeSource of(List<String> attributes, @Nullable Annotation... annotations) {
		return new AttributeSource(Stream.of(annotations)
			.flatMap((annotation) -> attributes.stream().flatMap((attribute) -> texts(annotation, attribute)))
			.toList());
	}

	private static Stream<String> texts(@Nullable Annotation annotation, String attribute) {
		Object value = AnnotationUtils.getValue(annotation, attribute);
		if (value instanceof String[] texts) {
			return Stream.of(texts);
		}
		return (value instanceof String text) ? Stream.of(text) : Stream.empty();
	}

	StartupException explain(JobHandlerMethod handler, InvalidRequestException ex) {
		String description = "%s: '%s' must be %s but was %s".formatted(handler, ex.field(), ex.bound(), ex.found());
		boolean onlyProperty = this.written.size() == 1 && ONE_PLACEHOLDER.matcher(this.written.get(0)).matches();
		String action = (onlyProperty && !properties().isEmpty()) ? setProperties()
				: orSetProperties("correct the annotation");
		return new StartupException(withSource(description), action, ex);
	}

	/**
	 * Explain an error that the annotation or a property can correct.
	 * @param action what to do about the annotation
	 */
	StartupException explain(String description, String action) {
		return new StartupException(withSource(description), orSetProperties(action), null);
	}

	private String withSource(String description) {
		return (this.resolvable.stream().allMatch(description::contains)) ? description
				: "%s (from \"%s\")".formatted(description, String.join("\", \"", this.resolvable));
	}

	private String orSetProperties(String action) {
		return (properties().isEmpty()) ? action : setProperties() + ", or " + action;
	}

	private String setProperties() {
		return properties().stream().collect(Collectors.joining("' or '", "set the property '", "' to a valid value"));
	}

	private List<String> properties() {
		return this.resolvable.stream()
			.flatMap((text) -> PROPERTY_NAME.matcher(text).results())
			.map((match) -> match.group(1))
			.distinct()
			.toList();
	}

}
