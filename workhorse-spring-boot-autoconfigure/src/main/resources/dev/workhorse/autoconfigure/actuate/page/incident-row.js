// Describes an incident in one row. If it has several issues, they unfold below it.

import { html } from './preact.js';
import { many } from './format.js';
import { missingPause, nextIssue } from './hang.js';
import { situation } from './incidents.js';
import { entry } from './issue-entry.js';
import { usable } from './issue-list.js';

/** @typedef {import('./issue-list.js').Entry} Entry */
/** @typedef {(incident: import('./incidents.js').Incident, entries: Entry[], queues: import('./queue.js').Queue[]) => Entry} Describe */

/** @type {Describe} */
function hang(incident, entries, queues) {
  const next = nextIssue(incident.issues);
  const todo = entries[incident.issues.indexOf(next)];
  const head = entries[incident.issues.findIndex((issue) => situation(issue) === 'late-behind-hang')] ?? todo;
  const facts = [head.facts, entries.filter((each) => each !== head).map(({ summary }) => `${summary}.`)].flat();
  const described = { ...todo, summary: head.summary, after: head.after, facts };
  const pause = next.advice.remedy !== 'pause' && missingPause(incident, queues);
  return pause ? {
    ...described,
    step: `Repair what the handlers wait for. Until then, pause ${pause.what}, so that no more jobs hang.`,
    more: 'If they stay stuck, this row then offers to free their slots. Resume the jobs after the repair.',
    buttons: [pause.button, todo.buttons],
  } : described;
}

/** @type {Describe} */
function node({ issues }, [worst]) {
  const types = new Set(issues.flatMap(({ type }) => type ?? [])).size;
  return types > 1 ? {
    ...worst,
    summary: `${many(types, 'job type')} fail on ${issues[0].culprit?.name}`,
    after: html` – for example, ${worst.summary}${worst.after}`,
    buttons: usable(worst.buttons)[0],
  } : worst;
}

/** @type {Record<string, Describe>} */
const CAUSES = { hang, node };

/**
 * @param {import('./incidents.js').Incident} incident
 * @param {import('./issue-entry.js').Queue[]} queues
 * @param {import('./culprit.js').Node[]} nodes
 * @returns {Entry}
 */
export function row(incident, queues, nodes) {
  const { key, cause, urgency, issues, blocked } = incident;
  const entries = issues.map((issue) => entry(issue, queues, nodes));
  const described = CAUSES[cause]?.(incident, entries, queues) ?? entries[0];
  const late = blocked.map((issue) => entry(issue, queues, nodes));
  const members = [...entries, ...late];
  return {
    ...described,
    key,
    urgency,
    facts: [...late.flatMap(({ summary, facts }) => [`${summary}.`, facts]), described.facts].flat(),
    members: members.length > 1 ? members : undefined,
  };
}
