package dev.workhorse.internal.citus;

import java.util.List;

import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A new database on every node of the Citus cluster whose coordinator
 * {@code WORKHORSE_TEST_JDBC_URL} names.
 */
final class Cluster implements AutoCloseable {

	static final String IS_GIVEN = "dev.workhorse.internal.citus.Cluster#isGiven";

	private static final String ADMIN_URL = PostgresServer.shared().jdbcUrl();

	private static final RowMapper<Node> NODE = (row, index) -> new Node(row.getString("nodename"),
			row.getInt("nodeport"));

	final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	/** The coordinator comes first. */
	final List<Node> nodes = connect(ADMIN_URL).query("select * from pg_dist_node order by groupid", NODE);

	/** Connects anew for each statement, so it survives crashes. */
	final JdbcTemplate coordinator = connect(this.database.jdbcUrl());

	Cluster() {
		assertThat(this.nodes).as("a coordinator and two data nodes").hasSize(3);
		this.coordinator.execute("create extension citus");
		this.coordinator.queryForList("select citus_set_coordinator_host(?, ?)", this.nodes.get(0).host(),
				this.nodes.get(0).port());
		add(this.nodes.get(1));
	}

	static boolean isGiven() {
		return !connect(ADMIN_URL).queryForList("select 1 from pg_extension where extname = 'citus'").isEmpty();
	}

	private static JdbcTemplate connect(String url) {
		return new JdbcTemplate(new DriverManagerDataSource(url));
	}

	void addSecondDataNode() {
		add(this.nodes.get(2));
	}

	void createDatabase(Node node) {
		connect(node.in(ADMIN_URL)).execute("create database " + this.database.name());
	}

	private void add(Node node) {
		createDatabase(node);
		on(node).execute("create extension citus");
		this.coordinator.queryForList("select citus_add_node(?, ?)", node.host(), node.port());
	}

	JdbcTemplate on(Node node) {
		return connect(node.in(this.database.jdbcUrl()));
	}

	Node owner(String schema) {
		return this.coordinator
			.queryForObject("select nodename, nodeport from pg_dist_shard join pg_dist_shard_placement using (shardid) "
					+ "where logicalrelid = to_regclass(?)", NODE, schema + ".job");
	}

	/**
	 * Move a schema to the other data node.
	 */
	void move(String schema, String mode) {
		Node target = this.nodes.get(owner(schema).equals(this.nodes.get(1)) ? 2 : 1);
		// The call skips the shards that Citus is already dropping in the background.
		Polling.await("the clean-up after the last move").until(() -> {
			this.coordinator.execute("call citus_cleanup_orphaned_resources()");
			return this.coordinator.queryForList("select 1 from pg_dist_cleanup").isEmpty();
		});
		this.coordinator.execute("set lock_timeout = '5s'; select citus_schema_move('%s', '%s', %d, '%s')"
			.formatted(schema, target.host(), target.port(), mode));
		assertThat(owner(schema)).isEqualTo(target);
	}

	@Override
	public void close() {
		this.database.close();
		for (Node node : this.nodes) {
			connect(node.in(ADMIN_URL)).execute("drop database if exists " + this.database.name() + " with (force)");
		}
	}

	record Node(String host, int port) {

		String in(String url) {
			return url.replaceFirst("//[^/]+/", "//" + this.host + ":" + this.port + "/");
		}

	}

}
