package dev.workhorse.autoconfigure.internal.golive;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.runtime.Workhorse;
import org.postgresql.Driver;

import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * Runs the check in an application that has none of the optional libraries.
 */
public final class BareJvm {

	private BareJvm() {
	}

	public static void main(String[] args) {
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.registerBean(DataSource.class, () -> new SimpleDriverDataSource(new Driver(), args[0]));
			context.registerBean(Shop.Bookings.class);
			context.register(WorkhorseAutoConfiguration.class);
			context.refresh();
			new GoLive(context, context.getBean(Workhorse.class)).run()
				.checks()
				.forEach((check) -> System.out.println(check.name() + ": " + check.status() + ": " + check.found()));
		}
	}

}
