package dev.workhorse.docs.agent;

import org.springframework.ai.chat.model.ToolContext;
import org.springframework.ai.tool.annotation.Tool;
import org.springframework.stereotype.Component;

// tag::tools[]
@Component
class OrderTools {

	private final Shop shop;

	OrderTools(Shop shop) {
		this.shop = shop;
	}

	@Tool(description = "Find out where the customer's order is")
	String track(ToolContext context) {
		return this.shop.track((Long) context.getContext().get("order"));
	}

	@Tool(description = "Refund an amount of the customer's order")
	String refund(Long cents, ToolContext context) {
		if (cents == null || cents <= 0) {
			throw new RefusedException("Give a positive amount");
		}
		String key = (String) context.getContext().get("key");
		return this.shop.refund(key, (Long) context.getContext().get("order"), cents);
	}

}
// end::tools[]
