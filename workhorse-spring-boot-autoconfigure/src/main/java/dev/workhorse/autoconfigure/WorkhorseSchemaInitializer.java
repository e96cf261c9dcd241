package dev.workhorse.autoconfigure;

import java.lang.reflect.Type;

import dev.workhorse.WorkhorseException;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.InitializingBean;

/**
 * Prepares the schema as soon as it is created. A database initializer like the
 * application's own migrations, so that every bean that uses the database comes after it.
 */
final class WorkhorseSchemaInitializer implements InitializingBean {

	/** Preparing a schema needs no codec, and the default one is slow to create. */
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
	 * @param workhorse knows the schema; not the one that accepts and runs jobs, whose
	 * codec and listeners may themselves need a prepared database
	 */
	WorkhorseSchemaInitializer(Workhorse workhorse) {
		this.workhorse = workhorse;
	}

	@Override
	public void afterPropertiesSet() {
		if (this.workhorse.hasStores()) {
			// each is prepared when it starts or is first used, since the list may come
			// from a table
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
