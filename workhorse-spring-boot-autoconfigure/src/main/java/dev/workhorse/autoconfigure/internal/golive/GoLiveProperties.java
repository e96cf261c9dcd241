package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Configures the go-live check.
 *
 * @param accept Names of the go-live checks that you have decided to leave as they are,
 * such as primary or metrics
 */
@ConfigurationProperties(GoLiveProperties.PREFIX)
public record GoLiveProperties(@DefaultValue List<String> accept) {

	static final String PREFIX = "workhorse.go-live";

	static final String ACCEPT = PREFIX + ".accept";

	public static GoLiveProperties of(Environment environment) {
		return Binder.get(environment).bindOrCreate(PREFIX, GoLiveProperties.class);
	}

}
