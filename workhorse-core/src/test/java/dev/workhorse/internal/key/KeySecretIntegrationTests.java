package dev.workhorse.internal.key;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.WorkhorseException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Race;
import dev.workhorse.testsupport.StatementCounter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The secret that keys are hashed with: the application's, or the one of the schema.
 */
class KeySecretIntegrationTests {

	private static final EnqueueOptions KEY = EnqueueOptions.idempotencyKey("order-7");

	@AutoClose
	private final CoreDatabase database = CoreDatabase.create();

	@Test
	void digestOfAGuessableKeyCannotBeComputedWithoutTheDatabase() throws NoSuchAlgorithmException {
		Workhorse node = node(null);
		node.queue().enqueue("type", 1, KEY);
		String digest = node.jobs().explain("default", "order-7").digest();
		byte[] guess = "enqueue\0default\0order-7".getBytes(StandardCharsets.UTF_8);
		assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(guess)))
			.doesNotStartWith(digest);
		try (CoreDatabase other = CoreDatabase.create()) {
			other.jdbc().update("update workhorse.key_secret set generated = default");
			assertThat(other.builder().build().jobs().explain("default", "order-7").digest()).isNotEqualTo(digest);
		}
	}

	@ParameterizedTest
	@CsvSource({ ",", "one,one" })
	void nodesWithTheSameSecretRecogniseEachOthersKeys(@Nullable String one, @Nullable String other) {
		UUID first = node(one).queue().enqueue("type", 1, KEY);
		assertThat(node(other).queue().enqueue("type", 1, KEY)).isEqualTo(first);
		start(node(other));
	}

	@ParameterizedTest
	@CsvSource({ ", one, 'the secret stored in the schema, but this node has a workhorse.keys.pepper'",
			"one, , 'a workhorse.keys.pepper, but this node has none'",
			"one, two, 'a different workhorse.keys.pepper than this node has'" })
	void nodeWithAnotherSecretDoesNotStartAndSaysWhatToDo(@Nullable String one, @Nullable String other, String why) {
		start(node(one));
		UUID first = node(one).queue().enqueue("type", 1, KEY);
		Workhorse stranger = node(other);
		String message = refusal(stranger);
		assertThat(message).contains("'workhorse'", why, "give every node the same", "forgets all live keys");
		assertThat(Internals.of(stranger).isRunning()).isFalse();
		assertThatExceptionOfType(WorkhorseException.class).isThrownBy(() -> stranger.queue().enqueue("type", 1, KEY))
			.withMessage(message);

		this.database.jdbc().execute(statementIn(message));
		start(stranger);
		assertThat(stranger.queue().enqueue("type", 1, KEY)).isNotEqualTo(first);
		refusal(node(one));
	}

	@Test
	void ofSeveralSecretsAtOnceOneIsTaken() {
		Race.Outcomes<String> outcomes = Race.of(6).run((index) -> {
			String pepper = "pepper " + index;
			node(pepper).queue().enqueue("type", 1, EnqueueOptions.idempotencyKey(pepper));
			return pepper;
		});
		assertThat(outcomes.values()).hasSize(1);
		assertThat(outcomes.failures()).hasSize(5)
			.allSatisfy((failure) -> assertThat(failure).hasMessageContaining("a different workhorse.keys.pepper"));
		assertThat(this.database.count("job")).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "true, true", "true, false", "false, true", "false, false" })
	void firstKeyInsideATransactionNeedsNoFurtherConnection(boolean autoCommit, boolean started) {
		HikariDataSource pool = this.database.database().newDataSource((config) -> {
			config.setAutoCommit(autoCommit);
			config.setMaximumPoolSize(1);
			config.setConnectionTimeout(1_000);
		});
		if (started) {
			start(node(null));
		}
		Queue queue = Workhorse.builder(pool).build().queue();
		TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
		UUID first = transaction.execute((status) -> queue.enqueue("type", 1, KEY));
		assertThat(queue.enqueue("type", 1, KEY)).isEqualTo(first);
		assertThat(node(null).queue().enqueue("type", 1, KEY)).isEqualTo(first);
	}

	@Test
	void batchInsideATransactionAsksForTheSecretOnce() {
		StatementCounter counter = this.database.countStatements();
		Queue queue = Workhorse.builder(counter.dataSource()).build().queue();
		List<EnqueueRequest> requests = IntStream.range(0, 1_000)
			.mapToObj((i) -> new EnqueueRequest("type", i, EnqueueOptions.idempotencyKey("key " + i)))
			.toList();
		new TransactionTemplate(new DataSourceTransactionManager(counter.dataSource()))
			.executeWithoutResult((status) -> queue.enqueueAll(requests));
		assertThat(counter.statements()).isLessThan(10);
	}

	@Test
	void secretThatWasOnlyUsedInATransactionYieldsToThatOfANodeThatStarts() {
		Queue early = node("one").queue();
		this.database.transaction().executeWithoutResult((status) -> {
			early.enqueue("type", 1, KEY);
			status.setRollbackOnly();
		});
		start(node("two"));
		assertThatExceptionOfType(WorkhorseException.class).isThrownBy(() -> early.enqueue("type", 1, KEY))
			.withMessageContaining("a different workhorse.keys.pepper");
	}

	@Test
	void lostSecretIsMadeAgainByTheStatementThatTheMessageNames() {
		node(null).queue().enqueue("type", 1, KEY);
		this.database.jdbc().update("delete from workhorse.key_secret");
		Workhorse node = node(null);
		this.database.jdbc().execute(statementIn(refusal(node)));
		start(node);
	}

	@Test
	void pepperMustNotBeBlank() {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> node(""))
			.withMessageContaining("'pepper'");
		assertThatExceptionOfType(WorkhorseException.class).isThrownBy(() -> start(node(" ")))
			.withMessageContaining("'pepper' is blank");
		assertThatCode(() -> start(node("secret"))).doesNotThrowAnyException();
	}

	@Test
	void databaseThatIsAwayDoesNotKeepANodeFromStarting() {
		try (HikariDataSource nowhere = new HikariDataSource()) {
			nowhere.setJdbcUrl("jdbc:postgresql://localhost:1/nowhere");
			nowhere.setInitializationFailTimeout(-1);
			nowhere.setConnectionTimeout(250);
			Workhorse node = Workhorse.builder(nowhere).schemaMode(SchemaMode.NONE).workerEnabled(false).build();
			assertThatCode(() -> start(node)).doesNotThrowAnyException();
		}
	}

	private Workhorse node(@Nullable String pepper) {
		return this.database.builder().pepper(pepper).workerEnabled(false).build();
	}

	private static void start(Workhorse node) {
		node.start();
		node.stop(Duration.ZERO);
	}

	private static String statementIn(String message) {
		Matcher statement = Pattern.compile("\"(.*)\"").matcher(message);
		assertThat(statement.find()).as(message).isTrue();
		return statement.group(1);
	}

	private static String refusal(Workhorse node) {
		try {
			node.start();
		}
		catch (WorkhorseException ex) {
			return String.valueOf(ex.getMessage());
		}
		throw new AssertionError("The node has started");
	}

}
