package dev.workhorse.docs.messages;

import java.util.List;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

class ChatSessions {

	private final JdbcTemplate jdbc;

	private final Conductor conductor;

	ChatSessions(JdbcTemplate jdbc, Conductor conductor) {
		this.jdbc = jdbc;
		this.conductor = conductor;
	}

	// tag::session[]
	@Transactional
	public void receive(String messageId, String chat, String text) {
		String insert = "insert into inbox (id, chat, text) values (?, ?, ?) on conflict do nothing";
		if (this.jdbc.update(insert, messageId, chat, text) == 1) {
			this.conductor.invoke("chat.session", chat, InvokeOptions.latest(chat));
		}
	}

	@JobHandler(value = "chat.session", transactional = true)
	public void session(String chat) {
		String open = "select id from inbox where chat = ? and not handled order by seq";
		List<String> ids = this.jdbc.queryForList(open, String.class, chat);
		for (String id : ids) {
			handle(id);
			this.jdbc.update("update inbox set handled = true where id = ?", id);
		}
	}
	// end::session[]

	/**
	 * Append the message to a transcript, where doing it twice would show.
	 */
	private void handle(String id) {
		this.jdbc.update("insert into transcript (chat, text) select chat, text from inbox where id = ?", id);
	}

}
