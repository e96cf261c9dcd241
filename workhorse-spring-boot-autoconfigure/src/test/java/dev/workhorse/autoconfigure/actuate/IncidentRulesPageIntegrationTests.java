package dev.workhorse.autoconfigure.actuate;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Gives the page's scripts rare mixes of issues. Each resulting row is named by the issue
 * whose step is next, and by the pause that it asks for first.
 */
@Tag(Kind.BROWSER)
class IncidentRulesPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false");

	private static final String ROWS = """
			async (names) => {
			  const { incidents } = await import('/actuator/workhorse/page/incidents.js');
			  const { missingPause, nextIssue } = await import('/actuator/workhorse/page/hang.js');
			  const issue = (kind, rest) => ({ kind, type: 'pdf', page: { situation: kind, urgency: 'attention' }, ...rest });
			  const key = { kind: 'key', measure: 'failures', queue: 'a' };
			  const timeout = { errorType: 'java.util.concurrent.TimeoutException' };
			  const samples = (jobId) => ({
			    lingering: issue('lingering-handler', { queue: 'a', details: { jobId } }),
			    elsewhere: issue('lingering-handler', { queue: 'b', details: { jobId } }),
			    released: issue('released-handler', { queue: 'a' }),
			    slowKey: issue('late', { queue: 'a', type: null, culprit: key }),
			    timeouts: issue('retrying', { details: timeout }),
			    keyTimeouts: issue('failed', { details: timeout, culprit: key }),
			    mailTimeouts: issue('retrying', { type: 'mail', details: timeout }),
			    bug: issue('retrying', { details: { errorType: 'java.lang.Error' } }),
			    held: issue('held', { queue: 'a' }),
			    behindHeld: issue('late', { queue: 'a', type: null, blocker: { type: 'pdf', held: true } }),
			    behindOther: issue('late', { queue: 'a', type: null, blocker: { type: 'pdf', held: false } }),
			    ofOlderNode: issue('paused', { page: undefined }),
			  });
			  return incidents(names.split(' ').map((name, id) => ({ summary: name, advice: {}, ...samples(id)[name] })))
			    .map((each) => [nextIssue(each.issues).summary, missingPause(each, [])?.what].filter(Boolean).join(': '))
			    .join(', ');
			}""";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			lingering lingering                  | lingering
			lingering timeouts                   | lingering
			lingering lingering timeouts         | lingering: pdf
			lingering lingering keyTimeouts      | lingering: their key
			lingering elsewhere bug mailTimeouts | lingering, elsewhere, bug, mailTimeouts
			released timeouts                    | timeouts
			slowKey keyTimeouts                  | slowKey
			behindHeld held                      | held
			behindOther held                     | behindOther, held
			ofOlderNode                          | ofOlderNode
			""")
	void onlyIssuesWithOneCauseShareARow(String issues, String rows) throws Exception {
		page.open("").awaitText("There are no jobs yet");
		assertThat(page.browser().run("(" + ROWS + ")('" + issues + "')").asText()).isEqualTo(rows);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

}
