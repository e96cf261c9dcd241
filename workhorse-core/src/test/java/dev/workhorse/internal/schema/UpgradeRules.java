package dev.workhorse.internal.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Holds the change sets of an upgrade to forms that are known not to keep requests
 * waiting, however many jobs there are.
 */
final class UpgradeRules {

	private static final String NAME = "\\$\\{schema}\\.([a-z_]+)";

	/** These concern nothing that is in use. */
	private static final Pattern HARMLESS = Pattern.compile(
			"create (table(?!.* references )|domain|type|view|function|or replace function|sequence) .*|comment on .*"
					+ "|drop function (?!.* cascade).*|revoke execute on function .*"
					+ "|select \\S+\\.copy_grants\\(.*"
					// this table is new in the same upgrade
					+ "|insert into \\S+\\.declaration .*"
					// no supported node adds rows to this table
					+ "|delete from \\S+\\.start_rate");

	/** The only block whose content is known. It amounts to a revocation. */
	private static final Pattern WITHHOLDING = Pattern
		.compile(Pattern.quote(FunctionUpgrade.WITHHOLD).replace("%1$s", "\\E[^;]+\\Q"));

	/** These need a table for themselves, but only for a moment. */
	private static final Pattern BRIEF = Pattern.compile("alter table " + NAME + " ("
			+ "add column (if not exists )?[a-z_]+ [a-z\\[\\]]+( not null)?( default ('[^']*'|\\d+|true|false))?"
			+ "|alter column [a-z_]+ (set default [^,]+|drop default|drop not null)"
			+ "|add constraint [a-z_]+ (check|foreign key) .* not valid" + "|validate constraint [a-z_]+"
			+ "|drop constraint [a-z_]+|set \\(.*\\))|create (trigger|or replace view) .*" + "|alter index " + NAME
			+ " (set \\(deduplicate_items = \\w+\\)|alter column 1 set statistics 0|rename to [a-z_]+)"
			+ "|drop trigger [a-z_]+ on " + NAME
			// this table has one row
			+ "|update \\$\\{schema}\\.key_secret set .*");

	private static final Pattern COMMENT_OR_LITERAL = Pattern.compile("--[^\\n]*|(?:'[^']*')+|(\\$[a-z]*\\$).*?\\1",
			Pattern.DOTALL);

	private static final Pattern PLAIN_INDEX = Pattern.compile("create (?:unique )?index [a-z_]+ on (\\S+) .*");

	private static final Pattern INDEX = Pattern.compile("drop index concurrently if exists " + NAME
			+ "(; create (unique )?index concurrently \\1 on " + NAME + " .*)?");

	private UpgradeRules() {
	}

	static List<String> violationsOfFile(String sql) {
		return (sql.startsWith("--liquibase formatted sql\n") && sql.endsWith(";\n")) ? violations(sql) : List
			.of("Begin the file with the line '--liquibase formatted sql', and end it with a semicolon and a line break");
	}

	/**
	 * The change sets that break the rules.
	 * @param changelog the content of an upgrade file
	 * @return one line for each, empty if there are none
	 */
	static List<String> violations(String changelog) {
		List<String> violations = new ArrayList<>();
		String plain = WITHHOLDING.matcher(changelog).replaceAll("revoke execute on function f from public;");
		Stream.of(plain.split("--changeset ")).skip(1).forEach((changeSet) -> {
			String header = changeSet.lines().findFirst().orElseThrow();
			String sql = COMMENT_OR_LITERAL.matcher(changeSet.substring(header.length()))
				.replaceAll((match) -> switch (match.group().charAt(0)) {
					case '-' -> "";
					case '$' -> "<body>";
					default -> "''";
				})
				.replaceAll("\\s+", " ")
				.strip();
			String violation = (sql.endsWith(";")) ? violation(header, sql.substring(0, sql.length() - 1))
					: "End the change set with a semicolon";
			if (violation != null) {
				violations.add(header + ": " + violation);
			}
		});
		return violations;
	}

	private static String violation(String header, String sql) {
		if (sql.contains(" workhorse.")) {
			return "Write ${schema} instead of workhorse before a name";
		}
		if (header.contains("runInTransaction:false")) {
			return INDEX.matcher(sql).matches() ? null : "Outside of a transaction there is only room for "
					+ "'drop index concurrently if exists', alone or with 'create index concurrently' of the same index";
		}
		if (sql.contains("<body>") && !header.contains("splitStatements:false")) {
			return "A dollar-quoted body needs splitStatements:false";
		}
		List<String> locking = Stream.of(sql.split("; *"))
			.filter((statement) -> !HARMLESS.matcher(statement).matches() && !indexesNewTable(statement, sql))
			.toList();
		if (locking.size() > 1) {
			return "Only one statement may lock a table: the locks of the first would be held while the next waits";
		}
		return locking.stream()
			.filter((statement) -> !BRIEF.matcher(statement).matches())
			.map((statement) -> "It is not known how long others wait for '" + statement + "'. Indexes are built with "
					+ "'concurrently' and runInTransaction:false, constraints are added as 'not valid' and validated by "
					+ "a change set of their own")
			.findFirst()
			.orElse(null);
	}

	private static boolean indexesNewTable(String statement, String changeSet) {
		Matcher index = PLAIN_INDEX.matcher(statement);
		return index.matches() && changeSet.contains("create table " + index.group(1) + " ");
	}

}
