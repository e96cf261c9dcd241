package dev.workhorse.autoconfigure;

import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * Customizes the builder after the properties have been applied. Beans of this type are
 * called in order. Do not set the {@code DataSource}, schema or schema mode here, because
 * the schema is prepared earlier.
 */
@FunctionalInterface
public interface WorkhorseCustomizer {

	/**
	 * Configure the job store.
	 * @param builder the builder, with the properties applied
	 */
	void customize(WorkhorseBuilder builder);

}
