// The dialog that answers a job's question, or its wait for a signal. It stays open until the answer is accepted.

import { html, useEffect, useState } from './preact.js';
import { mayAct } from './access.js';
import { get, post } from './api.js';
import { Failure, openDialog } from './dialog.js';
import { PayloadForm, refusal } from './payload-form.js';
import { MaskedHint, ValueList, isMasked } from './value-list.js';

/** @typedef {import('./signals.js').Wait} Wait */
/** @typedef {{ signal: string, questionId?: string, by?: string, step?: string, discarded: boolean, discardMessage?: string }} Sent */

const LOOK_EVERY_MS = 250;
const MAX_LOOKS = 20;
const MAX_SIGNALS = '25';

/** @type {Record<string, string>} */
const REFUSALS = {
  conflict: 'somebody has already given a different answer',
  'not-waiting': 'the job is no longer waiting for this answer',
  'timed-out': 'the question has timed out',
  'already-finished': 'the job has ended',
  'too-many-signals': 'the job has reached its limit of 1,000 signals',
};

/**
 * Lists the latest answers, newest first. A failure to load them must not hide whether an answer was stored.
 * @param {Wait} wait
 * @returns {Promise<Sent[]>}
 */
const answers = ({ jobId, signal, questionId }) => get(`signals/${jobId}`, { size: MAX_SIGNALS })
  .then(({ items }) => items.filter((/** @type {Sent} */ each) => each.signal === signal && (each.questionId ?? undefined) === questionId), () => []);

/** @param {Sent} sent */
const answered = ({ by }) => `${by ?? 'the application'} has already answered`;

/**
 * Says who was first: the sender whose answer the step has read, or else will read.
 * @param {Wait} wait
 * @param {string} otherwise
 */
async function whoAnswered(wait, otherwise) {
  const sent = await answers(wait);
  const first = sent.find(({ step }) => step === wait.step) ?? sent.filter(({ step, discarded }) => !step && !discarded).pop();
  return first ? answered(first) : otherwise;
}

/**
 * Says why the handler discarded an answer, starting with the path of a field if one is known.
 * @param {Wait} wait
 * @param {Sent} sent
 */
async function whyDiscarded({ jobId }, { discardMessage }) {
  if (discardMessage && !isMasked(discardMessage)) {
    return discardMessage.startsWith('\'payload') ? discardMessage : `Refused: ${discardMessage}. The job keeps waiting.`;
  }
  const { timeline } = await get(`jobs/${jobId}`);
  const { reason } = timeline.filter((/** @type {{ kind: string }} */ { kind }) => kind === 'signal-discarded').pop();
  return /'payload.*/.exec(reason)?.[0] ?? `Refused: ${reason}. The job keeps waiting.`;
}

/**
 * Sends an answer, and waits briefly for the job to read it, because its class can have rules that only the handler knows.
 * @param {Wait} wait
 * @param {Record<string, string>} fields the payload and the audit
 */
async function send(wait, fields) {
  const { jobId, step, signal, questionId } = wait;
  const { outcome, by } = await (questionId ? post(`questions/${questionId}`, { action: 'answer', ...fields })
    : post(`jobs/${jobId}/signals`, { signal, step, ...fields }));
  if (outcome === 'replayed') {
    return `Not sent again: ${await whoAnswered(wait, 'somebody has already answered')} the same.`;
  }
  if (outcome !== 'accepted') {
    throw refusal(`Not sent: ${outcome === 'too-many-signals' ? REFUSALS[outcome] : await whoAnswered(wait, REFUSALS[outcome])}.`);
  }
  for (let looks = 0; looks < MAX_LOOKS; looks++) {
    const sent = await answers(wait);
    const own = sent.find((each) => each.by === by);
    const read = sent.find((each) => each.step === step);
    if (own?.discarded) {
      throw refusal(await whyDiscarded(wait, own));
    }
    if (read && read.by !== by) {
      throw refusal(`Sent too late: ${answered(read)}. A later step that waits for ${signal} will read your answer.`);
    }
    if (read) {
      return 'The answer was sent.';
    }
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
  }
  return 'The answer was sent. The job has not read it yet; its timeline will show if it is refused.';
}

/** @param {Wait} wait */
async function loadRequest(wait) {
  const { jobId, step, questionId } = wait;
  const [job, { items: [current] }] = await Promise.all([get(`jobs/${jobId}`), get(`signal-waits/${jobId}`)]);
  if (current?.step !== step || current.questionId !== questionId) {
    throw refusal(`Nothing to answer: ${await whoAnswered(wait, REFUSALS['not-waiting'])}.`);
  }
  return { payload: job.payload, question: current.question, schema: current.answerSchema ?? {} };
}

/** @param {{ label: string, value: unknown }} props */
const Shown = ({ label, value }) => !isMasked(value) && html`<h3>${label}</h3><${ValueList} label=${label} value=${value} />`;

/** @param {{ wait: Wait, close: () => void }} props */
function AnswerDialog({ wait, close }) {
  const [request, setRequest] = useState();
  const [error, setError] = useState();
  useEffect(() => {
    loadRequest(wait).then(setRequest, setError);
  }, []);
  return html`
    <div class="answer">
      <h2 id="dialog-title">Answer ${wait.signal}</h2>
      <p class="details">${wait.type} <code>${wait.jobId.slice(-12)}</code>${wait.step !== wait.signal && `, step ${wait.step}`}
        ${wait.tags.map((tag) => html` <span class="tag">${tag}</span>`)}</p>
      ${request ? html`
        <${Shown} label="Payload of the job" value=${request.payload ?? null} />
        ${request.question !== undefined && html`<${Shown} label="Question" value=${request.question} />`}
        ${[request.payload, request.question].some(isMasked) && html`<${MaskedHint} />`}
        <${PayloadForm} schema=${request.schema} label="Answer" send=${(/** @type {Record<string, string>} */ fields) => send(wait, fields)} close=${close}
          hint="The first accepted answer is final. It is recorded in the job’s timeline." confirm="Send the answer" working="Sending…" />` : html`
        ${error ? html`<${Failure} error=${error} />` : html`<p>Loading…</p>`}
        <div class="buttons"><button onClick=${close}>Go back</button></div>`}
    </div>`;
}

/** @param {{ wait: Wait }} props */
export const Answer = ({ wait }) => mayAct && html`
  <button onClick=${() => openDialog((close) => html`<${AnswerDialog} wait=${wait} close=${close} />`)}>Answer…</button>`;
