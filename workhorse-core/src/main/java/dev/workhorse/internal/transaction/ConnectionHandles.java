package dev.workhorse.internal.transaction;

import java.lang.reflect.Field;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.util.ReflectionUtils;

/**
 * Replaces the source of a transaction's connection, because Spring has no API for
 * observing the use of that connection.
 */
public final class ConnectionHandles {

	private static final @Nullable Field FIELD = ReflectionUtils.findField(ConnectionHolder.class, "connectionHandle");

	private ConnectionHandles() {
	}

	/**
	 * Let the holder get its connection from the given handle. Does nothing if this
	 * version of Spring does not allow that.
	 */
	public static void replace(ConnectionHolder holder, @Nullable ConnectionHandle handle) {
		if (FIELD != null) {
			// Requesting and releasing makes the holder drop its cached connection,
			// unless that connection is in use.
			holder.requested();
			holder.released();
			ReflectionUtils.makeAccessible(FIELD);
			ReflectionUtils.setField(FIELD, holder, handle);
		}
	}

}
