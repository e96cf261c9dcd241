package dev.workhorse.autoconfigure.metrics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reads the meter values that promtool's cases assume for each incident.
 */
final class AlertCases {

	private static final Path FILE = Path.of("../.ci/alerts/incidents.yml");

	private AlertCases() {
	}

	/**
	 * Return the last value of each series of a case, unless it is zero.
	 */
	static Map<String, Double> lastValues(String name) {
		Map<String, Double> values = new TreeMap<>();
		for (JsonNode test : read().get("tests")) {
			if (test.get("name").asString().equals(name)) {
				test.get("input_series")
					.forEach((series) -> values.put(series.get("series").asString(),
							Double.valueOf(series.get("values").asString().replaceAll(".* |x\\d+$", ""))));
			}
		}
		assertThat(values).as("the case '%s'", name).isNotEmpty();
		values.values().removeIf((value) -> value == 0);
		return values;
	}

	static boolean wakesSomebody(String name) {
		return read().get("tests")
			.valueStream()
			.filter((test) -> test.get("name").asString().equals(name))
			.anyMatch((test) -> test.get("promql_expr_test").toString().contains("critical"));
	}

	private static JsonNode read() {
		try {
			return JsonMapper.shared().valueToTree(new Yaml().load(Files.readString(FILE)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
