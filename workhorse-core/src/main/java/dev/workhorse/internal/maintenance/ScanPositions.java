package dev.workhorse.internal.maintenance;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lets the scans of a node go on where any node has got to. Otherwise each start would
 * read all kept jobs, and with frequent restarts no scan would reach its last rows. A
 * position that is lost only costs a scan from the beginning.
 */
final class ScanPositions {

	private static final SqlStatement FIND_SCAN_POSITIONS = SqlStatement.load(ScanPositions.class,
			"find-scan-positions.sql");

	private static final SqlStatement STORE_SCAN_POSITIONS = SqlStatement.load(ScanPositions.class,
			"store-scan-positions.sql");

	private final SchemaJdbc jdbc;

	private final Map<String, ResumableScan> scansByName;

	/** The scans whose stored positions must be overwritten even if they have ended. */
	private final Set<ResumableScan> storedUnderWay = new HashSet<>();

	private boolean resumed;

	ScanPositions(SchemaJdbc jdbc, List<ResumableScan> scans) {
		this.jdbc = jdbc;
		this.scansByName = scans.stream().collect(Collectors.toMap(ScanPositions::storedName, Function.identity()));
	}

	private static String storedName(ResumableScan scan) {
		return "clean-up of " + scan.name();
	}

	/**
	 * Take the stored positions, at the start and while a scan is under way. Nodes thus
	 * take turns at one scan, instead of each reading the same rows.
	 */
	synchronized void resume() {
		if (this.resumed && this.storedUnderWay.isEmpty()) {
			return;
		}
		this.jdbc.forEachRow(FIND_SCAN_POSITIONS,
				new MapSqlParameterSource("names", SqlArrays.text(this.scansByName.keySet())), (row) -> {
					ResumableScan scan = Objects.requireNonNull(this.scansByName.get(row.getString("name")));
					scan.resumeAt(row.getString("position"));
					this.storedUnderWay.add(scan);
				});
		this.resumed = true;
	}

	/**
	 * Store the positions. A store whose scans each fit into one clean-up writes nothing.
	 */
	synchronized void store() {
		List<ResumableScan> scans = this.scansByName.values()
			.stream()
			.filter((scan) -> scan.isUnderWay() || this.storedUnderWay.contains(scan))
			.toList();
		if (scans.isEmpty()) {
			return;
		}
		this.jdbc.update(STORE_SCAN_POSITIONS,
				new MapSqlParameterSource("names", SqlArrays.of("text", scans, ScanPositions::storedName))
					.addValue("positions", SqlArrays.of("text", scans, ResumableScan::position)));
		this.storedUnderWay.clear();
		scans.stream().filter(ResumableScan::isUnderWay).forEach(this.storedUnderWay::add);
	}

}
