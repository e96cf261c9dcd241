package dev.workhorse.autoconfigure;

import java.lang.reflect.Type;

import dev.workhorse.WorkhorseException;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.InitializingBean;

/**
 * Creates or checks Workhorse's schema as soon as this bean is initialized. It counts as
 * a database initializer, like the application's own migrations, so Spring Boot creates
 * every bean that uses the database after it.
 */
final class WorkhorseSchemaInitializer implements InitializingBean {

	/**
	 * A placeholder codec. Preparing a schema needs no codec, and the default codec is
	 * slow to create.
	 */
	static final PayloadCodec NO_CODEC = new PayloadCodec() {

		@Override
		public String write(@Nullable Object value) {
			throw new UnsupportedOperationException();
		}

		@Override
		public @Nullable Object read(String json, Type type) {
			throw new UnsupportedOperationException();
		}

	};

	private final Workhorse workhorse;

	/**
	 * Create an initializer.
	 * @param workhorse a separate instance that only prepares the schema; the main
	 * instance cannot be used, because its codec and listeners may themselves need a
	 * prepared database
	 */
	WorkhorseSchemaInitializer(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	@Override
	public void afterPropertiesSet() {
		if (Internals.of(this.workhorse).hasStores()) {
			// With several job stores, prepare no schema here, because the list of stores
			// may itself come from a database table. Each store prepares its schema when
			// it starts or is first used.
			return;
		}
		try {
			this.workhorse.prepareSchema();
		}
		catch (WorkhorseException ex) {
			throw StartupException.of(ex);
		}
	}

}
