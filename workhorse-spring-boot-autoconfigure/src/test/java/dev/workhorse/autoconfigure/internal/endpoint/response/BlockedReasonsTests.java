package dev.workhorse.autoconfigure.internal.endpoint.response;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.autoconfigure.internal.endpoint.response.BlockedReasons.BlockedReason;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BlockedReasons}.
 */
class BlockedReasonsTests {

	@Test
	void eventFilterKeepsTheNullMembersThatActuatorWouldLeaveOut() throws Exception {
		Object filter = new ValueMasker(List.of(), true).maskEventFilter("{\"/voucher\": null}");
		BlockedReason reason = new BlockedReason("event", "default", "order.paid", filter, null, null, null, null, null,
				false, null, false, null);
		assertThat(new JsonMapper().setDefaultPropertyInclusion(Include.NON_NULL).writeValueAsString(reason))
			.contains("\"filter\":{\"/voucher\":null}")
			.doesNotContain("concurrencyKey");
	}

}
