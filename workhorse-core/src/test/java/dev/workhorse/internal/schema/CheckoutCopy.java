package dev.workhorse.internal.schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A copy of this checkout's schema files, as a contributor finds them after a release. It
 * is the same whether the current version is released or not.
 */
final class CheckoutCopy {

	final SchemaSources sources;

	private final SchemaCommand command;

	CheckoutCopy(Path directory) throws IOException {
		SchemaSources original = SchemaSources.OF_THIS_CHECKOUT;
		for (Path path : List.of(original.resources(), original.versionClass().getParent(), original.released(),
				original.snapshot())) {
			Path copy = directory.resolve(original.root().relativize(path));
			Files.createDirectories(copy.getParent());
			FileSystemUtils.copyRecursively(path, copy);
		}
		this.sources = new SchemaSources(directory);
		this.command = new SchemaCommand(this.sources, (line) -> {
		});
		Files.writeString(this.sources.upgradeGuide(),
				"| 9.1.0-SNAPSHOT | this one | %1$d | |\n| 9.0.0 | `abc` | %1$d | |\n".formatted(JobSchema.VERSION));
		if (!this.sources.isReleased()) {
			release();
		}
	}

	private void release() throws IOException {
		List<String> checksums = new ArrayList<>();
		for (Path file : SchemaSources.files(this.sources.upgrade(JobSchema.VERSION), "")) {
			checksums.add(GeneratedSchema.checksum(file) + "  "
					+ this.sources.core().relativize(file).toString().replace('\\', '/'));
		}
		Files.write(this.sources.checksums(), checksums, StandardOpenOption.APPEND);
	}

	void generate() throws IOException, SQLException {
		this.command.generate();
	}

	void startNextVersion() throws IOException, SQLException {
		this.command.startNextVersion();
	}

	/**
	 * Return a file below {@code db}.
	 */
	Path file(String name) {
		return this.sources.db().resolve(name);
	}

	void write(String name, String content) throws IOException {
		Files.createDirectories(file(name).getParent());
		Files.writeString(file(name), content);
	}

	void replace(String name, String regex, String replacement) throws IOException {
		String before = Files.readString(file(name));
		assertThat(before).containsPattern(regex);
		write(name, before.replaceFirst(regex, replacement));
	}

	Map<Path, String> checksums() throws IOException {
		Map<Path, String> checksums = new TreeMap<>();
		for (Path file : SchemaSources.files(this.sources.root(), "")) {
			checksums.put(file, GeneratedSchema.checksum(file));
		}
		return checksums;
	}

}
