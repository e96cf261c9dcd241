package dev.workhorse.internal.exceptions;

import java.io.Serializable;
import java.nio.charset.Charset;

/**
 * Is stored instead of a member that cannot be serialized as plain data.
 */
interface StandIn extends Serializable {

	Object restore();

	/**
	 * Stands in for a charset, which is not {@code Serializable}.
	 *
	 * @param name its name
	 */
	record OfCharset(String name) implements StandIn {

		@Override
		public Object restore() {
			return Charset.forName(this.name);
		}

	}

}
