package dev.workhorse.docs.secrets;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.aead.AeadConfig2026;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobFailedException;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.SignalOutcome;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;

/**
 * The recipe of {@code docs/recipes/encryption.md}, and its traps.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = { SecretCipher.class, SecretModule.class, SecretPayouts.class })
@Tag(Kind.DOCS)
class EncryptedFieldsIntegrationTests {

	private static final String IBAN = "DE02120300000000202051";

	private static final SecretPayouts.Payout PAYOUT = new SecretPayouts.Payout(7, new Secret(IBAN));

	private static final Audit AUDIT = new Audit("ada", "Privacy request 17");

	private static Keysets keysets;

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs jobs;

	@Autowired
	private Workflows workflows;

	@Autowired
	private JobTester tester;

	@Autowired
	private JdbcTemplate jdbc;

	@Autowired
	private JsonMapper mapper;

	@Autowired
	private SecretPayouts payouts;

	@Value("${workhorse.schema.name}")
	private String schema;

	@MockitoSpyBean
	private SecretCipher cipher;

	@DynamicPropertySource
	static void keyset(DynamicPropertyRegistry properties) throws GeneralSecurityException {
		keysets = Keysets.generate();
		properties.add("app.keyset", keysets::original);
	}

	@Test
	void onlyTheHandlerSeesThePlainValue() {
		UUID id = this.queue.enqueue(PAYOUT);
		this.tester.runDue();
		assertThat(this.payouts.transfers).containsEntry(id, IBAN);
		assertThat(job(id).payload()).matches("\\{\"id\": 7, \"iban\": \"A[A-Za-z0-9+/=]{59}\"}");
		assertThat(storedRows()).contains("payout.send").doesNotContain(IBAN);
	}

	@Test
	void storedFailureIsEncrypted() {
		UUID id = this.queue.enqueue("payout.refused", new Secret(IBAN));
		this.tester.runDue();
		String base64 = this.jdbc.queryForObject(
				"select value ->> 'java' from " + this.schema + ".checkpoint where failure_of = 'send'", String.class);
		String decoded = new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
		assertThat(storedRows() + decoded).doesNotContain(IBAN);
		assertThat(decoded).contains(encrypted(IBAN));
		this.tester.advance(Duration.ofHours(1));
		assertThat(result(id)).isEqualTo(IBAN + ", " + IBAN);
	}

	@Test
	void stepsSignalsAndResultsAreEncrypted() {
		UUID id = this.queue.enqueue("account.open", Map.of());
		this.tester.advance(Duration.ofHours(1));
		confirm(id);
		assertThat(storedRows()).contains(encrypted("plain account"), encrypted("plain code")).doesNotContain("plain ");
		this.tester.runDue();
		assertThat(storedRows()).contains(encrypted("plain account, plain code")).doesNotContain("plain ");
		assertThat(result(id)).isEqualTo("plain account, plain code");
	}

	@Test
	void questionsAndAnswersAreEncryptedAndARepeatIsAReplay() {
		UUID id = this.queue.enqueue("account.close", Map.of());
		this.tester.runDue();
		Question question = this.workflows.question(id).orElseThrow();
		assertThat(question.content(SecretPayouts.Confirmation.class).code().value()).isEqualTo("plain question");
		assertThat(answer(question)).isEqualTo(SignalOutcome.ACCEPTED);
		assertThat(answer(question)).isEqualTo(SignalOutcome.REPLAYED);
		assertThat(storedRows()).contains(encrypted("plain question"), encrypted("plain code"))
			.doesNotContain("plain ");
		this.tester.runDue();
		assertThat(result(id)).isEqualTo("plain code");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "Zoë \"李\" 🐎", "a\0b" })
	void anyTextArrivesUnchanged(String text) {
		UUID id = this.queue.enqueue(new SecretPayouts.Payout(7, new Secret(text)));
		this.tester.runDue();
		assertThat(this.payouts.transfers).containsEntry(id, text);
	}

	@Test
	void secretIsEncryptedInUntypedCollectionsAndRefusedAsAKeyOfAMap() {
		UUID id = this.queue.enqueue("accounts.check", Map.of("all", List.of(new Secret(IBAN))));
		assertThat(job(id).payload()).contains(encrypted(IBAN)).doesNotContain(IBAN);
		assertThatRuntimeException().isThrownBy(() -> this.queue.enqueue("accounts.check", Map.of(new Secret(IBAN), 1)))
			.withRootCauseInstanceOf(IllegalStateException.class);
	}

	@Test
	void repeatIsReplayedAndAnotherValueConflicts() {
		UUID id = this.queue.enqueue(PAYOUT);
		assertThat(this.queue.enqueue(PAYOUT)).isEqualTo(id);
		assertConflicts(new SecretPayouts.Payout(7, new Secret("another")));
	}

	@Test
	void randomNonceMakesARepeatAConflict() throws GeneralSecurityException {
		Aead random = KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM, AeadConfig2026.get())
			.getPrimitive(AeadConfig2026.get(), Aead.class);
		willAnswer((call) -> random.encrypt(IBAN.getBytes(StandardCharsets.UTF_8), new byte[0])).given(this.cipher)
			.encrypt(any());
		this.queue.enqueue(PAYOUT);
		assertConflicts(PAYOUT);
	}

	@Test
	void newPrimaryKeyReadsOldJobsButTheirRepeatsConflictUntilTheTtlEnds() throws GeneralSecurityException {
		UUID id = this.queue.enqueue(PAYOUT);
		deploy(keysets.withNewKey());
		assertThat(this.queue.enqueue(PAYOUT)).isEqualTo(id);
		deploy(keysets.withNewPrimary());
		assertConflicts(PAYOUT);
		this.tester.advance(Duration.ofHours(25));
		assertThat(this.payouts.transfers).containsEntry(id, IBAN);
		assertThat(this.queue.enqueue(PAYOUT)).isNotEqualTo(id);
	}

	@Test
	void nodeWithoutTheKeyPostponesTheJob() throws GeneralSecurityException {
		deploy(keysets.withNewPrimary());
		UUID id = this.queue.enqueue(PAYOUT, EnqueueOptions.defaults().maxAttempts(1));
		deploy(keysets.original());
		this.tester.advance(Duration.ofMinutes(2));
		assertThat(job(id)).extracting(JobDetails::attempt, JobDetails::postponements).containsExactly(0, 3L);
		deploy(keysets.withNewKey());
		this.tester.advance(Duration.ofMinutes(1));
		assertThat(this.payouts.transfers).containsEntry(id, IBAN);
	}

	@Test
	void nodeWithoutTheKeyOfAStepPostponesTheJob() throws GeneralSecurityException {
		deploy(keysets.withNewPrimary());
		UUID id = this.queue.enqueue("account.open", Map.of());
		this.tester.runDue();
		deploy(keysets.original());
		this.tester.advance(Duration.ofHours(1));
		assertThat(job(id)).extracting(JobDetails::state, JobDetails::postponements)
			.containsExactly(JobState.SCHEDULED, 1L);
	}

	@Test
	void nodeWithoutTheKeyOfASignalKeepsIt() throws GeneralSecurityException {
		UUID id = this.queue.enqueue("account.open", Map.of());
		this.tester.advance(Duration.ofHours(1));
		deploy(keysets.withNewPrimary());
		confirm(id);
		deploy(keysets.original());
		this.tester.runDue();
		assertThat(job(id).postponements()).as("%s", this.jobs.timeline(id)).isOne();
		deploy(keysets.withNewKey());
		this.tester.advance(Duration.ofMinutes(1));
		assertThat(result(id)).isEqualTo("plain account, plain code");
	}

	@Test
	void nodeWithoutTheKeyOfAnAnswerKeepsIt() throws GeneralSecurityException {
		UUID id = this.queue.enqueue("account.close", Map.of());
		this.tester.runDue();
		deploy(keysets.withNewPrimary());
		answer(this.workflows.question(id).orElseThrow());
		deploy(keysets.original());
		this.tester.runDue();
		assertThat(this.workflows.question(id)).isEmpty();
		assertThat(job(id)).extracting(JobDetails::state, JobDetails::postponements)
			.containsExactly(JobState.SCHEDULED, 1L);
		deploy(keysets.withNewKey());
		this.tester.advance(Duration.ofMinutes(1));
		assertThat(result(id)).isEqualTo("plain code");
	}

	@Test
	void plainValueOfAnEarlierJobCannotBeRead() {
		UUID id = this.queue.enqueue("payout.send", Map.of("id", 7, "iban", IBAN));
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(this.tester::runDue)
			.withCauseInstanceOf(PayloadException.class);
		assertThat(this.payouts.transfers).doesNotContainKey(id);
	}

	@Test
	void equalValuesLookEqualAndLengthsShow() {
		UUID first = this.queue.enqueue(PAYOUT);
		UUID second = this.queue.enqueue(new SecretPayouts.Payout(8, new Secret(IBAN)));
		assertThat(List.of(first, second)).allSatisfy((id) -> assertThat(job(id).payload()).contains(encrypted(IBAN)));
		assertThat(encrypted(IBAN + "123")).hasSize(encrypted(IBAN).length() + 4);
	}

	@Test
	void searchAndErasureNeedATag() {
		this.queue.enqueue(PAYOUT, EnqueueOptions.defaults().tags("customer:7"));
		JobSearch byValue = JobSearch.all().matching(IBAN).inPayloads();
		assertThat(this.jobs.search(byValue, null, 10).hits()).isEmpty();
		assertThat(this.jobs.erase(byValue, AUDIT).applied()).isZero();
		assertThat(this.jobs.erase(JobSearch.of(JobFilter.all().tagged("customer:7")), AUDIT).applied()).isOne();
	}

	@Test
	void errorsLogsTagsAndConcurrencyKeysStayReadable() {
		this.queue.enqueue("account.check", new Secret(IBAN),
				EnqueueOptions.defaults().tags("plain tag").concurrencyKey("plain key"));
		this.tester.ignoringFailures().runDue();
		assertThat(storedRows()).contains("No account " + IBAN, "Checking ***, which is " + IBAN, "plain tag",
				"plain key");
	}

	@Test
	void secretInAnUntypedMapArrivesAsCiphertext() {
		UUID id = this.queue.enqueue("payout.untyped", Map.of("iban", new Secret(IBAN)));
		this.tester.runDue();
		assertThat(this.payouts.transfers).containsEntry(id, encrypted(IBAN));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void matchOnASecretMissesAcrossARotation(boolean rotate, @Autowired Conductor conductor)
			throws GeneralSecurityException {
		UUID byId = this.queue.enqueue("payout.await", PAYOUT.id());
		UUID bySecret = this.queue.enqueue("account.await", PAYOUT.iban());
		this.tester.runDue();
		deploy((rotate) ? keysets.withNewPrimary() : keysets.original());
		conductor.emit("booked", PAYOUT);
		this.tester.runDue();
		assertThat(job(byId).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(job(bySecret).state()).isEqualTo((rotate) ? JobState.WAITING : JobState.SUCCEEDED);
	}

	@Test
	void mapperOfTheApplicationDecryptsStoredValues() {
		String stored = job(this.queue.enqueue(PAYOUT)).payload();
		assertThat(this.mapper.readValue(stored, SecretPayouts.Payout.class)).isEqualTo(PAYOUT);
	}

	/**
	 * Act as a node with another {@code app.keyset} for the rest of the test.
	 */
	private void deploy(String keyset) throws GeneralSecurityException {
		SecretCipher deployed = new SecretCipher(keyset);
		willAnswer((call) -> deployed.encrypt(call.getArgument(0))).given(this.cipher).encrypt(any());
		willAnswer((call) -> deployed.decrypt(call.getArgument(0))).given(this.cipher).decrypt(any());
	}

	private SignalOutcome answer(Question question) {
		return this.workflows.answer(question.id(), new SecretPayouts.Confirmation(new Secret("plain code")),
				new Audit("ada", "checked"));
	}

	private void confirm(UUID id) {
		this.workflows.signal(id, "confirm", new SecretPayouts.Confirmation(new Secret("plain code")));
	}

	private void assertConflicts(SecretPayouts.Payout payout) {
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.queue.enqueue(payout));
	}

	private JobDetails job(UUID id) {
		return this.jobs.find(id).orElseThrow();
	}

	private String result(UUID id) {
		return this.workflows.await(id, Secret.class, Duration.ofMinutes(1)).value();
	}

	private String encrypted(String value) {
		return Base64.getEncoder().encodeToString(this.cipher.encrypt(new Secret(value)));
	}

	private String storedRows() {
		String tables = "select format('%I.%I', schemaname, tablename) from pg_tables where schemaname = ?";
		List<String> rows = new ArrayList<>();
		for (String table : this.jdbc.queryForList(tables, String.class, this.schema)) {
			rows.addAll(this.jdbc.queryForList("select stored::text from " + table + " as stored", String.class));
		}
		return String.join("\n", rows);
	}

}
