package dev.workhorse.internal.schema;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.workhorse.internal.sql.SchemaName;

/**
 * The command that exports the SQL for Flyway or psql. Depends on the JDK alone.
 */
public final class SchemaExport {

	private static final String USAGE = """
			Prints the SQL that creates Workhorse's schema, unless it exists. Run it in one transaction.
			  --schema=NAME   the name of the schema; workhorse by default
			  --from=VERSION  upgrade an existing schema of this version instead, with all nodes stopped
			  --split=PREFIX  with --from, write one file for each change, to apply while nodes run;
			                  db/V8 gives db/V8_001__workhorse_<change>.sql and so on""";

	/**
	 * Wraps the creation script so that it works both in a new database and in one where
	 * Workhorse has already created the schema. It fails on an older schema instead of
	 * skipping it, because a later migration that upgraded that schema would then fail in
	 * new databases.
	 */
	private static final String CREATE_IF_ABSENT = """
			do $migration$
			begin
			  if to_regprocedure('%1$s.schema_version()') is null then
			    execute $schema$
			create schema if not exists %1$s;
			%3$s
			    $schema$;
			  elsif %1$s.schema_version() < %2$s then
			    raise exception 'Schema %1$s is older than version %2$s, which this script creates; upgrade it first, for example by starting the application once with workhorse.schema.mode=migrate';
			  end if;
			end
			$migration$;
			""";

	private static final Pattern OPTION = Pattern.compile("--(schema|from|split)=(.+)");

	private SchemaExport() {
	}

	/**
	 * Run the command and return its exit code.
	 */
	public static int run(List<String> arguments, PrintStream out, PrintStream err) {
		if (arguments.contains("--help")) {
			out.println(USAGE);
			return 0;
		}
		try {
			export(parseOptions(arguments), out);
			return 0;
		}
		catch (IllegalArgumentException ex) {
			err.println(ex.getMessage() + "\n\n" + USAGE);
			return 2;
		}
		catch (IOException ex) {
			err.println("Could not write a file (" + ex + "); give --split an unused prefix in a writable directory");
			return 1;
		}
	}

	private static Map<String, String> parseOptions(List<String> arguments) {
		Map<String, String> options = new HashMap<>();
		for (String argument : arguments) {
			Matcher option = OPTION.matcher(argument);
			if (!option.matches() || options.put(option.group(1), option.group(2)) != null) {
				throw new IllegalArgumentException("Unknown or repeated argument '%s'".formatted(argument));
			}
		}
		return options;
	}

	private static void export(Map<String, String> options, PrintStream out) throws IOException {
		String schema = options.getOrDefault("schema", "workhorse");
		String from = options.get("from");
		String prefix = options.get("split");
		if (prefix != null) {
			if (from == null || parseFromVersion(from) == 0) {
				throw new IllegalArgumentException("--split needs --from=1 or later; leave it out to get one script");
			}
			writeMigrationFiles(changeSets(schema, parseFromVersion(from)), prefix, out);
		}
		else if (from != null) {
			out.print("-- Stop all nodes, and run this in one transaction. To upgrade while nodes run, see --help.\n"
					+ SchemaScripts.upgradeInOneTransaction(schema, parseFromVersion(from), JobSchema.VERSION));
		}
		else {
			out.print(CREATE_IF_ABSENT.formatted(SchemaName.quoteIfKeyword(schema), JobSchema.VERSION,
					SchemaScripts.creationSql(schema)));
		}
	}

	private static int parseFromVersion(String text) {
		if (!text.matches("\\d{1,4}") || Integer.parseInt(text) >= JobSchema.VERSION) {
			throw new IllegalArgumentException(
					"--from must be between 0 and %d, but is '%s'".formatted(JobSchema.VERSION - 1, text));
		}
		return Integer.parseInt(text);
	}

	private static List<ChangeSet> changeSets(String schema, int from) {
		List<ChangeSet> changeSets = new ArrayList<>();
		for (int version = from + 1; version <= JobSchema.VERSION; version++) {
			for (String file : SchemaScripts.upgradeFiles(version)) {
				String[] parts = SchemaScripts.read(file, schema).split("(?m)^--changeset ", -1);
				Stream.of(parts).skip(1).map(ChangeSet::parse).forEach(changeSets::add);
			}
		}
		return changeSets;
	}

	private static void writeMigrationFiles(List<ChangeSet> changeSets, String prefix, PrintStream out)
			throws IOException {
		int number = 1;
		for (ChangeSet changeSet : changeSets) {
			Path file = Path.of(String.format(Locale.ROOT, "%s_%03d__%s.sql", prefix, number++, changeSet.name()));
			Files.createDirectories(file.toAbsolutePath().getParent());
			Files.writeString(file, changeSet.sql(), StandardOpenOption.CREATE_NEW);
			out.println(file);
		}
	}

	/**
	 * A Liquibase change set, exported as a separate migration file.
	 *
	 * @param name ends with {@code _concurrently} if it must not run in a transaction
	 * @param sql the statements
	 */
	private record ChangeSet(String name, String sql) {

		static ChangeSet parse(String text) {
			String header = text.substring(0, text.indexOf('\n'));
			String name = header.split(" ", 2)[0].replaceAll("\\W", "_");
			String sql = text.substring(header.length()).strip() + "\n";
			if (header.contains("runInTransaction:false")) {
				return new ChangeSet(name + "_concurrently", sql);
			}
			return new ChangeSet(name, "set local lock_timeout = '" + SchemaUpgrade.LOCK_TIMEOUT + "';\n" + sql);
		}

	}

}
