package dev.workhorse.docs.shipping

import dev.workhorse.event.DurableEventListener
import dev.workhorse.handler.JobContext
import dev.workhorse.handler.JobHandler
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.aspectj.lang.ProceedingJoinPoint
import org.aspectj.lang.annotation.Around
import org.aspectj.lang.annotation.Aspect
import org.springframework.cache.annotation.Cacheable
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.resilience.annotation.Retryable
import org.springframework.stereotype.Component
import org.springframework.transaction.annotation.Transactional
import java.io.IOException
import java.time.Duration

/** Ends in the way that the words of the payload describe. */
private suspend fun end(how: String): String {
	if ("late" in how) delay(1)
	if ("fail" in how) throw IOException(how)
	return how
}

data class Parsed(val number: Result<Int>)

data class Refused(val reason: String)

@Component
class PlainEndings(private val jdbc: JdbcTemplate) {

	@JobHandler("plain.value")
	suspend fun value(how: String): String = end(how)

	@JobHandler("plain.result")
	suspend fun result(how: String): Result<String> = runCatching { end(how) }

	@JobHandler("plain.ubyte")
	fun parseUByte(text: String): UByte = text.toUByte()

	@JobHandler("plain.ushort")
	fun parseUShort(text: String): UShort = text.toUShort()

	@JobHandler("plain.uint")
	fun parseUInt(text: String): UInt = text.toUInt()

	@JobHandler("plain.ulong")
	fun parseULong(text: String): ULong = text.toULong()

	@JobHandler("plain.long")
	fun parseLong(text: String): Long = text.toLong()

	@JobHandler("plain.checkpoint")
	fun checkpoint(where: String, job: JobContext) {
		val failed = runCatching { where.toInt() }
		val values = mapOf<String, Any>("alone" to failed, "list" to listOf(Result.success(1), failed), "class" to Parsed(failed))
		job.checkpoint("parse", Any::class.java) { values.getValue(where) }
	}

	@JobHandler("plain.list")
	fun parseAll(text: String): List<Result<Int>> = text.split(",").map { runCatching { it.toInt() } }

	@JobHandler("plain.nap")
	suspend fun nap(job: JobContext): Result<Unit> = runCatching {
		withContext(Dispatchers.IO) { delay(1) }
		job.sleep("nap", Duration.ofDays(1))
	}

	@JobHandler("plain.interrupted")
	suspend fun interrupted() {
		try {
			Thread.currentThread().interrupt()
			awaitCancellation()
		} finally {
			withContext(NonCancellable) { delay(20) }
			jdbc.update("insert into note values ('cleaned up')")
		}
	}

	@DurableEventListener(id = "plain.refused")
	fun on(event: Refused): Result<Unit> = Result.failure(IOException(event.reason))

}

@Component
class ProxiedEndings(private val jdbc: JdbcTemplate) {

	@JobHandler("proxied.value")
	suspend fun value(how: String): String = end(how)

	@JobHandler("proxied.result")
	suspend fun result(how: String): Result<String> = runCatching { end(how) }

	@JobHandler("proxied.write", transactional = true)
	suspend fun write(how: String): Result<String> = runCatching {
		delay(1)
		note(how)
		end(how)
	}

	@JobHandler("proxied.interrupted")
	suspend fun interrupted() {
		try {
			Thread.currentThread().interrupt()
			awaitCancellation()
		} finally {
			withContext(NonCancellable) { delay(20) }
			note("cleaned up")
		}
	}

	@Transactional
	@JobHandler("proxied.transactional")
	suspend fun writeInOwnTransaction(how: String) {
		delay(1)
		note(how)
		check("fail" !in how)
	}

	@Transactional
	fun note(text: String) {
		jdbc.update("insert into note values (?)", text)
	}

}

/** The workflow of the Java matrix, in a function that suspends. */
@Component
@Transactional
class ProxiedWorkflow(private val jdbc: JdbcTemplate) {

	val calls = mutableListOf<String>()

	@JobHandler("workflow")
	suspend fun run(job: JobContext): String {
		job.checkpoint("charge", String::class.java) { effect("charge") }
		delay(1)
		job.sleep("pick", Duration.ofDays(1))
		job.checkpoint("ship", String::class.java) { effect("ship") }
		job.sleep("carry", Duration.ofDays(1))
		return "done"
	}

	@JobHandler("workflow.transactional", transactional = true)
	suspend fun runInTransaction(job: JobContext): String = run(job)

	@Retryable(delay = 1)
	@JobHandler("workflow.retryable")
	suspend fun runWithRetries(job: JobContext): String = run(job)

	@Cacheable("results", key = "'one'")
	@JobHandler("workflow.cacheable")
	suspend fun runCached(job: JobContext): String = run(job)

	@Swallowed
	@JobHandler("workflow.swallowed")
	suspend fun runInAspect(job: JobContext): String = run(job)

	@Swallowed
	@JobHandler("workflow.result")
	fun runForResult(job: JobContext): Result<String> = runCatching { runBlocking { run(job) } }

	private fun effect(what: String): String {
		calls.add(what)
		jdbc.update("insert into note values (?)", what)
		return what
	}

}

annotation class Swallowed

@Aspect
class Swallowing {

	@Around("@annotation(dev.workhorse.docs.shipping.Swallowed)")
	fun swallow(call: ProceedingJoinPoint): Any? = runCatching { call.proceed() }.getOrNull()

}

@Component
class Uploads(private val jdbc: JdbcTemplate) {

	@JobHandler("upload.closing")
	fun closing(job: JobContext) {
		job.sleep("scan", Duration.ofDays(1))
		jdbc.update("insert into note values ('work')")
	}

	@JobHandler("upload.counting")
	fun counting(job: JobContext) = closing(job)

	@Transactional
	@JobHandler("upload.send")
	fun send(job: JobContext) {
		jdbc.update("insert into note values ('debit')")
		job.effect("send", String::class.java) { throw IOException("down") }
	}

	@Transactional
	@JobHandler("upload.suspending")
	suspend fun sendLater(job: JobContext) {
		delay(1)
		send(job)
	}

}

@Aspect
class Closing(private val jdbc: JdbcTemplate) {

	@Around("execution(* *..Uploads.closing(..))")
	fun close(call: ProceedingJoinPoint): Any? = "upload".reader().use { call.proceed().also { note("done") } }

	@Around("execution(* *..Uploads.counting(..))")
	fun count(call: ProceedingJoinPoint): Any? = "upload".reader().use {
		runCatching { call.proceed() }.onFailure { note("failure") }.getOrThrow()
	}

	private fun note(text: String) = jdbc.update("insert into note values (?)", text)

}
