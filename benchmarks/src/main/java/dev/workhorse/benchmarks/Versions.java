package dev.workhorse.benchmarks;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.internal.release.Release;

/**
 * Names the versions that a table was measured with.
 */
final class Versions {

	private static final List<Peer> PEERS = List.of(new Peer("db-scheduler", "db-scheduler"),
			new Peer("JobRunr", "jobrunr"), new Peer("DBOS", "transact"));

	private Versions() {
	}

	/**
	 * List the version of Workhorse, and that of each peer that the table mentions.
	 */
	static String in(String table) {
		return in(table, System.getProperty("java.class.path"));
	}

	static String in(String table, String classPath) {
		StringJoiner versions = new StringJoiner(", ");
		// a release replaces its snapshot version in all pages, and must not relabel old
		// tables
		versions.add("Workhorse " + Release.VERSION.replace("-SNAPSHOT", ""));
		for (Peer peer : PEERS) {
			Matcher jar = Pattern.compile("[/\\\\]" + peer.artifact() + "-(\\d[\\w.-]*)\\.jar").matcher(classPath);
			if (table.contains(peer.name()) && jar.find()) {
				versions.add(peer.name() + " " + jar.group(1));
			}
		}
		return versions.toString();
	}

	private record Peer(String name, String artifact) {

	}

}
