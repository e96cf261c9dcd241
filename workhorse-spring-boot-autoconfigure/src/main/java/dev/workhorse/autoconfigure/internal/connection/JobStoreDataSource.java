package dev.workhorse.autoconfigure.internal.connection;

import javax.sql.DataSource;

import dev.workhorse.JobStoreException;
import dev.workhorse.autoconfigure.internal.startup.StartupException;
import dev.workhorse.internal.operations.reports.StarterWiring;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;

/**
 * The application's {@code DataSource} that stores the jobs. This wrapper is a bean, so
 * that the {@code DataSource} is chosen in one place, and an ambiguous choice fails
 * there.
 */
public final class JobStoreDataSource {

	private final DataSource dataSource;

	JobStoreDataSource(DataSource dataSource) {
		this.dataSource = dataSource;
	}

	public static JobStoreDataSource choose(ObjectProvider<DataSource> annotated, ObjectProvider<DataSource> all) {
		try {
			DataSource dataSource = annotated.getIfAvailable();
			DataSource chosen = (dataSource != null) ? dataSource : all.getObject();
			StarterWiring.refuseIfScoped(chosen);
			return new JobStoreDataSource(chosen);
		}
		catch (JobStoreException ex) {
			throw StartupException.of(ex);
		}
		catch (NoUniqueBeanDefinitionException ex) {
			throw new StartupException(
					"Workhorse needs one DataSource, but there are several and none is primary: "
							+ ex.getBeanNamesFound(),
					"mark the one for jobs with @WorkhorseDataSource, or the application's main one " + "with @Primary",
					ex);
		}
	}

	/**
	 * The {@code DataSource}.
	 * @return the bean as the application declares it
	 */
	public DataSource get() {
		return this.dataSource;
	}

}
