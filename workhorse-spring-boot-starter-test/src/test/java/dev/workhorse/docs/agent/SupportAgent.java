package dev.workhorse.docs.agent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.WaitTimeoutException;
import tools.jackson.core.JacksonException;

import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.AssistantMessage.ToolCall;
import org.springframework.ai.chat.messages.Message;
import org.springframework.ai.chat.messages.ToolResponseMessage;
import org.springframework.ai.chat.messages.ToolResponseMessage.ToolResponse;
import org.springframework.ai.chat.messages.UserMessage;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ToolContext;
import org.springframework.ai.chat.prompt.Prompt;
import org.springframework.ai.model.tool.ToolCallingChatOptions;
import org.springframework.ai.support.ToolCallbacks;
import org.springframework.ai.tool.ToolCallback;
import org.springframework.ai.tool.execution.ToolExecutionException;
import org.springframework.stereotype.Component;

// tag::loop[]
@Component
class SupportAgent {

	private final ChatModel model;

	private final List<ToolCallback> tools;

	private final Helpdesk helpdesk;

	SupportAgent(ChatModel model, OrderTools tools, Helpdesk helpdesk) {
		this.model = model;
		this.tools = List.of(ToolCallbacks.from(tools));
		this.helpdesk = helpdesk;
	}

	@JobHandler
	String solve(Ticket ticket, JobContext job) {
		List<Message> messages = new ArrayList<>(List.of(new UserMessage(ticket.text())));
		for (int round = 1; round <= 20; round++) {
			Reply reply = job.effect("model-" + round, Reply.class, () -> callModel(messages));
			if (reply.calls().isEmpty()) {
				return reply.text();
			}
			List<ToolResponse> results = new ArrayList<>();
			for (ToolCall call : reply.calls()) {
				String step = round + "." + (results.size() + 1);
				results.add(new ToolResponse(call.id(), call.name(), useTool(ticket, call, step, job)));
			}
			messages.add(AssistantMessage.builder().content(reply.text()).toolCalls(reply.calls()).build());
			messages.add(ToolResponseMessage.builder().responses(results).build());
		}
		throw new PermanentFailureException("No answer after 20 rounds");
	}

	private Reply callModel(List<Message> messages) {
		var options = ((ToolCallingChatOptions) this.model.getOptions()).mutate().toolCallbacks(this.tools).build();
		AssistantMessage message = this.model.call(new Prompt(messages, options)).getResult().getOutput();
		return new Reply(message.getText(), message.getToolCalls());
	}
	// end::loop[]

	// tag::tool[]
	private String useTool(Ticket ticket, ToolCall call, String step, JobContext job) {
		if (call.name().equals("refund") && !isApproved(ticket, call, step, job)) {
			return "Error: This was not approved";
		}
		var context = new ToolContext(Map.of("order", ticket.order(), "key", job.jobId() + "/" + step));
		try {
			return job.effect("tool-" + step, String.class, () -> callTool(call, context));
		}
		catch (ToolExecutionException ex) {
			if (ex.getCause() instanceof RefusedException || ex.getCause() instanceof JacksonException) {
				return "Error: " + ex.getMessage(); // nothing has happened
			}
			throw ex; // the outcome is unknown, so retry with the same key
		}
	}

	private String callTool(ToolCall call, ToolContext context) {
		for (ToolCallback tool : this.tools) {
			if (tool.getToolDefinition().name().equals(call.name())) {
				return tool.call(call.arguments(), context);
			}
		}
		return "Error: There is no such tool";
	}
	// end::tool[]

	// tag::ask[]
	boolean isApproved(Ticket ticket, ToolCall call, String step, JobContext job) {
		try {
			Request request = new Request(ticket.order(), call.name(), call.arguments());
			return job.ask("approve-" + step, request, Decision.class, Duration.ofDays(3)).approved();
		}
		catch (WaitTimeoutException ex) {
			return false;
		}
	}
	// end::ask[]

	// tag::cancel[]
	@JobFailureHandler(onCancel = true)
	void handOver(Ticket ticket, JobFailure failure) {
		this.helpdesk.assignToPerson(ticket.id(), failure.errorMessage());
	}
	// end::cancel[]

	// tag::loop[]

	@JobType(value = "ticket.solve", ttl = "30d")
	record Ticket(@JobKey long id, long order, String text) {
	}

	record Reply(String text, List<ToolCall> calls) {
	}
	// end::loop[]
	// tag::ask[]

	record Request(long order, String tool, String arguments) {
	}

	record Decision(boolean approved) {
	}
	// end::ask[]
	// tag::loop[]

}
// end::loop[]
