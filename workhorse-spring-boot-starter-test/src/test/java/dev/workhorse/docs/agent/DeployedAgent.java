package dev.workhorse.docs.agent;

import dev.workhorse.handler.JobContext;

import org.springframework.ai.chat.messages.AssistantMessage.ToolCall;
import org.springframework.ai.chat.model.ChatModel;

/**
 * The agent in the version that a test has deployed.
 */
class DeployedAgent extends SupportAgent {

	private final Shop shop;

	Version version = Version.FIRST;

	DeployedAgent(ChatModel model, OrderTools tools, Helpdesk helpdesk, Shop shop) {
		super(model, tools, helpdesk);
		this.shop = shop;
	}

	@Override
	boolean isApproved(Ticket ticket, ToolCall call, String step, JobContext job) {
		if (this.version == Version.GUARDED) {
			// tag::changed[]
			if (job.changed("checks-disputes-" + step)
					&& job.effect("dispute-" + step, Boolean.class, () -> this.shop.isDisputed(ticket.order()))) {
				return false;
			}
			// end::changed[]
		}
		if (this.version == Version.UNGUARDED
				&& job.effect("dispute-" + step, Boolean.class, () -> this.shop.isDisputed(ticket.order()))) {
			return false;
		}
		return super.isApproved(ticket, call, step, job);
	}

	enum Version {

		FIRST, UNGUARDED, GUARDED

	}

}
