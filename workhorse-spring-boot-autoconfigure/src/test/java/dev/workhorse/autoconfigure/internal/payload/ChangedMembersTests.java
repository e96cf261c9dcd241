package dev.workhorse.autoconfigure.internal.payload;

import java.io.File;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Month;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.internal.json.ReadBack;
import dev.workhorse.payload.PayloadException;
import jakarta.persistence.Transient;
import org.hibernate.collection.spi.PersistentBag;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests members whose JSON would mean something else to their reader.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
@NullUnmarked
@SuppressWarnings("NonApiType")
class ChangedMembersTests {

	private final int jackson;

	private final StoredValues stored;

	ChangedMembersTests(int jackson) {
		this.jackson = jackson;
		this.stored = StoredValues.withSettings(jackson);
	}

	@Test
	void mapThatIsDeclaredWithAnOrderIsRefused() {
		LinkedHashMap<String, Integer> widths = new LinkedHashMap<>(Map.of("s3cret", 1));
		this.stored.assertRefused(new Columns(widths), "Columns.widths")
			.withMessageContainingAll("List", "declare a Map");
		this.stored.assertRefused(List.of(new Columns(null)), "Columns.widths");
		this.stored.assertRefused(new Table(List.of(widths)), "Table.rows");
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(
					() -> new ReadBack(this.stored.codec()).exactJson(widths, "{}", LinkedHashMap.class, () -> false))
			.withMessageContaining("promises an order");
		this.stored.assertArrives(widths);
		this.stored.assertArrives(new Unordered(widths, new LinkedHashSet<>(List.of("b", "a")), widths.size()));
	}

	@Test
	void sortedCollectionIsRefusedIfItsReaderWouldSortItDifferently() {
		SortedMap<String, Integer> natural = new TreeMap<>(Map.of("a", 1, "b", 2));
		SortedMap<String, Integer> reversed = new TreeMap<>(Comparator.reverseOrder());
		reversed.putAll(natural);
		TreeSet<String> names = new TreeSet<>(natural.keySet());
		this.stored.assertArrives(new Ranking(natural, names));
		this.stored.assertRefused(new Ranking(reversed, names), "Ranking.points").withMessageContaining("order");
		this.stored.assertRefused(new Ranking(natural, names.descendingSet()), "Ranking.names");
	}

	@Test
	void monthIsStoredByItsNameAndReadByEitherJackson() {
		Billing billing = new Billing(Month.MARCH, Month.MARCH, Set.of(Month.MARCH));
		String fromZero = (this.jackson == 2) ? "serialization.write-enums-using-index=true"
				: "datatype.datetime.one-based-months=false";
		List<StoredValues> nodes = List.of(this.stored, StoredValues.withSettings(this.jackson, fromZero),
				StoredValues.withSettings(5 - this.jackson));
		for (StoredValues writer : nodes) {
			String json = writer.json(billing);
			assertThat(json).doesNotContainPattern("\\d");
			assertThat(writer.json(Month.MARCH)).isEqualTo("\"MARCH\"");
			assertThat(nodes)
				.allSatisfy((reader) -> assertThat(reader.codec().read(json, Billing.class)).isEqualTo(billing));
		}
	}

	@Test
	void subclassIsRefusedUnlessItsTypeIsStored() {
		this.stored.assertRefused(new Kennel(new Dog()), "Dog.tricks").withMessageContaining("@JsonTypeInfo");
		assertThat(this.stored.received(new TypedKennel(new Dog())).animal()).isInstanceOf(Dog.class);
	}

	@Test
	void treeWithMoreDigitsThanItsReaderKeepsIsRefused() {
		Object tree = (this.jackson == 2)
				? new com.fasterxml.jackson.databind.ObjectMapper().createObjectNode()
					.put("amount", new BigDecimal("12345678901234567.89"))
				: JsonMapper.shared().createObjectNode().put("amount", new BigDecimal("12345678901234567.89"));
		this.stored.assertRefused(tree, "The ObjectNode").withMessageContaining("Use a Map");
	}

	@Test
	void associationThatHibernateHasNotLoadedIsNotCompared() {
		// Jackson's Hibernate module leaves it out in the same way.
		this.stored.assertStoredAsWritten(new Owner(new PersistentBag<>()));
		this.stored.assertRefused(new Owner(List.of("s3cret")), "Owner.pets");
	}

	@Test
	void fieldThatIsTransientInJpaIsNotComparedUnlessItIsAJsonProperty() {
		Account account = new Account();
		account.fresh = false;
		this.stored.assertStoredAsWritten(account);
		account.password = "s3cret";
		this.stored.assertRefused(account, "Account.password").withMessageContaining("the keyword transient");
	}

	@Test
	void relativePathStaysRelative() {
		Path path = Path.of("uploads", "x.csv");
		this.stored.assertArrives(new Upload(path, null));
		this.stored.assertArrives(new Upload(null, path.toFile()));
		this.stored.assertStoredAsWritten(new Upload(path.toAbsolutePath(), path.toFile().getAbsoluteFile()));
	}

	@Test
	void contentsOfEntriesAndReferencesAreCompared() {
		Owner lossy = new Owner(List.of("s3cret"));
		Owner sound = new Owner(null);
		this.stored.assertStoredAsWritten(new Held(Map.entry("a", sound), new AtomicReference<>()));
		this.stored.assertStoredAsWritten(new Held(null, null));
		this.stored.assertStoredAsWritten(List.of(Map.entry("a", sound), new AtomicReference<>(List.of(1, 2))));
		this.stored.assertRefused(new Held(Map.entry("a", lossy), null), "Owner.pets");
		this.stored.assertRefused(new Held(null, new AtomicReference<>(lossy)), "Owner.pets");
	}

	@Test
	void resultNamesItsLostMemberInsteadOfBeingRefused() {
		Owner owner = new Owner(List.of("s3cret"));
		assertThat(new ReadBack(this.stored.codec()).closestForm(owner, "{}"))
			.isEqualTo(new ReadBack.Form("{}", "Owner.pets"));
	}

	record Columns(LinkedHashMap<String, Integer> widths) {
	}

	record Table(List<LinkedHashMap<String, Integer>> rows) {
	}

	record Unordered(Map<String, Integer> widths, LinkedHashSet<String> names, int count) {
	}

	record Ranking(SortedMap<String, Integer> points, SortedSet<String> names) {
	}

	record Billing(Month month, @JsonFormat(shape = JsonFormat.Shape.NUMBER) Month numbered, Set<Month> free) {
	}

	record Held(Map.Entry<String, Owner> entry, AtomicReference<Owner> reference) {
	}

	record Kennel(Animal animal) {
	}

	record TypedKennel(
			@JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(Dog.class)) Animal animal) {
	}

	record Owner(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) List<String> pets) {
	}

	record Upload(Path path, File file) {
	}

	static class Account {

		public String name = "Anna";

		@Transient
		boolean fresh = true;

		@Transient
		@JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
		String password;

	}

	static class Animal {

		public String name = "Rex";

	}

	static class Dog extends Animal {

		public int tricks = 3;

	}

}
