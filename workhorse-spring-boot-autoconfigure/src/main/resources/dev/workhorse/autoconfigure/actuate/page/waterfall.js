// Where a job has spent its time: in words, and as one bar for each wait, attempt, step and child.

import { html, useState } from './preact.js';
import { number } from './format.js';
import { JobLink, Time } from './parts.js';
import { allRows, fewRows, inWords, isDetail, length, measured, phasesOf, total } from './span-rows.js';
import { longWaits, timeAxis } from './time-axis.js';

/**
 * @typedef {import('./span-rows.js').Span} Span
 * @typedef {import('./time-axis.js').Axis} Axis
 */

/** The percent of the axis that keeps the shortest span visible. */
const MIN_WIDTH = 0.5;

/** @param {Span} span */
function tone({ kind, ending }) {
  if (kind === 'dead-letter' || ending === 'failed' || ending === 'lost') {
    return 'failed';
  }
  if (kind === 'backoff' || kind === 'postponed' || kind === 'postponements' || ending === 'postponed') {
    return 'setback';
  }
  return kind === 'running' || kind === 'step' || kind === 'child' ? 'work' : 'idle';
}

/** A child that outlives the job is cut off at the end of the axis. @param {{ spans: Span[], axis: Axis }} props */
const Bars = ({ spans, axis }) => html`
  <svg aria-hidden="true">
    ${axis.stretches.filter(({ shortened }) => shortened).map(({ left, width }) => html`
      <rect class="shortened" x="${left}%" width="${width}%" height="100%" />`)}
    ${axis.ticks.filter(({ centered }) => !centered).map(({ left }) => html`<line x1="${left}%" x2="${left}%" y2="100%" />`)}
    ${spans.map((span) => {
      const left = Math.min(axis.place(span.start), 100 - MIN_WIDTH);
      const width = Math.max(axis.place(span.end) - left, MIN_WIDTH);
      return html`<rect class="bar ${tone(span)} ${span.kind}" x="${left}%" y="25%" width="${width}%" height="50%" rx="2" />`;
    })}
    ${axis.stretches.filter(({ shortened, start, end }) => shortened && spans.some((span) => span.start <= start && span.end >= end))
      .map(({ left, width }) => html`<svg x="${left + width / 2}%" y="50%"><path class="cut" d="M-1 -8 l-4 16 M5 -8 l-4 16" /></svg>`)}
  </svg>`;

/** A step without a length has no known start, and an unknown span has waits before its attempt. @param {Span[]} spans */
const lengthOf = (spans) => (isDetail(spans[0]) && total(spans) === 0 ? html`<span aria-hidden="true">–</span><span class="unseen">not recorded</span>`
  : `${spans[0].kind === 'unknown' && spans[0].ending ? 'at most ' : ''}${length(total(spans))}${spans.at(-1)?.open ? ' so far' : ''}`);

/** @param {import('./span-rows.js').Row & { axis: Axis }} props */
function Row({ label, spans, lead, axis }) {
  const [first] = spans;
  const linked = spans.length === 1 && first.jobId && first.ending !== 'removed';
  return html`
    <li class=${isDetail(first) ? 'detail' : ''}>
      <span class="name">${linked ? html`<${JobLink} id=${first.jobId}>${label}<//>` : label}</span>
      <span class="length">${lengthOf(spans)}</span>
      <span class="unseen">${spans.length > 1 && 'in total, '}from <${Time} at=${first.from} /></span>
      <${Bars} spans=${lead ? [lead, ...spans] : spans} axis=${axis} />
    </li>`;
}

/** @param {{ spans: import('./span-rows.js').StoredSpan[], capped: boolean, manyChildren: boolean }} props */
export function Waterfall({ spans: stored, capped, manyChildren }) {
  const [unfolded, setUnfolded] = useState(false);
  const [toScale, setToScale] = useState(false);
  const spans = measured(stored);
  const last = phasesOf(spans).at(-1);
  if (!last) {
    return null;
  }
  const waits = longWaits(spans);
  const axis = timeAxis(spans[0].start, last.end, toScale ? [] : waits);
  const folded = fewRows(spans);
  return html`
    <section class="waterfall">
      <h2>Where the time went</h2>
      <p>${inWords(spans, capped)}</p>
      <div class="axis" aria-hidden="true">
        <span><${Time} at=${spans[0].from} /> to ${last.open ? 'now' : html`<${Time} at=${last.until} />`}</span>
        <svg>${axis.ticks.map(({ left, text, centered }) => html`<text x="${left}%" y="12" text-anchor=${centered ? 'middle' : 'start'}>${text}</text>`)}</svg>
      </div>
      <ol aria-label="Waits, attempts and steps, in order">
        ${(unfolded ? allRows(spans) : folded).map((row) => html`<${Row} ...${row} axis=${axis} />`)}
      </ol>
      <div class="options">
        ${folded.length < spans.length && html`
          <button aria-expanded=${unfolded} onClick=${() => setUnfolded(!unfolded)}>${unfolded ? 'Show fewer rows' : `Show all ${number(spans.length)} rows`}</button>`}
        ${waits.length > 0 && html`
          <label><input type="checkbox" checked=${!toScale} onChange=${() => setToScale(!toScale)} /> Shorten long waits</label>`}
        ${manyChildren && html`<span>It has too many children to draw each.</span>`}
        ${capped && html`<span>Only the latest attempts, waits and steps are shown.</span>`}
      </div>
    </section>`;
}
