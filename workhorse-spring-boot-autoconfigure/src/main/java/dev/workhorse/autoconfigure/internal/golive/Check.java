package dev.workhorse.autoconfigure.internal.golive;

import org.jspecify.annotations.Nullable;

/**
 * One step for production that a node can verify. To add one, list it in
 * {@link GoLive#CHECKS}, in the hints of the property's metadata, and in the reference.
 */
abstract class Check {

	private final String name;

	private final String instead;

	/**
	 * Create a check.
	 * @param name its public name, which never changes
	 * @param instead what to look at if the node cannot read the facts
	 */
	Check(String name, String instead) {
		this.name = name;
		this.instead = instead;
	}

	final String name() {
		return this.name;
	}

	/**
	 * Judge the facts. An exception makes this check unknown.
	 * @return the finding, or {@code null} if the check does not concern this node
	 */
	abstract @Nullable Finding run(Facts facts);

	final Finding unknown(String reason) {
		return new Finding(Finding.Status.UNKNOWN, reason, Fix.of(this.instead));
	}

}
