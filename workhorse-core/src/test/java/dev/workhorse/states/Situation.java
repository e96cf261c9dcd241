package dev.workhorse.states;

import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.operations.BulkAction;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The ways in which a job can wait or end. Each brings a job there through the API.
 */
enum Situation {

	READY(Scene::due),

	/** Its key is paused for an hour, and a claim has parked it. */
	PARKED(Scene::parked),

	SCHEDULED(Scene::delayed),

	RUNNING((scene) -> scene.claim(scene.due())),

	SLEEPING((scene) -> scene.run(scene.due(), Scene.SLEEP)),

	DEPENDENT(Scene::dependent),

	AWAITING_RETRY((scene) -> scene.runThrice(scene.due(), Scene.FAIL)),

	POSTPONED((scene) -> scene.runThrice(scene.due(), Scene.POSTPONE)),

	POSTPONED_AFTER_A_FAILURE((scene) -> scene.runThrice(scene.run(scene.due(), Scene.FAIL), Scene.POSTPONE)),

	PROBING((scene) -> {
		UUID job = scene.behindAnOpenBreaker();
		assertThat(scene.loops.queue("default").probe()).hasSize(1);
		return job;
	}),

	FAILED_PROBE((scene) -> {
		UUID job = scene.behindAnOpenBreaker();
		scene.runDue(Scene.FAIL);
		return job;
	}),

	LEASE_LOST((scene) -> scene.loseLease(scene.claim(scene.due()))),

	SUCCEEDED((scene) -> scene.run(scene.due(), Scene.SUCCEED)),

	CANCELLED((scene) -> scene.apply(BulkAction.cancel(), scene.due())),

	CANCELLED_WITH_LOST_LEASE((scene) -> scene.loseLease(scene.apply(BulkAction.cancel(), scene.claim(scene.due())))),

	DEAD_LETTER(Scene::deadLetter),

	DISMISSED((scene) -> scene.apply(BulkAction.dismiss(), scene.deadLetter())),

	ERASED_WHILE_POSTPONED((scene) -> scene.apply(BulkAction.erase(), POSTPONED.arrange(scene))),

	ERASED_SUCCESS((scene) -> scene.apply(BulkAction.erase(), SUCCEEDED.arrange(scene))),

	ERASED_LETTER((scene) -> scene.apply(BulkAction.erase(), scene.deadLetter())),

	/** A dead letter that had been postponed, and that an operator has retried. */
	RETRIED((scene) -> scene.apply(BulkAction.retry(),
			scene.run(scene.run(scene.due(), Scene.POSTPONE), Scene.GIVE_UP))),

	REDRIVE((scene) -> scene.jobs.redrive(scene.deadLetter(), "ticket", Scene.ADA).jobId()),

	REDRIVEN_LETTER((scene) -> scene.apply(BulkAction.redrive(), scene.deadLetter())),

	REPLACED_LETTER((scene) -> scene.replace(scene.run(scene.latest(), Scene.GIVE_UP))),

	SUPERSEDED((scene) -> scene.replace(scene.run(scene.latest(), Scene.POSTPONE))),

	SUPERSEDED_WITH_LOST_LEASE((scene) -> scene.loseLease(scene.replace(scene.claim(scene.latest())))),

	LETTER_WITH_FAILURE_JOB((scene) -> scene.run(scene.due("charge"), Scene.GIVE_UP)),

	FAILURE_JOB((scene) -> scene.job(LETTER_WITH_FAILURE_JOB.arrange(scene)).failureJob()),

	FAILED_FAILURE_JOB((scene) -> scene.run(FAILURE_JOB.arrange(scene), Scene.GIVE_UP)),

	OCCURRENCE(Scene::occurrence),

	FAILED_OCCURRENCE((scene) -> scene.run(scene.occurrence(), Scene.GIVE_UP)),

	/** Retried while the next run of its schedule is in progress. */
	HELD_OCCURRENCE((scene) -> {
		UUID failed = FAILED_OCCURRENCE.arrange(scene);
		scene.claim(scene.occurrence());
		return scene.apply(BulkAction.retry(), failed);
	}),

	SUPERSEDED_OCCURRENCE((scene) -> {
		UUID postponed = scene.run(scene.occurrence(), Scene.POSTPONE);
		scene.occurrence();
		return postponed;
	});

	@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
	private final Function<Scene, UUID> arrangement;

	Situation(Function<Scene, UUID> arrangement) {
		this.arrangement = arrangement;
	}

	UUID arrange(Scene scene) {
		return this.arrangement.apply(scene);
	}

}
