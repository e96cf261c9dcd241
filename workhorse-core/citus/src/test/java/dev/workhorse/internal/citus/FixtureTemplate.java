package dev.workhorse.internal.citus;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementSetter;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Sends the SQL with which a test changes job tables straight to their shards, because
 * Citus refuses much of it. Workhorse's own statements do not come this way.
 */
final class FixtureTemplate extends JdbcTemplate {

	private static final Pattern CHANGE = Pattern.compile("(update|into|delete from) workhorse\\.");

	private final JdbcTemplate owner;

	private final ShardNames names;

	FixtureTemplate(Cluster cluster) {
		super(cluster.database.dataSource());
		this.owner = new JdbcTemplate(cluster.database.newDataSource((config) -> {
			config.setJdbcUrl(cluster.owner("workhorse").in(config.getJdbcUrl()));
			config.setMinimumIdle(1);
			config.setConnectionInitSql("set citus.enable_manual_changes_to_shards = on");
		}));
		Map<String, String> shards = cluster.coordinator
			.queryForList("select shard_name(logicalrelid, shardid) from pg_dist_shard", String.class)
			.stream()
			.collect(Collectors.toMap((shard) -> shard.replaceAll("^workhorse\\.|_\\d+$", ""), (shard) -> shard));
		this.names = new ShardNames("workhorse", shards, Map.of(),
				new SchemaFunctions(cluster.coordinator, "workhorse"));
	}

	private static boolean goesToShard(String sql) {
		return CHANGE.matcher(sql).find() && !TransactionSynchronizationManager.isActualTransactionActive();
	}

	@Override
	public int update(String sql) {
		return goesToShard(sql) ? this.owner.update(this.names.rewriteStatement(sql)) : super.update(sql);
	}

	@Override
	public int update(String sql, PreparedStatementSetter values) {
		return goesToShard(sql) ? this.owner.update(this.names.rewriteStatement(sql), values)
				: super.update(sql, values);
	}

	@Override
	public <T> T query(String sql, PreparedStatementSetter values, ResultSetExtractor<T> rows) {
		return goesToShard(sql) ? this.owner.query(this.names.rewriteStatement(sql), values, rows)
				: super.query(sql, values, rows);
	}

}
