package dev.workhorse.testsupport;

import java.util.function.Consumer;

import javax.sql.DataSource;

/**
 * Gives the core's tests plain PostgreSQL.
 */
final class PlainDatabases implements DatabaseVariant {

	@Override
	public TestDatabase create(Consumer<DataSource> migration) {
		return TestDatabase.create("core", migration);
	}

	/**
	 * The movable clock is part of the template, because installing it would count as a
	 * change of the schema.
	 */
	@Override
	public TestDatabase borrow(Consumer<DataSource> migration) {
		return TestDatabase.borrow("core_with_clock", migration.andThen(DatabaseClock::install));
	}

}
