package dev.workhorse.internal.release;

/**
 * Identifies this build in the log and in the list of nodes.
 */
public final class Release {

	/**
	 * The version in {@code pom.xml}. It is not read from the manifest, which shaded jars
	 * and class directories lack.
	 */
	public static final String VERSION = "0.14.0-SNAPSHOT";

	private Release() {
	}

}
