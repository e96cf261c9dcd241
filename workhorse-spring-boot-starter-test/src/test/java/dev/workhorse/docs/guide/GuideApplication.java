package dev.workhorse.docs.guide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The shop of {@code docs/getting-started.md}, with the tables that the page shows.
 */
@SpringBootApplication(proxyBeanMethods = false)
class GuideApplication {

	@Bean
	ApplicationRunner createTables(JdbcTemplate jdbc) throws IOException {
		String guide = Files.readString(Path.of("../docs/getting-started.md"));
		return (arguments) -> jdbc.execute(guide.split("```sql", 2)[1].split("```", 2)[0]);
	}

}
