package com.example.greetings;

import dev.workhorse.Queue;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.test.postgres.EmbeddedPostgresConfiguration;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@AutoConfigureWorkhorse(strict = true)
@Import(EmbeddedPostgresConfiguration.class)
class GreetingsTests {

	@Test
	void testerRunsAJob(@Autowired Queue queue, @Autowired JobTester jobs, @Autowired Greetings greetings) {
		queue.enqueue("greeting", "Ada");
		jobs.runDue();
		assertThat(greetings.greeted()).containsExactly("Ada");
	}

}
