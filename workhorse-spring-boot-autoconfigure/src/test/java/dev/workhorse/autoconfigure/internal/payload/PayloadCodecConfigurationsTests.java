package dev.workhorse.autoconfigure.internal.payload;

import java.time.LocalDate;
import java.util.List;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class PayloadCodecConfigurationsTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(PayloadCodecConfigurations.Jackson3.class, PayloadCodecConfigurations.Jackson2.class);

	@Test
	void jackson3OfTheApplicationIsPreferred() {
		this.runner.withBean(JsonMapper.class, JsonMapper::new)
			.withBean(ObjectMapper.class, ObjectMapper::new)
			.run((context) -> assertThat(context.getBean(PayloadCodec.class)).isInstanceOf(Jackson3PayloadCodec.class));
	}

	@Test
	void jackson2OfTheApplicationIsUsedWithoutJackson3() {
		this.runner.withClassLoader(new FilteredClassLoader("tools.jackson"))
			.withBean(ObjectMapper.class, ObjectMapper::new)
			.run((context) -> assertThat(context.getBean(PayloadCodec.class)).isInstanceOf(Jackson2PayloadCodec.class));
	}

	@Test
	void withoutAMapperTheCoreChooses() {
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(PayloadCodec.class));
	}

	@Test
	void mapperOfAnotherFormatIsNotUsed() {
		ApplicationContextRunner csv = this.runner.withBean("csv", CsvMapper.class, CsvMapper::new,
				(bean) -> bean.setPrimary(true));
		assertCarries(BootMappers.codec(csv), "{\"dueOn\":\"2030-01-02\"}");
		assertCarries(BootMappers.codec(csv.withBean("json", ObjectMapper.class, () -> snakeCase(new ObjectMapper()))),
				"{\"due_on\":\"2030-01-02\"}");
	}

	static List<ObjectMapper> subclasses() {
		return List.of(new ObjectMapper() {
		}, new com.fasterxml.jackson.databind.json.JsonMapper() {
		}, new ObjectMapper(new JsonFactory() {
		}), new ObjectMapper() {
			@Override
			public ObjectMapper copy() {
				return this;
			}
		});
	}

	@ParameterizedTest
	@MethodSource("subclasses")
	void subclassOfAMapperIsFollowedAndNotChanged(ObjectMapper mapper) throws Exception {
		PayloadCodec codec = BootMappers.codec(this.runner.withBean(ObjectMapper.class, () -> snakeCase(mapper)));
		assertCarries(codec, "{\"due_on\":\"2030-01-02\"}");
		assertThat(mapper.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)).isTrue();
		assertThat(mapper.writeValueAsString(Double.NaN)).isEqualTo("\"NaN\"");
		assertThat(mapper.getFactory().getCodec()).isSameAs(mapper);
	}

	@Test
	void subclassOfAJackson3MapperIsFollowed() {
		JsonMapper mapper = new JsonMapper(JsonMapper.builder()
			.propertyNamingStrategy(tools.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)) {
		};
		assertCarries(BootMappers.codec(this.runner.withBean(JsonMapper.class, () -> mapper)),
				"{\"due_on\":\"2030-01-02\"}");
	}

	@Test
	void amongSeveralMappersWithoutAPrimaryOneTheCoreChooses() {
		this.runner.withBean("csv", CsvMapper.class, CsvMapper::new)
			.withBean("json", ObjectMapper.class, ObjectMapper::new)
			.withBean("first", JsonMapper.class, JsonMapper::new)
			.withBean("second", JsonMapper.class, JsonMapper::new)
			.run((context) -> assertThat(context).doesNotHaveBean(PayloadCodec.class));
	}

	@Test
	void chosenMapperThatIsMissingFailsTheStart() {
		this.runner.withPropertyValues("workhorse.payload.mapper=jackson3")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("workhorse.payload.mapper is jackson3"));
	}

	@Test
	void ownCodecIsPreferred() {
		PayloadCodec own = mock(PayloadCodec.class);
		this.runner.withBean(JsonMapper.class, JsonMapper::new)
			.withBean("own", PayloadCodec.class, () -> own)
			.run((context) -> assertThat(context.getBean(PayloadCodec.class)).isSameAs(own));
	}

	private static ObjectMapper snakeCase(ObjectMapper mapper) {
		return mapper.registerModule(new JavaTimeModule())
			.disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
			.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
	}

	private static void assertCarries(PayloadCodec codec, String json) {
		Invoice invoice = new Invoice(LocalDate.of(2030, 1, 2));
		assertThat(codec.write(invoice)).isEqualTo(json);
		assertThat(codec.writeEquivalents(invoice)).contains(json);
		assertThat(codec.read(json, Invoice.class)).isEqualTo(invoice);
		assertThat(codec.readStrictly(json, Invoice.class)).isEqualTo(invoice);
	}

	record Invoice(LocalDate dueOn) {
	}

}
