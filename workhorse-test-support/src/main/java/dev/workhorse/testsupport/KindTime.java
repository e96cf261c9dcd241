package dev.workhorse.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.UUID;

/**
 * The time that the tests of one kind in one class have taken.
 *
 * @param kind their tag
 * @param testClass their top-level class
 * @param wall the real time
 * @param cpu the {@link CpuTime}
 */
record KindTime(String kind, String testClass, Duration wall, Duration cpu) {

	/** Matches the names of the files with these times. */
	static final String FILES = "kinds-.*\\.csv";

	private static final String FILE_OF_THIS_JVM = "kinds-" + UUID.randomUUID() + ".csv";

	static KindTime parse(String line) {
		String[] fields = line.split(",", -1);
		return new KindTime(fields[0], fields[1], Duration.parse(fields[2]), Duration.parse(fields[3]));
	}

	KindTime plus(KindTime other) {
		return new KindTime(this.kind, this.testClass, this.wall.plus(other.wall), this.cpu.plus(other.cpu));
	}

	void appendTo(Path directory) {
		try {
			Files.writeString(Files.createDirectories(directory).resolve(FILE_OF_THIS_JVM),
					"%s,%s,%s,%s%n".formatted(this.kind, this.testClass, this.wall, this.cpu),
					StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
