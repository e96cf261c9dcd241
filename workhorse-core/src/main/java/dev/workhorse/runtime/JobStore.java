package dev.workhorse.runtime;

import java.util.Objects;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * The name and location of one of several {@link JobStores}. It is immutable.
 */
public final class JobStore {

	private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,99}");

	private final String name;

	private final @Nullable DataSource dataSource;

	private final @Nullable String schema;

	/**
	 * Whether the store's schema also has the application's own tables.
	 */
	private final boolean sharesSchema;

	private JobStore(String name, @Nullable DataSource dataSource, @Nullable String schema, boolean sharesSchema) {
		this.name = name;
		this.dataSource = dataSource;
		this.schema = schema;
		this.sharesSchema = sharesSchema;
	}

	/**
	 * Describe a store in the configured database and schema.
	 * @param name 1 to 100 letters, digits, dots, hyphens and underscores, starting with
	 * a letter or digit
	 * @return the store
	 */
	public static JobStore named(String name) {
		if (!VALID_NAME.matcher(name).matches()) {
			throw new InvalidRequestException("name",
					"1 to 100 letters, digits, dots, hyphens and underscores, starting with a letter or digit",
					"'" + PrintableText.of(name) + "'");
		}
		return new JobStore(name, null, null, false);
	}

	/**
	 * Keep the store in another database. Stores with the same instance share threads and
	 * connections.
	 * @param dataSource always connects to that database, whichever tenant is current
	 * @return a changed copy
	 */
	public JobStore inDatabase(DataSource dataSource) {
		return new JobStore(this.name, Objects.requireNonNull(dataSource, "'dataSource' must not be null"), this.schema,
				this.sharesSchema);
	}

	/**
	 * Keep the store in a schema that has no other tables.
	 * @param schema a plain lower-case identifier
	 * @return a changed copy
	 */
	public JobStore inSchema(String schema) {
		return new JobStore(this.name, this.dataSource, WorkhorseBuilder.checkSchema(schema), false);
	}

	/**
	 * Keep the store in a schema that also has the application's tables. The store is not
	 * created if one of its names, such as {@code job} or {@code event}, is taken.
	 * @param schema a plain lower-case identifier
	 * @return a changed copy
	 */
	public JobStore inSharedSchema(String schema) {
		return new JobStore(this.name, this.dataSource, WorkhorseBuilder.checkSchema(schema), true);
	}

	/**
	 * Return the name.
	 * @return the name
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Return the store's own {@code DataSource}.
	 * @return the {@code DataSource}, or {@code null} for the configured one
	 */
	public @Nullable DataSource dataSource() {
		return this.dataSource;
	}

	/**
	 * Return the store's own schema.
	 * @return the schema, or {@code null} for the configured one
	 */
	public @Nullable String schema() {
		return this.schema;
	}

	/**
	 * Whether the store's schema also has the application's own tables.
	 */
	boolean sharesSchema() {
		return this.sharesSchema;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof JobStore store && this.name.equals(store.name)
				&& Objects.equals(this.dataSource, store.dataSource) && Objects.equals(this.schema, store.schema)
				&& this.sharesSchema == store.sharesSchema;
	}

	@Override
	public int hashCode() {
		return this.name.hashCode();
	}

	@Override
	public String toString() {
		return this.name;
	}

}
