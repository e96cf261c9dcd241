// Curves of the last hour, one point a minute. Where there is no value the line has a gap. The last value is that of the
// current minute, which is left out until it is over.

import { html } from './preact.js';
import { hourAndMinute } from './format.js';

const HEIGHT = 100;

function path(values, top) {
  let pen = 'M';
  return values.map((value, minute) => {
    if (value == null) {
      pen = 'M';
      return '';
    }
    const point = `${pen}${minute} ${HEIGHT - (value / top) * HEIGHT}h0`; // h0 shows a lone value as a dot
    pen = 'L';
    return point;
  }).join('');
}

const area = (values, top) => `M0 ${HEIGHT}${path(values.map((value) => value ?? 0), top).replace('M', 'L')}`
  + `L${values.length - 1} ${HEIGHT}Z`;

const whole = (lines) => lines.map(({ kind, values }) => ({ kind, values: values.slice(0, -1) }));

const highest = (lines) => Math.max(0, ...lines.flatMap((line) => line.values.map((value) => value ?? 0)));

/** Lines are { values, kind }, where the kind is a class of the style sheet. */
function Lines({ lines, label }) {
  const top = highest(lines) || 1;
  return html`
    <svg role="img" aria-label=${label} viewBox="0 0 ${lines[0].values.length - 1} ${HEIGHT}" preserveAspectRatio="none">
      ${lines.map(({ values, kind }) => html`
        <path class=${kind} d=${kind === 'area' ? area(values, top) : path(values, top)} />`)}
    </svg>`;
}

function Top({ lines, format }) {
  const top = highest(whole(lines));
  const begins = top === 0 && highest(lines) > 0;
  return html`<span class="top">${begins ? 'data appears after the first full minute' : top > 0 && format(top)}</span>`;
}

/** A chart with its highest value and the time below it. */
export const Chart = ({ lines, label, from, format }) => html`
  <figure class="chart">
    <${Top} lines=${lines} format=${format} />
    <${Lines} lines=${whole(lines)} label=${label} />
    <figcaption>
      ${[0, 15, 30, 45].map((minute) => html`<span>${hourAndMinute(Date.parse(from) + minute * 60000)}</span>`)}
      <span>now</span>
    </figcaption>
  </figure>`;

export const Spark = ({ values, label, kind = 'line' }) => html`
  <span class="spark"><${Lines} lines=${whole([{ values, kind }])} label=${label} /></span>`;
