package dev.workhorse.docs.examples;

import java.time.Duration;
import java.time.Instant;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.docs.examples.Outside.Mails;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

// tag::move[]
@Service
class Appointments {

	private static final String REMIND = "appointment.remind";

	private final Conductor conductor;

	private final JdbcTemplate jdbc;

	private final Mails mails;

	Appointments(Conductor conductor, JdbcTemplate jdbc, Mails mails) {
		this.conductor = conductor;
		this.jdbc = jdbc;
		this.mails = mails;
	}

	@Transactional
	void updateReminder(long id) {
		Appointment appointment = lock(id);
		if (appointment.calledOff() || appointment.startsAt().isBefore(Instant.now())) {
			this.conductor.cancel(REMIND, key(id), new Audit("calendar", "Called off or over"));
		}
		else {
			Instant dayBefore = appointment.startsAt().minus(Duration.ofDays(1));
			this.conductor.invoke(REMIND, appointment, key(id).runAt(dayBefore));
		}
	}

	boolean hasReminder(long id) {
		return this.conductor.findUnfinished(REMIND, key(id)).isPresent();
	}

	@JobHandler(REMIND)
	void remind(Appointment appointment) {
		if (lock(appointment.id()).calledOff()) {
			return;
		}
		// the provider drops a mail whose id it has seen
		this.mails.send(appointment.id() + "@" + appointment.startsAt(), "See you tomorrow");
	}

	private static InvokeOptions.Schedulable key(long id) {
		return InvokeOptions.latest("appointment-" + id);
	}

	private Appointment lock(long id) {
		return this.jdbc.queryForObject("select starts_at, called_off from appointment where id = ? for update",
				(row, index) -> new Appointment(id, row.getTimestamp(1).toInstant(), row.getBoolean(2)), id);
	}

	record Appointment(long id, Instant startsAt, boolean calledOff) {
	}

}
// end::move[]
