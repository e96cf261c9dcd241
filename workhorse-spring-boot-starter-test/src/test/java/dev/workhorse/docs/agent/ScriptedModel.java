package dev.workhorse.docs.agent;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.AssistantMessage.ToolCall;
import org.springframework.ai.chat.messages.ToolResponseMessage;
import org.springframework.ai.chat.messages.ToolResponseMessage.ToolResponse;
import org.springframework.ai.chat.model.ChatModel;
import org.springframework.ai.chat.model.ChatResponse;
import org.springframework.ai.chat.model.Generation;
import org.springframework.ai.chat.prompt.ChatOptions;
import org.springframework.ai.chat.prompt.Prompt;
import org.springframework.ai.model.tool.ToolCallingChatOptions;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A fake that reads the ticket as its script. Each line is a round, with calls such as
 * {@code refund 500 & track}. After the last, it answers with the results that it was
 * given, one on each line.
 */
class ScriptedModel implements ChatModel {

	int calls;

	@Override
	public ChatOptions getOptions() {
		return ToolCallingChatOptions.builder().model("scripted").build();
	}

	@Override
	public ChatResponse call(Prompt prompt) {
		this.calls++;
		assertThat(((ToolCallingChatOptions) prompt.getOptions()).getToolCallbacks()).hasSize(2);
		List<String> script = prompt.getUserMessage().getText().lines().toList();
		int round = prompt.getInstructions().size() / 2;
		AssistantMessage message = (round < script.size()) ? callTools(script.get(round)) : listResults(prompt);
		return new ChatResponse(List.of(new Generation(message)));
	}

	private static AssistantMessage callTools(String line) {
		return AssistantMessage.builder()
			.toolCalls(Stream.of(line.split(" & ")).map(ScriptedModel::toCall).toList())
			.build();
	}

	private static ToolCall toCall(String text) {
		String[] words = text.split(" ", 2);
		String arguments = (words.length == 2) ? "{\"cents\":" + words[1] + "}" : "{}";
		return new ToolCall(UUID.randomUUID().toString(), "function", words[0], arguments);
	}

	private static AssistantMessage listResults(Prompt prompt) {
		return new AssistantMessage(prompt.getInstructions()
			.stream()
			.filter(ToolResponseMessage.class::isInstance)
			.flatMap((message) -> ((ToolResponseMessage) message).getResponses().stream())
			.map(ToolResponse::responseData)
			.map((result) -> result.replace("\"", "").lines().findFirst().orElseThrow())
			.collect(Collectors.joining("\n")));
	}

}
