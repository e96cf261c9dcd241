package dev.workhorse.internal.wakeup;

import java.util.UUID;

/**
 * Connects the wake-ups of one job store with those on other nodes.
 *
 * @param name the name of the channel, which is the store's schema
 * @param wakeUps the wake-ups on this node
 * @param notifier sends the hints
 */
record Channel(String name, WakeUps wakeUps, Notifier notifier) implements WakeUps.Listener {

	@Override
	public void onReady(String queue, Lead lead) {
		this.notifier.send(this.name, new Hint(Hint.Kind.READY, queue, lead));
	}

	@Override
	public void onRemoved(Lead lead) {
		this.notifier.send(this.name, new Hint(Hint.Kind.REMOVED, "", lead));
	}

	@Override
	public void onAwaited(UUID jobId) {
		this.notifier.hurry(this.name);
	}

	@Override
	public void onRecall() {
		this.notifier.send(this.name, new Hint(Hint.Kind.RECALL));
	}

	@Override
	public void onEvent() {
		this.notifier.send(this.name, new Hint(Hint.Kind.EVENTS));
	}

	@Override
	public void onSignal() {
		this.notifier.send(this.name, new Hint(Hint.Kind.SIGNAL));
	}

	@Override
	public void onChange() {
		this.notifier.send(this.name, new Hint(Hint.Kind.CHANGE));
	}

	void receive(Hint hint) {
		this.wakeUps.received(this, hint::deliverTo);
	}

}
