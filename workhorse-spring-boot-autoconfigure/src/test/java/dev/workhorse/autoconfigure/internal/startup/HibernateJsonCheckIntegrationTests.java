package dev.workhorse.autoconfigure.internal.startup;

import java.util.List;
import java.util.Map;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.annotation.JsonNaming;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

class HibernateJsonCheckIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.emptyDatabase();

	@Test
	void startFailsAndNamesOnlyTheColumnThatJackson2WouldMisread() {
		assertThatException().isThrownBy(() -> store(Map.of()))
			.havingRootCause()
			.withMessageContainingAll("JSON columns [Parcel.stops] with Jackson 2",
					"Set spring.jpa.properties.hibernate.type.json_format_mapper=jackson3, or =jackson ");
	}

	@ParameterizedTest
	@CsvSource({ "jackson3, postal_code", "jackson, postalCode" })
	@Tag(Kind.EXHAUSTIVE)
	void recommendedSettingChoosesTheFormat(String mapper, String member) {
		assertThat(store(Map.of("hibernate.type.json_format_mapper", mapper))).contains(member);
	}

	/**
	 * Start an application with these settings, and return the JSON that it stores.
	 */
	private static String store(Map<String, String> settings) {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(database.dataSource());
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(Parcel.class.getName()));
		factory.setJpaPropertyMap(settings);
		factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create-drop"));
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.initializers((GenericApplicationContext empty) -> empty
				.registerBean(LocalContainerEntityManagerFactoryBean.class, () -> factory))
			.run()) {
			context.getBean(EntityManagerFactory.class).runInTransaction((entities) -> entities.persist(new Parcel()));
			return String.valueOf(
					new JdbcTemplate(database.dataSource()).queryForObject("select stops from parcel", String.class));
		}
	}

	static class Application {

	}

	@Entity(name = "parcel")
	static class Parcel {

		@Id
		long id = 1;

		@JdbcTypeCode(SqlTypes.JSON)
		List<Stop> stops = List.of(new Stop("10115"));

		@JdbcTypeCode(SqlTypes.JSON)
		Map<String, Label> labels = Map.of("top", new Label("fragile", List.of()));

		@JdbcTypeCode(SqlTypes.JSON)
		@Convert(converter = StopConverter.class)
		Stop converted;

		@JdbcTypeCode(SqlTypes.JSON)
		Sender sender;

	}

	@Embeddable
	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	static class Sender {

		String lastName;

	}

	static class StopConverter implements AttributeConverter<Stop, String> {

		@Override
		public String convertToDatabaseColumn(Stop stop) {
			return (stop != null) ? stop.postalCode() : null;
		}

		@Override
		public Stop convertToEntityAttribute(String column) {
			return new Stop(column);
		}

	}

	@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
	record Stop(String postalCode) {
	}

	record Label(String text, List<Label> translations) {
	}

}
