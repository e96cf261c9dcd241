package dev.workhorse.docs;

import dev.workhorse.observation.WorkhorseListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Component;

@Component
class AttemptLogger implements WorkhorseListener {

	private static final Logger logger = LoggerFactory.getLogger(AttemptLogger.class);

	@Override
	public void onAttemptEnd(AttemptEnded ended) {
		logger.info("Job {} of type {} {} after {} ms", ended.jobId(), ended.type(), ended.outcome().label(),
				ended.duration().toMillis());
	}

}
