package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The result of all checks. The endpoint returns this record as JSON.
 *
 * @param node the name of the node that ran them
 * @param open how many checks are open
 * @param checks the checks that concern the node, open ones first
 */
public record GoLiveReport(String node, long open, List<Entry> checks) {

	static GoLiveReport of(String node, List<Entry> entries) {
		List<Entry> sorted = Stream.of(Finding.Status.values())
			.flatMap((status) -> entries.stream().filter((entry) -> entry.has(status)))
			.toList();
		return new GoLiveReport(node, entries.stream().filter((entry) -> entry.has(Finding.Status.OPEN)).count(),
				sorted);
	}

	List<String> namesOf(Finding.Status status) {
		return this.checks.stream().filter((entry) -> entry.has(status)).map(Entry::name).toList();
	}

	/**
	 * The result of one check.
	 *
	 * @param name the name of the check
	 * @param status the label of its status
	 * @param found what the node has read, or why it could not
	 * @param fix what to do or to look at, or {@code null} if the check is met
	 * @param snippets the parts of the fix that can be copied, in their order
	 */
	@JsonInclude(JsonInclude.Include.NON_EMPTY)
	public record Entry(String name, String status, String found, @Nullable String fix, List<String> snippets) {

		static Entry of(String name, Finding finding, boolean accepted) {
			Fix fix = finding.fix();
			if (fix == null) {
				return new Entry(name, finding.status().label(), finding.found(), null, List.of());
			}
			Finding.Status status = (accepted) ? Finding.Status.ACCEPTED : finding.status();
			return new Entry(name, status.label(), finding.found(), fix.text(), fix.snippets());
		}

		boolean has(Finding.Status status) {
			return this.status.equals(status.label());
		}

	}

}
