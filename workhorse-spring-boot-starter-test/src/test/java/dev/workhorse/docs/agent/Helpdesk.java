package dev.workhorse.docs.agent;

import java.util.HashMap;
import java.util.Map;

class Helpdesk {

	final Map<Long, String> assigned = new HashMap<>();

	void assignToPerson(long ticket, String reason) {
		this.assigned.put(ticket, reason);
	}

}
