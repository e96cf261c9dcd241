package dev.workhorse.autoconfigure.internal.properties;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.logging.LogLevel;

/**
 * The names and types of all properties of Workhorse and its endpoint.
 */
final class KnownProperties {

	static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("workhorse");

	static final ConfigurationPropertyName QUEUES = ROOT.append("worker.queues");

	static final ConfigurationPropertyName ENDPOINT = ConfigurationPropertyName.of("management.endpoint.workhorse");

	private final Map<ConfigurationPropertyName, Class<?>> typesByPropertyName = new LinkedHashMap<>();

	/**
	 * Create the list.
	 * @param configured the properties that are set, which supply the queue names
	 */
	KnownProperties(List<ConfigurationPropertyName> configured) {
		add(ROOT, WorkhorseProperties.class);
		add(ROOT.append("advice.hide-waits-from"), List.class);
		add(ROOT.append("attempt-log.level"), LogLevel.class);
		add(ROOT.append("enabled"), Boolean.class);
		add(ROOT.append("go-live.accept"), List.class);
		add(ROOT.append("metrics.interval"), Duration.class);
		add(ROOT.append("metrics.per-store"), Boolean.class);
		add(ROOT.append("web.problem-details"), Boolean.class);
		add(ENDPOINT.append("anonymous-access"), String.class);
		add(ENDPOINT.append("startable-types"), List.class);
		add(ENDPOINT.append("roles"), List.class);
		add(ENDPOINT.append("show-values"), String.class);
		// Spring Boot defines these properties for every actuator endpoint.
		List.of("access", "enabled", "cache.time-to-live").forEach((name) -> add(ENDPOINT.append(name), Object.class));
		add(QUEUES.append("default"), WorkhorseProperties.Queue.class);
		configured.stream()
			.filter(QUEUES::isAncestorOf)
			.forEach((name) -> add(name.chop(QUEUES.getNumberOfElements() + 1), WorkhorseProperties.Queue.class));
	}

	private void add(ConfigurationPropertyName name, Class<?> type) {
		if (!type.isRecord()) {
			this.typesByPropertyName.put(name, type);
			return;
		}
		for (RecordComponent component : type.getRecordComponents()) {
			add(name.append(DataObjectPropertyName.toDashedForm(component.getName())), component.getType());
		}
	}

	Set<ConfigurationPropertyName> names() {
		return this.typesByPropertyName.keySet();
	}

	/**
	 * The prefixes of the configured queues and of the default queue.
	 */
	List<ConfigurationPropertyName> queuePrefixes() {
		return names().stream()
			.filter(QUEUES::isAncestorOf)
			.map(ConfigurationPropertyName::getParent)
			.distinct()
			.toList();
	}

	static boolean isWorkhorseProperty(ConfigurationPropertyName name) {
		return ROOT.isAncestorOf(name) || ENDPOINT.isAncestorOf(name);
	}

	List<ConfigurationPropertyName> durationPropertyNames() {
		return names().stream().filter((name) -> this.typesByPropertyName.get(name) == Duration.class).toList();
	}

	boolean contains(ConfigurationPropertyName name) {
		return this.typesByPropertyName.containsKey(name)
				|| (name.isLastElementIndexed() && this.typesByPropertyName.get(name.getParent()) == List.class);
	}

	/**
	 * Suggest the known property that the user most likely meant by an unknown name.
	 */
	String suggestKnownProperty(ConfigurationPropertyName name) {
		int first = QUEUES.getNumberOfElements();
		// Spring Boot splits a queue name at dots unless the name is in brackets, so
		// suggest the form with brackets.
		for (int end = first + 1; QUEUES.isAncestorOf(name) && end < name.getNumberOfElements(); end++) {
			String setting = name.subName(end).toString().replace('.', '-');
			if (contains(ConfigurationPropertyName.adapt(QUEUES + ".default." + setting, '.'))) {
				String queue = IntStream.range(first, end)
					.mapToObj((i) -> name.getElement(i, Form.ORIGINAL))
					.collect(Collectors.joining("."));
				return "%s[%s].%s".formatted(QUEUES, queue, setting);
			}
		}
		// Prefer a known property with the same last segment: a setting under the wrong
		// prefix is more likely than a misspelling of another setting.
		List<ConfigurationPropertyName> sameSetting = names().stream()
			.filter((known) -> known.getLastElement(Form.UNIFORM).equals(name.getLastElement(Form.UNIFORM)))
			.filter((known) -> name.getParent().isAncestorOf(known))
			.toList();
		if (sameSetting.size() == 1 || (!sameSetting.isEmpty() && QUEUES.isAncestorOf(sameSetting.get(0)))) {
			return sameSetting.get(0).toString();
		}
		return names().stream()
			.map(Object::toString)
			.min(Comparator.comparingInt((known) -> editDistance(known, name.toString())))
			.orElseThrow();
	}

	private static int editDistance(String left, String right) {
		int[] previous = IntStream.rangeClosed(0, right.length()).toArray();
		for (int i = 0; i < left.length(); i++) {
			int[] current = new int[previous.length];
			current[0] = i + 1;
			for (int j = 0; j < right.length(); j++) {
				int replace = previous[j] + ((left.charAt(i) != right.charAt(j)) ? 1 : 0);
				current[j + 1] = Math.min(replace, Math.min(current[j], previous[j + 1]) + 1);
			}
			previous = current;
		}
		return previous[right.length()];
	}

}
