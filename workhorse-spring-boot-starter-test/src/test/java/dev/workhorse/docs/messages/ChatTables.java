package dev.workhorse.docs.messages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The inbox as {@code docs/recipes/messages.md} shows it, and a transcript of the handled
 * messages.
 */
class ChatTables {

	private final JdbcTemplate jdbc;

	ChatTables(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	void create() throws IOException {
		this.jdbc.execute(Files.readString(Path.of("../docs/recipes/messages.md")).split("```(sql)?", -1)[3]);
		this.jdbc.execute("create table transcript (seq bigserial, chat text, text text)");
	}

	void drop() {
		this.jdbc.execute("drop table inbox, transcript");
	}

	List<String> transcript(String chat) {
		return this.jdbc.queryForList("select text from transcript where chat = ? order by seq", String.class, chat);
	}

}
