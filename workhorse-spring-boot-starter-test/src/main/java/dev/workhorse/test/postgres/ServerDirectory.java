package dev.workhorse.test.postgres;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The files of one server, locked against other applications. The operating system
 * releases the lock when the JVM dies, so it is never stale.
 */
final class ServerDirectory {

	/**
	 * The directories that this JVM has locked. They are tracked here, because opening
	 * and closing a second channel to a lock file would release this JVM's lock.
	 */
	private static final Set<Path> lockedDirectories = new HashSet<>();

	private final Path path;

	private final FileChannel lock;

	private final boolean temporary;

	private ServerDirectory(Path path, FileChannel lock, boolean temporary) {
		this.path = path;
		this.lock = lock;
		this.temporary = temporary;
	}

	/**
	 * Lock a directory, or return null if it is in use.
	 */
	static @Nullable ServerDirectory tryLock(Path path, boolean temporary) throws IOException {
		synchronized (lockedDirectories) {
			if (lockedDirectories.contains(path)) {
				return null;
			}
			FileChannel channel = FileChannel.open(Files.createDirectories(path).resolve("lock"),
					StandardOpenOption.CREATE, StandardOpenOption.WRITE);
			if (channel.tryLock() == null) {
				channel.close();
				return null;
			}
			lockedDirectories.add(path);
			return new ServerDirectory(path, channel, temporary);
		}
	}

	boolean isTemporary() {
		return this.temporary;
	}

	Path data() {
		return this.path.resolve("data");
	}

	Path log() {
		return this.path.resolve("postgres.log");
	}

	/**
	 * The path of a marker file whose presence means that the data directory is safe to
	 * delete. It exists until a development database is fully initialized, and always for
	 * a test's database.
	 */
	Path disposableMarkerFile() {
		return this.path.resolve("disposable");
	}

	void unlock() throws IOException {
		synchronized (lockedDirectories) {
			lockedDirectories.remove(this.path);
			this.lock.close();
		}
	}

}
