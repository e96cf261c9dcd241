package dev.workhorse.autoconfigure.internal.golive;

import java.util.Map;

import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A server for one test class, on which tests may create roles and change settings.
 */
final class OwnServer implements BeforeAllCallback, AfterAllCallback {

	private OwnPostgresServer server;

	@Override
	public void beforeAll(ExtensionContext context) {
		this.server = PostgresServer.startOwn(Map.of("fsync", "on"));
	}

	Shop newShop() {
		return new Shop(this.server.server());
	}

	@Override
	public void afterAll(ExtensionContext context) {
		if (this.server != null) {
			this.server.close();
		}
	}

}
