package dev.workhorse.autoconfigure.internal.time;

import java.time.Instant;
import java.time.ZoneId;

import dev.workhorse.InvalidRequestException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TimeTextTests {

	private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			2030-01-02                    | 2030-01-01T23:00:00Z
			2030-01-02T06:00              | 2030-01-02T05:00:00Z
			' 2030-01-02 06:00 '          | 2030-01-02T05:00:00Z
			2030-07-02 06:00:07.25        | 2030-07-02T04:00:07.25Z
			2030-03-31 02:30              | 2030-03-31T01:30:00Z
			2030-10-27 02:30              | 2030-10-27T00:30:00Z
			2030-01-02t06:00z             | 2030-01-02T06:00:00Z
			2030-01-02T06:00-03:00        | 2030-01-02T09:00:00Z
			2030-01-02 06:00:00+03        | 2030-01-02T03:00:00Z
			2030-01-02T06:00:00 03:00     | 2030-01-02T03:00:00Z
			2030-01-02 06:00 03:00        | 2030-01-02T03:00:00Z
			2030-01-02T24:00:00Z          | 2030-01-03T00:00:00Z
			2016-12-31T23:59:60Z          | 2016-12-31T23:59:59Z
			Wed, 02 Jan 2030 06:00:00 GMT | 2030-01-02T06:00:00Z
			0                             | 1970-01-01T00:00:00Z
			315532800000                  | 1980-01-01T00:00:00Z
			946684800000                  | 2000-01-01T00:00:00Z
			978307200000                  | 2001-01-01T00:00:00Z
			1801010000000                 | 2027-01-27T00:33:20Z
			253402300799000               | 9999-12-31T23:59:59Z
			""")
	void reads(String text, Instant time) {
		assertThat(TimeText.parse("from", text, BERLIN)).isEqualTo(time);
	}

	@ParameterizedTest
	@ValueSource(strings = { "209901010000", "999912312359", "300102060000", "251220300600", "122520300600", "20990101",
			"20990101000000", "20990101000000000", "1797508800", "+3600", "-3600", "2030-02-30", "2030-02-30 06:00",
			"2030-01-02 06", "2030-01-02 06:00 30", "2030-01-02 06:00 PM", "02.01.2030", "06:00", "tomorrow",
			"Thu, 31 Feb 2030 10:00:00 GMT", "" })
	void refuses(String text) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> TimeText.parse("from", text, BERLIN))
			.withMessageContainingAll("'from' must be a date", text);
	}

}
