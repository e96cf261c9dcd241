package dev.workhorse.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import org.springframework.core.io.ClassPathResource;

/**
 * The cost of a whole text search. With {@code --against}, the other version searches the
 * same tables in turns. Each search must also succeed on a small heap.
 */
final class TextSearches {

	/** One job of each store has this in its payload. */
	private static final String TEXT = "A2Z";

	private static final String HEADER = """
			| whole search for a text | blocks | ms | ms on a heap of 128 MB |%s
			|---|--:|--:|--:|%s
			""";

	private final BenchmarkDatabase database;

	private final Arguments arguments;

	/** The working tree, and then the version to compare it with. */
	private final List<SearchNode> versions = new ArrayList<>();

	TextSearches(BenchmarkDatabase database, Arguments arguments) {
		this.database = database;
		this.arguments = arguments;
	}

	/**
	 * Search the jobs that are stored, and then replace them with other kinds.
	 * @return the table
	 */
	String measure(int stored) throws IOException, InterruptedException {
		String against = this.arguments.against();
		String ownPath = System.getProperty("java.class.path");
		try (SearchNode small = new SearchNode(ownPath, this.database.jdbcUrl(), "128m")) {
			this.versions.add(new SearchNode(ownPath, this.database.jdbcUrl(), "1g"));
			if (against != null) {
				this.versions
					.add(new SearchNode(VersionComparison.classPathWith(against), this.database.jdbcUrl(), "1g"));
			}
			StringBuilder table = new StringBuilder((against != null)
					? HEADER.formatted(" blocks against `%1$s` | time against `%1$s` |".formatted(against), "--:|--:|")
					: HEADER.formatted("", ""));
			table.append(row(Figures.number(stored) + " jobs", small));
			table.append(row(refill(this.arguments.jobs(100_000), true, 5) + " children", small));
			table.append(row(refill(this.arguments.jobs(30_000), false, 156) + " jobs of 5 kB", small));
			return table.toString();
		}
		finally {
			this.versions.forEach(SearchNode::close);
		}
	}

	private String refill(int jobs, boolean children, int words) throws IOException {
		this.database.truncate();
		this.database.jdbc()
			.update(new ClassPathResource("fill-search.sql", getClass()).getContentAsString(StandardCharsets.UTF_8),
					jobs, children, words);
		this.database.settle();
		return Figures.number(jobs);
	}

	private String row(String name, SearchNode small) throws IOException {
		List<Cost> costs = this.versions.stream().map((version) -> new Cost(new Figures(), new Figures())).toList();
		for (SearchNode version : this.versions) {
			// to warm up
			version.search(TEXT);
		}
		for (int round = 0; round < this.arguments.rounds(); round++) {
			for (int turn = 0; turn < costs.size(); turn++) {
				int version = (round + turn) % costs.size();
				Statements.reset(this.database.jdbc());
				costs.get(version).millis().add(this.versions.get(version).search(TEXT));
				costs.get(version).blocks().add((double) Statements.read(this.database.jdbc()).blocks());
			}
		}
		Cost own = costs.get(0);
		return "| %s | %s | %s | %s |%s\n".formatted(name, Figures.number(own.blocks().median()), own.millis().spread(),
				Figures.number(small.search(TEXT)), (costs.size() > 1) ? own.against(costs.get(1)) : "");
	}

	private record Cost(Figures blocks, Figures millis) {

		String against(Cost other) {
			return String.format(Locale.ROOT, " **%.3f** | %s |", this.blocks.against(other.blocks).median(),
					this.millis.against(other.millis).ratio());
		}

	}

}
