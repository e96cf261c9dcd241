package dev.workhorse.testsupport.releasing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A folder in which the scripts run. They see nothing of the user's environment but the
 * {@code PATH}, so that no real address, key or token reaches them.
 */
final class Checkout {

	static final Path ROOT = Path.of("..");

	private static final Set<String> NO_SOURCES = Set.of(".git", "target", "node_modules");

	final Map<String, String> environment = new HashMap<>();

	private final Path directory;

	Checkout(Path directory) {
		this.directory = directory;
		this.environment.put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));
		this.environment.put("HOME", directory.toString());
	}

	/**
	 * Copy a file or folder of the real checkout.
	 */
	void take(String path) throws IOException {
		for (Path file : sources(ROOT.resolve(path))) {
			Path copy = this.directory.resolve(ROOT.relativize(file));
			Files.createDirectories(copy.getParent());
			Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
		}
	}

	Path file(String path) {
		return this.directory.resolve(path);
	}

	void write(String path, String text) throws IOException {
		Files.createDirectories(file(path).getParent());
		Files.writeString(file(path), text);
	}

	void writeScript(String path, String commands) throws IOException {
		write(path, "#!/usr/bin/env bash\nset -eu\n" + commands);
		assertThat(file(path).toFile().setExecutable(true)).isTrue();
	}

	/**
	 * Return the files below a folder by their relative paths, with one character for
	 * each byte.
	 */
	Map<String, String> read(String folder) throws IOException {
		Map<String, String> files = new TreeMap<>();
		for (Path file : sources(file(folder))) {
			files.put(file(folder).relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
		}
		return files;
	}

	String succeed(String... command) throws IOException, InterruptedException {
		return run(true, command);
	}

	String fail(String... command) throws IOException, InterruptedException {
		return run(false, command);
	}

	private String run(boolean success, String... command) throws IOException, InterruptedException {
		ProcessBuilder builder = new ProcessBuilder(command).directory(this.directory.toFile())
			.redirectErrorStream(true);
		builder.environment().clear();
		builder.environment().putAll(this.environment);
		Process process = builder.start();
		process.getOutputStream().close();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor() == 0).as("success of %s, which printed:%n%s", command[0], output)
			.isEqualTo(success);
		return output;
	}

	private static List<Path> sources(Path start) throws IOException {
		List<Path> files = new ArrayList<>();
		Files.walkFileTree(start, new SimpleFileVisitor<>() {

			@Override
			public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
				return isSource(directory) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
			}

			@Override
			public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
				if (attributes.isRegularFile() && isSource(file)) {
					files.add(file);
				}
				return FileVisitResult.CONTINUE;
			}

		});
		return files;
	}

	private static boolean isSource(Path path) {
		return !NO_SOURCES.contains(path.getFileName().toString());
	}

}
