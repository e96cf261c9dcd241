package dev.workhorse.compatibility;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.testsupport.Polling;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.datasource.AbstractDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with one job store that works and one whose database does not exist.
 */
@EnableAutoConfiguration
class ProbedStores implements JobStores {

	private final DataSource missing = new AbstractDataSource() {

		@Override
		public Connection getConnection() throws SQLException {
			throw new SQLException("The database does not exist");
		}

		@Override
		public Connection getConnection(String username, String password) throws SQLException {
			return getConnection();
		}

	};

	static Set<String> callRoutes(String url) {
		// Its own client, so that answers from before the first count are not recorded.
		Responses early = new Responses(url, Map.of());
		Polling.await("the counts").until(() -> early.get("/actuator/workhorse/stores").path("totals").has("ready"));
		Polling.await("health details")
			.until(() -> early.get("/actuator/health/workhorse").at("/details/unhandledTypes/0").has("store"));
		String job = early.get("/actuator/workhorse/jobs?store=working").at("/items/0/id").asString();
		Responses responses = new Responses(url, Map.of("job", job));
		responses.get("/actuator/workhorse/stores");
		responses.get("/actuator/workhorse/jobs/{job}?store=*");
		responses.send("POST /actuator/workhorse/bulk-actions?store=* erase",
				responses.post("/actuator/workhorse/bulk-actions?store=*").body(Map.of("action", "erase", "q", job)));
		responses.get("/actuator/workhorse/jobs?store=working");
		responses.act("/actuator/workhorse/queues/idle?store=working", "pause");
		responses.act("/actuator/workhorse/part-pauses/idle?store=working", "pause", Map.of("type", "unhandled"));
		responses.get("/actuator/workhorse/part-pauses?store=working");
		assertThat(responses.get("/actuator/health/workhorse").at("/details/failingStores")).isNotEmpty();
		assertThat(responses.refused()).isEmpty();
		return responses.lines();
	}

	@Override
	public List<JobStore> all() {
		return List.of(JobStore.named("working").inSchema("tenant"),
				JobStore.named("failing").inDatabase(this.missing));
	}

	@Override
	public String current() {
		return "working";
	}

	@Override
	public <T> T callIn(String store, Callable<T> work) throws Exception {
		return work.call();
	}

}
