package dev.workhorse.internal.citus;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.internal.sql.SchemaName;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlText;

/**
 * Rewrites Workhorse's SQL to run on the Citus data node that holds a job store's shards.
 * Tables become their shards, views become subqueries, and functions that use either
 * become their generated copies. This class does not parse SQL, and relies on every name
 * being qualified with its schema.
 */
final class ShardNames {

	/**
	 * The name prefix of all database objects that this module creates.
	 */
	static final String PREFIX = "whc_";

	static final String TERMINATE_BACKEND_FUNCTION = "pg_terminate_backend";

	/**
	 * Matches the text after a table name if that text is an alias instead of a keyword.
	 */
	private static final Pattern ALIAS = Pattern
		.compile("\\s+(?!(where|set|on|using|join|cross|left|right|full|inner|natural|"
				+ "group|having|window|order|limit|offset|fetch|for|union|intersect|except|returning|tablesample|select|"
				+ "with|values|default|overriding|into|loop)\\b)[a-z_]", Pattern.CASE_INSENSITIVE);

	private static final Pattern NAMES_IN_STATEMENTS = qualifiedNames(SqlStatement.DEFAULT_SCHEMA + ".");

	private final String schemaPrefix;

	private final Pattern namesInFunctions;

	private final Map<String, String> shardNamesByTable;

	private final Map<String, String> viewDefinitionsByName;

	/**
	 * The names of the stored functions that need a generated copy in order to run on the
	 * shard tables.
	 */
	private final Set<String> copiedFunctions;

	/**
	 * Create a SQL rewriter for the schema of one job store.
	 * @param shardNamesByTable the qualified name of each table's shard
	 * @param viewDefinitionsByName the query of each view
	 */
	ShardNames(String schema, Map<String, String> shardNamesByTable, Map<String, String> viewDefinitionsByName,
			SchemaFunctions functions) {
		this.schemaPrefix = SchemaName.quoteIfKeyword(schema) + ".";
		this.namesInFunctions = qualifiedNames(this.schemaPrefix);
		this.shardNamesByTable = shardNamesByTable;
		this.viewDefinitionsByName = viewDefinitionsByName;
		this.copiedFunctions = functions.containingOrCalling(String.join("|", regexForAnyOf(shardNamesByTable.keySet()),
				regexForAnyOf(viewDefinitionsByName.keySet()), TERMINATE_BACKEND_FUNCTION));
	}

	// The lookahead only saves time: most characters can begin neither a keyword nor a
	// name.
	private static Pattern qualifiedNames(String prefix) {
		return Pattern
			.compile("(?=[,fjui]|%1$s)((?:\\b(?:from|join|update|into|using)\\s|,)[\\s(]*)?(?<![\\w.])%1$s(\\w+)"
				.formatted(Pattern.quote(prefix)), Pattern.CASE_INSENSITIVE);
	}

	private String regexForAnyOf(Set<String> relations) {
		return Pattern.quote(this.schemaPrefix) + "(" + String.join("|", relations) + ")(?!\\w)";
	}

	String generatedFunctionName(String name) {
		return this.schemaPrefix + PREFIX + name;
	}

	boolean needsCopyForShards(String function) {
		return this.copiedFunctions.contains(function);
	}

	/**
	 * Make parameters of a table's row type polymorphic, so that they accept rows of the
	 * shard. The shard's own row type cannot be named, because it exists on one node
	 * only.
	 */
	String rewriteParameters(String parameters) {
		return parameters.replaceAll(regexForAnyOf(this.shardNamesByTable.keySet()), "anyelement")
			.replace("anyelement[]", "anyarray");
	}

	String rewriteStatement(String sql) {
		return SqlText.rewriteCode(sql, (code) -> rewrite(code, NAMES_IN_STATEMENTS));
	}

	String rewriteFunctionBody(String body) {
		return SqlText.rewriteCode(SqlText.withoutComments(body), (code) -> rewrite(code, this.namesInFunctions)
			.replace(TERMINATE_BACKEND_FUNCTION, generatedFunctionName("terminate")));
	}

	private String rewrite(String sql, Pattern names) {
		return names.matcher(sql).replaceAll((match) -> {
			String precedingKeyword = match.group(1);
			String name = match.group(2);
			boolean relation = this.shardNamesByTable.containsKey(name) || this.viewDefinitionsByName.containsKey(name);
			boolean needsAlias = relation && precedingKeyword != null
					&& !ALIAS.matcher(sql).region(match.end(), sql.length()).lookingAt();
			return Matcher.quoteReplacement(
					Objects.toString(precedingKeyword, "") + nameOnShard(name) + (needsAlias ? " as " + name : ""));
		});
	}

	private String nameOnShard(String name) {
		String view = this.viewDefinitionsByName.get(name);
		if (view != null) {
			return "(" + rewriteFunctionBody(view) + ")";
		}
		return this.shardNamesByTable.getOrDefault(name,
				needsCopyForShards(name) ? generatedFunctionName(name) : this.schemaPrefix + name);
	}

}
