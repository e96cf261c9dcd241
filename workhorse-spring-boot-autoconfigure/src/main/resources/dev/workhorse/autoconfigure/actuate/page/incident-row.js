// Describes an incident in one row. If it has several issues, they unfold below it.

import { html } from './preact.js';
import { many } from './format.js';
import { missingPause, nextIssue } from './hang.js';
import { situation } from './incidents.js';
import { entry } from './issue-entry.js';
import { usable } from './issue-list.js';

/** @typedef {import('./incidents.js').Issue} Issue */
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
  } : worst;
}

/**
 * Says what waits for the jobs of an issue. A late queue names only one blocked key, so that is left out if several jobs block.
 * @type {(issue: Issue, entry: Entry, root: Issue) => unknown[]}
 */
const consequence = ({ kind }, { summary, after, facts }, root) => (kind === 'late'
  ? [html`${summary}${after}.`, ...root.jobs === 1 ? [facts].flat() : []] : [`${summary} because of them.`]);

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
  const waiting = blocked.map((issue) => entry(issue, queues, nodes));
  const several = entries.length > 1;
  return {
    ...described,
    key,
    urgency,
    facts: [...waiting.map((each, index) => consequence(blocked[index], each, issues[0])), described.facts].flat(),
    // Each member has its own buttons and figure.
    ...several && { buttons: usable(described.buttons)[0], figure: undefined },
    members: [...several ? entries : [], ...waiting],
  };
}
