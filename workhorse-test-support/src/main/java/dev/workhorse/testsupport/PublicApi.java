package dev.workhorse.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.util.ClassUtils;

/**
 * Compares the public types of a module with the {@linkplain ReleasedLists list of each
 * release}.
 */
public final class PublicApi {

	private static final Path CLASSES = Path.of("target/classes");

	private PublicApi() {
	}

	/**
	 * Fail if the module whose tests run breaks a caller or an implementation of a
	 * released type.
	 */
	public static void assertKeepsWhatWasReleased(String list) throws IOException {
		ReleasedLists.assertKept(list, read(CLASSES, PublicApi.class.getClassLoader()), PublicApi::breaks);
	}

	static Set<String> breaks(Set<String> released, Set<String> today) {
		Set<String> breaks = ReleasedLists.missing(released, today);
		// a method may gain a default implementation, but not lose one or arrive without
		// one
		breaks.removeIf((line) -> line.contains(ApiType.REQUIRES));
		for (String line : today) {
			int end = line.indexOf(ApiType.REQUIRES);
			if (end >= 0 && !released.contains(line) && released.contains(line.substring(0, end) + ApiType.OPEN)) {
				breaks.add("new: " + line);
			}
		}
		return breaks;
	}

	static Set<String> read(Path classes, ClassLoader loader) throws IOException {
		try (Stream<Path> files = Files.walk(classes)) {
			return files.map((file) -> classes.relativize(file).toString())
				.filter((file) -> file.endsWith(".class"))
				.map((file) -> file.replaceAll("\\.class$", "").replaceAll("[/\\\\]", "."))
				.map((name) -> ClassUtils.resolveClassName(name, loader))
				.filter(ApiType::isVisible)
				.flatMap((type) -> new ApiType(type).lines().stream())
				.collect(Collectors.toSet());
		}
	}

}
