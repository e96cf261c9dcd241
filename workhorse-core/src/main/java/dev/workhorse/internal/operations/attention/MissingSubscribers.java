package dev.workhorse.internal.operations.attention;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import dev.workhorse.operations.DeclaredSubscription;

/**
 * Says what to do about the jobs of a subscriber that no live node has. Deploying its
 * handler can be harmful, because another subscriber may have taken over its work.
 */
final class MissingSubscribers {

	private static final int MAX_NAMES = 5;

	private final List<DeclaredSubscription> subscriptions;

	MissingSubscribers(List<DeclaredSubscription> subscriptions) {
		this.subscriptions = subscriptions;
	}

	/**
	 * Return the advice for a type, unless it has never subscribed to an event.
	 */
	Optional<Advice> nextStep(String type) {
		List<DeclaredSubscription> all = this.subscriptions.stream()
			.filter((each) -> each.type().equals(type))
			.toList();
		if (all.isEmpty()) {
			return Optional.empty();
		}
		List<DeclaredSubscription> active = all.stream().filter((each) -> each.endedAt() == null).toList();
		if (active.isEmpty()) {
			return Optional
				.of(NextStep.SUBSCRIPTION_ENDED.advice().because("It no longer subscribes to " + describe(all)));
		}
		Advice advice = NextStep.SUBSCRIBER_GONE.advice().because("It still subscribes to " + describe(active));
		List<String> lastOf = active.stream()
			.filter((own) -> otherSubscribers(own).isEmpty())
			.map((own) -> "'" + own.event() + "'")
			.toList();
		return Optional
			.of((lastOf.isEmpty()) ? advice : advice.after(NextStep.LAST_SUBSCRIPTION.advice(firstFew(lastOf))));
	}

	private String describe(List<DeclaredSubscription> ofType) {
		return firstFew(ofType.stream().map(this::eventWithOtherSubscribers).toList()) + ".";
	}

	private String eventWithOtherSubscribers(DeclaredSubscription own) {
		List<String> others = otherSubscribers(own);
		return "'%s' (other subscribers: %s)".formatted(own.event(), (others.isEmpty()) ? "none" : firstFew(others));
	}

	private List<String> otherSubscribers(DeclaredSubscription own) {
		return this.subscriptions.stream()
			.filter((each) -> each.event().equals(own.event()) && !each.equals(own) && each.endedAt() == null)
			// The newest is the most likely successor.
			.sorted(Comparator.comparing(DeclaredSubscription::declaredAt).reversed())
			.map(DeclaredSubscription::type)
			.toList();
	}

	private static String firstFew(List<String> names) {
		String first = names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
		return (names.size() > MAX_NAMES) ? first + " and " + (names.size() - MAX_NAMES) + " more" : first;
	}

}
