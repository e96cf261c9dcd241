package dev.workhorse.autoconfigure.internal.handler.ending;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.observation.WorkhorseInterceptor;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;

/**
 * One handler for each form of transaction. They all run the script that the test has
 * set.
 */
@Configuration(proxyBeanMethods = false)
@Import({ ScriptedHandlers.Scripts.class, ScriptedHandlers.TransactionalBean.class, ScriptedHandlers.PlainBean.class })
class ScriptedHandlers {

	@FunctionalInterface
	interface Script {

		void run(JobContext job) throws Exception;

	}

	@FunctionalInterface
	interface BatchScript {

		void run(List<JobItem<String>> items) throws Exception;

	}

	static class Scripts implements WorkhorseInterceptor {

		/** By payload. Jobs that earlier tests have left behind find none. */
		final Map<String, Script> byName = new ConcurrentHashMap<>();

		/** The steps that the failure handler saw, by payload. */
		final Map<String, List<String>> failures = new ConcurrentHashMap<>();

		final Map<Object, Semaphore> endedCalls = new ConcurrentHashMap<>();

		volatile BatchScript batch;

		void run(String name, JobContext job) throws Exception {
			Script script = this.byName.get(name);
			if (script != null) {
				script.run(job);
			}
		}

		Semaphore endedCalls(Object jobId) {
			return this.endedCalls.computeIfAbsent(jobId, (id) -> new Semaphore(0));
		}

		@Override
		public <T> T aroundAttempt(JobContext job, Map<String, String> trace, Callable<T> proceed) throws Exception {
			try {
				return proceed.call();
			}
			finally {
				endedCalls(job.jobId()).release();
			}
		}

		@Override
		public <T> T aroundBatch(List<JobContext> jobs, List<Map<String, String>> traces, Callable<T> proceed)
				throws Exception {
			return proceed.call();
		}

	}

	@Transactional
	static class TransactionalBean {

		@Autowired
		private Scripts scripts;

		@JobHandler(value = "attribute", transactional = true, executionTimeout = "1h")
		void attribute(String name, JobContext job) throws Exception {
			this.scripts.run(name, job);
		}

		@JobHandler(value = "annotation", executionTimeout = "1h")
		void annotation(String name, JobContext job) throws Exception {
			this.scripts.run(name, job);
		}

		@JobHandler(value = "keeping", executionTimeout = "1h")
		@Transactional(noRollbackFor = InterruptedException.class)
		void keeping(String name, JobContext job) throws Exception {
			this.scripts.run(name, job);
		}

		@JobHandler(value = "attribute.batch", batch = 10, transactional = true)
		void attributeBatch(List<JobItem<String>> items) throws Exception {
			this.scripts.batch.run(items);
		}

		@JobHandler(value = "annotation.batch", batch = 10)
		void annotationBatch(List<JobItem<String>> items) throws Exception {
			this.scripts.batch.run(items);
		}

		@JobFailureHandler("attribute")
		void attributeFailed(String name, JobFailure failure) {
			this.scripts.failures.put(name, failure.steps());
		}

		@JobFailureHandler("annotation")
		void annotationFailed(String name, JobFailure failure) {
			this.scripts.failures.put(name, failure.steps());
		}

		void serve(Script script, JobContext job) throws Exception {
			script.run(job);
		}

	}

	static class PlainBean {

		@Autowired
		private Scripts scripts;

		@Autowired
		private TransactionalBean service;

		@JobHandler(value = "service", executionTimeout = "1h")
		void service(String name, JobContext job) throws Exception {
			this.service.serve((inner) -> this.scripts.run(name, inner), job);
		}

	}

}
