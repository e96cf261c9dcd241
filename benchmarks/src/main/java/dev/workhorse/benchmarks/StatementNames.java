package dev.workhorse.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * Names a statement after the SQL file of the core that it resembles most. The server
 * replaces constants and parameters, so the texts are never equal.
 */
final class StatementNames {

	private static final Pattern INCLUDE = Pattern.compile("\\\\ir (\\S+\\.sql)");

	private static final double MIN_LIKENESS = 0.5;

	private final Map<String, Set<String>> files = new HashMap<>();

	StatementNames() {
		try {
			for (Resource file : new PathMatchingResourcePatternResolver()
				.getResources("classpath*:dev/workhorse/internal/**/*.sql")) {
				this.files.put(Objects.requireNonNull(file.getFilename()), wordPairs(read(file)));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the name of the file, or else the text in one line.
	 */
	String of(String statement) {
		Set<String> pairs = wordPairs(statement);
		return this.files.entrySet()
			.stream()
			.filter((file) -> likeness(pairs, file.getValue()) >= MIN_LIKENESS)
			.max(Comparator.comparingDouble((file) -> likeness(pairs, file.getValue())))
			.map(Map.Entry::getKey)
			.orElseGet(() -> statement.replaceAll("\\s+", " "));
	}

	private static double likeness(Set<String> some, Set<String> others) {
		return 2.0 * some.stream().filter(others::contains).count() / (some.size() + others.size());
	}

	private static String read(Resource file) throws IOException {
		String text = file.getContentAsString(StandardCharsets.UTF_8);
		StringBuilder whole = new StringBuilder();
		Matcher includes = INCLUDE.matcher(text);
		while (includes.find()) {
			includes.appendReplacement(whole, Matcher.quoteReplacement(read(file.createRelative(includes.group(1)))));
		}
		return includes.appendTail(whole).toString();
	}

	private static Set<String> wordPairs(String sql) {
		List<String> words = List.of(sql.replaceAll("--.*|'[^'\\n]*'|(?<!:):\\w+", " ").split("[^a-z_]+", -1));
		Set<String> pairs = new HashSet<>();
		for (int i = 1; i < words.size(); i++) {
			pairs.add(words.get(i - 1) + " " + words.get(i));
		}
		return pairs;
	}

}
