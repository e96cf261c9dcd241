package dev.workhorse.internal.liveness;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.workhorse.CoreDatabase;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

import org.springframework.jdbc.support.JdbcUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which connections count as lost. An answer that would take a second server is a
 * changed copy of a real one.
 */
@Tag(Kind.PROCESS)
class WatchedConnectionsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final TcpProxy proxy = TcpProxy.inFrontOf(database.database().jdbcUrl());

	private final String url = this.proxy.jdbcUrl(database.database().jdbcUrl()) + "&prepareThreshold=0";

	private final WatchedConnections connections = new WatchedConnections();

	private final List<Connection> opened = new ArrayList<>();

	@AfterEach
	void closeConnections() {
		this.opened.forEach(JdbcUtils::closeConnection);
	}

	@Test
	void connectionIsLostOnceItsSessionHasGone() throws SQLException {
		Connection dying = watch(this.url);
		watch(this.url);
		assertThat(check()).isEmpty();
		assertThat(check()).isEmpty();
		endSession(dying);
		assertThat(check()).containsExactly(dying);
		assertThat(check()).isEmpty();
	}

	@Test
	void connectionThatItsPoolHasClosedIsNotLost() throws SQLException {
		Connection retired = watch(this.url);
		check();
		Map<Connection, WatchedConnection> snapshot = this.connections.snapshot();
		endSession(retired);
		retired.close();
		assertThat(this.connections.removeLost(snapshot, sessions())).isEmpty();
	}

	@Test
	void connectionThatIsNewerThanTheAnswerIsNotJudged() throws SQLException {
		Connection dying = watch(this.url);
		check();
		endSession(dying);
		Map<Connection, WatchedConnection> snapshot = this.connections.snapshot();
		ServerSessions answer = sessions();
		watch(this.url);
		assertThat(this.connections.removeLost(snapshot, answer)).containsExactly(dying);
	}

	@Test
	void sameProcessIdOnAnotherServerIsAnotherSession() throws SQLException {
		Connection old = watch(this.url);
		check();
		assertThat(check(onAnotherServer(sessions()))).containsExactly(old);
	}

	@Test
	void connectionThatWasNeverSeenIsLostOnlyWithOthers() throws SQLException {
		Connection seen = watch(this.url);
		check();
		Connection young = watch(this.url);
		endSession(seen);
		endSession(young);
		assertThat(check()).containsExactlyInAnyOrder(seen, young);
		endSession(watch(this.url));
		assertThat(check()).isEmpty();
	}

	@Test
	void connectionThatWasNeverSeenIsLostWithItsServer() throws SQLException {
		check();
		Connection young = watch(this.url);
		endSession(young);
		assertThat(check(onAnotherServer(sessions()))).containsExactly(young);
	}

	// As with a routing pool whose other server happens to use the same process id.
	@Test
	void connectionWithAnotherUrlIsNeverLost() throws SQLException {
		Connection other = watch(this.url + "&ApplicationName=other");
		check();
		endSession(other);
		assertThat(check()).isEmpty();
	}

	@Test
	void answerOfAStandbyProvesNothing() throws SQLException {
		Connection seen = watch(this.url);
		check();
		Connection young = watch(this.url);
		assertThat(check(new ServerSessions(this.url, Instant.EPOCH, Set.of(), true, true, false))).isEmpty();
		endSession(young);
		assertThat(check(onAnotherServer(sessions()))).containsExactlyInAnyOrder(seen, young);
	}

	@Test
	void connectionToAStandbyStaysOpenAlthoughTheUrlAlsoLeadsToThePrimary() throws SQLException {
		try (OwnPostgresServer primary = PostgresServer.startOwn();
				OwnPostgresServer standby = primary.startStandby()) {
			String both = this.proxy.jdbcUrl(primary.server().jdbcUrl("postgres"));
			this.proxy.leadTo(primary.server().jdbcUrl("postgres"));
			Connection asking = watch(both);
			check(sessions(asking));
			this.proxy.leadTo(standby.server().jdbcUrl("postgres"));
			Connection reading = watch(both);
			assertThat(check(sessions(reading))).isEmpty();
			assertThat(check(onAnotherServer(sessions(asking)))).containsExactly(asking);
		}
	}

	@Test
	void roleThatMayNotSeeOtherSessionsStillFindsThem() throws SQLException {
		Connection dying = watch(this.url);
		watch(this.url);
		check();
		endSession(dying);
		try (Connection asking = DriverManager.getConnection(this.url); Statement role = asking.createStatement()) {
			// a built-in role, because a new one would outlive the database
			role.execute("set role pg_signal_backend");
			assertThat(check(sessions(asking))).containsExactly(dying);
		}
	}

	@Test
	@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
	void connectionsToAPoolerStayOpenAlthoughTheUrlAlsoLeadsToTheServer() throws SQLException {
		try (PgBouncer pooler = PgBouncer.inFrontOf(database.database())) {
			Connection asking = watch(this.url);
			Connection dying = watch(this.url);
			check();
			this.proxy.leadTo(pooler.jdbcUrl());
			Polling.await("the pooler").ignoreExceptions().until(() -> watch(this.url) != null);
			assertThat(check(sessions(asking))).isEmpty();
			watch(this.url);
			endSession(dying);
			assertThat(check(sessions(asking))).containsExactly(dying);
			assertThat(check(onAnotherServer(sessions()))).as("an answer through the pooler").isEmpty();
		}
	}

	// Behind Pgpool-II, a live connection can have the process id of a standby's session.
	// Ending a session of the primary with that id looks the same as in this test.
	@ParameterizedTest(name = "a standby has answered: {0}")
	@ValueSource(booleans = { false, true })
	void nothingIsLostUnderAUrlWhereAPoolerHasAnswered(boolean standby) throws SQLException {
		Connection colliding = watch(this.url);
		check();
		check(throughAPooler(this.url, standby));
		endSession(colliding);
		assertThat(check()).isEmpty();
		assertThat(check(onAnotherServer(sessions()))).isEmpty();
	}

	@Test
	void connectionThatIsNewerThanAPoolersAnswerIsNotLostEither() throws SQLException {
		check(throughAPooler(this.url, false));
		Connection colliding = watch(this.url);
		check();
		endSession(colliding);
		assertThat(check()).isEmpty();
	}

	@Test
	void poolerUnderAnotherUrlHidesNoLoss() throws SQLException {
		Connection dying = watch(this.url);
		check();
		check(throughAPooler(this.url + "&ApplicationName=other", false));
		endSession(dying);
		assertThat(check()).containsExactly(dying);
	}

	private Connection watch(String jdbcUrl) throws SQLException {
		Connection connection = DriverManager.getConnection(jdbcUrl);
		this.opened.add(connection);
		this.connections.add(connection);
		return connection;
	}

	private List<Connection> check() throws SQLException {
		return check(sessions());
	}

	private List<Connection> check(ServerSessions answer) {
		return this.connections.removeLost(this.connections.snapshot(), answer);
	}

	private ServerSessions sessions() throws SQLException {
		try (Connection asking = DriverManager.getConnection(this.url)) {
			return sessions(asking);
		}
	}

	private static ServerSessions sessions(Connection asking) throws SQLException {
		return ServerSessions.query(asking, new SilentTransactions().parameters());
	}

	private static ServerSessions onAnotherServer(ServerSessions real) {
		return new ServerSessions(real.url(), Instant.EPOCH, real.pids(), false, real.direct(), false);
	}

	private static ServerSessions throughAPooler(String url, boolean standby) {
		return new ServerSessions(url, Instant.EPOCH, Set.of(), standby, false, false);
	}

	private static void endSession(Connection connection) throws SQLException {
		assertThat(database.jdbc()
			.queryForObject("select pg_terminate_backend(?, 60000)", Boolean.class,
					connection.unwrap(PGConnection.class).getBackendPID()))
			.isTrue();
	}

}
