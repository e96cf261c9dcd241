package dev.workhorse.benchmarks;

import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Puts a server on this machine at a {@link Distance}, with one proxy for its clients and
 * one for a standby.
 */
final class SimulatedNetwork implements AutoCloseable {

	private static final String READ = "select 1";

	/** Needs a durable commit, but no table. */
	private static final String WRITE = "select pg_logical_emit_message(true, 'probe', '')";

	private static final int SAMPLES = 41;

	/** How long a calibration takes samples for. */
	private static final int CALIBRATION_MILLIS = 1_500;

	private final String serverUrl;

	private final Distance wanted;

	private final DelayingProxy toClients;

	private final DelayingProxy toStandby;

	private final @Nullable SimulatedStandby standby;

	SimulatedNetwork(String serverUrl, JdbcTemplate server, Distance wanted) throws IOException, SQLException {
		int port = URI.create(serverUrl.substring("jdbc:".length())).getPort();
		this.serverUrl = serverUrl;
		this.wanted = wanted;
		this.toClients = new DelayingProxy(port);
		this.toStandby = new DelayingProxy(port);
		this.standby = (wanted.commit() > 0) ? new SimulatedStandby(through(this.toStandby, serverUrl), server) : null;
		calibrate(this.toClients, wanted.roundTrip(), route(serverUrl), READ);
		calibrate(this.toStandby, wanted.commit(), serverUrl, WRITE);
	}

	/**
	 * Shorten a proxy's delay by the time that its threads and the disk take anyway. Only
	 * the fastest sample counts, since a busy moment would otherwise leave the whole run
	 * too close.
	 */
	private static void calibrate(DelayingProxy proxy, double wanted, String url, String sql) {
		if (wanted == 0) {
			return;
		}
		proxy.delayBy(wanted);
		double overhead = millis(url, sql, (int) (CALIBRATION_MILLIS / Math.max(2, wanted))).lowest() - wanted;
		proxy.delayBy(wanted - Math.min(wanted, Math.max(0, overhead)));
	}

	/**
	 * Return the URL under which a database of the server is at the distance.
	 */
	String route(String url) {
		return (this.wanted.roundTrip() > 0) ? through(this.toClients, url) : url;
	}

	private static String through(DelayingProxy proxy, String url) {
		return url.replaceFirst(":\\d+/", ":" + proxy.port() + "/");
	}

	/**
	 * Measure the distance as it is now, and describe it for the line under a table.
	 * @return nothing if no distance was asked for
	 */
	String facts() {
		if (this.wanted.equals(Distance.NONE)) {
			return "";
		}
		if (this.standby != null) {
			this.standby.checkConnected();
		}
		return String.format(Locale.ROOT, "; a round trip took %.1f ms and a commit %.1f ms with `%s`",
				measureRoundTrip(), measureCommit(), this.wanted.options());
	}

	private double measureRoundTrip() {
		return medianMillis(route(this.serverUrl), READ);
	}

	private double measureCommit() {
		return medianMillis(this.serverUrl, WRITE) - medianMillis(this.serverUrl, READ);
	}

	private static double medianMillis(String url, String sql) {
		return millis(url, sql, SAMPLES).median();
	}

	private static Figures millis(String url, String sql, int samples) {
		try (Connection connection = DriverManager.getConnection(url);
				PreparedStatement statement = connection.prepareStatement(sql)) {
			Figures millis = new Figures();
			for (int i = 0; i < samples; i++) {
				long start = System.nanoTime();
				statement.execute();
				millis.add((System.nanoTime() - start) / 1e6);
			}
			return millis;
		}
		catch (SQLException ex) {
			throw new IllegalStateException("Could not measure the distance", ex);
		}
	}

	@Override
	public void close() throws IOException, SQLException {
		try (this.toClients; this.toStandby) {
			if (this.standby != null) {
				this.standby.close();
			}
		}
	}

}
