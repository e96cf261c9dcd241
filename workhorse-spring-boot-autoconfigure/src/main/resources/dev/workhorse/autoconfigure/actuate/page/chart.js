// Draws figures over time, with a scale on both axes.

import { html, useState } from './preact.js';
import { axisOf, stepName, stepsOf, ticks } from './period.js';

/**
 * @typedef {{ name: string, kind: string, shape: 'bars' | 'line', values: (number | null)[], total: string,
 *   base?: number[], lastIsPartial?: boolean }} Series `kind` is a class of the style sheet, and bars stand on `base`.
 * @typedef {{ top: (highest: number) => number, format: (value: number) => string, short: (value: number) => string,
 *   counts: boolean }} Scale For `counts`, zero means that nothing happened.
 */

const HEIGHT = 100;

/** With more steps than this, bars are too thin to have gaps between them. */
const DENSE = 100;

/** One failure among thousands must still be seen. */
const LOWEST_BAR = 1.5;

/** @type {(step: number, value: number, top: number) => string} */
const point = (step, value, top) => `${step + 0.5} ${HEIGHT - (value / top) * HEIGHT}`;

/**
 * A line has a gap where there is no value.
 * @param {(number | null)[]} values
 * @param {number} top
 */
const line = (values, top) => values.map((value, step) => (value == null ? ''
  : `${values[step - 1] == null ? 'M' : 'L'}${point(step, value, top)}`)).join('');

/**
 * Draws a line, and dots for the values that it cannot join. If jobs arrive rarely, the chart has only dots.
 * @param {{ series: Series, top: number }} props
 */
function Line({ series: { kind, values, lastIsPartial }, top }) {
  // The last step is not over, so its count would look like a drop.
  const joined = lastIsPartial ? values.slice(0, -1) : values;
  const isAlone = (/** @type {number} */ step) => (step === joined.length ? Boolean(values[step])
    : joined[step - 1] == null && joined[step + 1] == null);
  const dots = values.map((value, step) => (value != null && isAlone(step) ? `M${point(step, value, top)}h0` : ''));
  return html`<path class="stroked ${kind}" d=${line(joined, top)} /><path class="dots ${kind}" d=${dots.join('')} />`;
}

/**
 * @param {Series} series
 * @param {number} top
 */
function bars({ values, base }, top) {
  const gap = values.length > DENSE ? 0 : 0.12;
  const height = (/** @type {number} */ value) => (value ? Math.max(LOWEST_BAR, (value / top) * HEIGHT) : 0);
  return values.map((value, step) => (value
    ? `M${step + gap} ${HEIGHT - height(base?.[step] ?? 0)}v${-height(value)}h${1 - 2 * gap}v${height(value)}z` : '')).join('');
}

const highest = (/** @type {Series[]} */ all) => Math.max(0,
  ...all.flatMap(({ values, base }) => values.map((value, step) => (value ?? 0) + (base?.[step] ?? 0))));

const percent = (/** @type {number} */ share) => `${share * 100}%`;

/**
 * In a week, each day is a link that covers its part of the chart.
 * @param {{ period: import('./period.js').Period, focusable?: boolean }} props
 */
const TimeAxis = ({ period, focusable }) => ticks(period).map(({ at, width, label, name, href }) => (href
  ? html`<a class="day" href=${href} style=${{ left: percent(at), width: percent(width) }} aria-label=${name}
      aria-hidden=${!focusable} tabindex=${focusable ? undefined : -1}><span>${label}</span></a>`
  : html`<span class="tick" style=${{ left: percent(at) }}>${label}</span>`));

/** @param {{ period: import('./period.js').Period, series: Series[], scale: Scale, step: number, steps: number }} props */
const Readout = ({ period, series, scale, step, steps }) => html`
  <span class="pointer" style=${{ left: percent((step + 0.5) / steps) }} />
  <div class="readout ${step < steps / 2 ? 'right' : 'left'}" aria-hidden="true">
    <b>${stepName(period, step)}</b>
    ${series.map(({ name, kind, values }) => html`
      <span class="key ${kind}">${name} <b>${values[step] == null ? '–' : scale.format(Number(values[step]))}</b></span>`)}
  </div>`;

/**
 * @param {{ title: string, period: import('./period.js').Period, series: Series[], scale: Scale, empty: string,
 *   focusable?: boolean }} props Set `focusable` on one of the charts that share a period.
 */
export function Chart({ title, period, series, scale, empty, focusable }) {
  const [pointed, setPointed] = useState(null);
  const axis = axisOf(period);
  const steps = stepsOf(axis);
  const top = scale.top(highest(series));
  const drawn = series.filter(({ values }) => values.some((value) => (scale.counts ? value : value != null)));
  /** @param {PointerEvent & { currentTarget: HTMLElement }} event */
  function follow({ clientX, currentTarget }) {
    const { left, width } = currentTarget.getBoundingClientRect();
    setPointed(Math.min(steps - 1, Math.max(0, Math.floor(((clientX - left) / width) * steps))));
  }
  const peak = series.find(({ values }) => values.some(Boolean));
  const peakAt = peak?.values.indexOf(Math.max(...peak.values.map(Number))) ?? 0;
  return html`
    <figure class="chart">
      <h3>${title}</h3>
      <div class="plot" onPointerMove=${follow} onPointerDown=${follow} onPointerLeave=${() => setPointed(null)}>
        ${[1, 0.5, 0].map((share) => html`
          <span class="level" style=${{ bottom: percent(share) }}>
            <span>${drawn.length > 0 && (share ? scale.short(top * share) : '0')}</span></span>`)}
        <svg role="img" class=${steps > DENSE ? 'dense' : undefined} viewBox="0 0 ${steps} ${HEIGHT}" preserveAspectRatio="none" aria-label=${peak
          ? `${title}. Highest ${peak.name}: ${scale.format(Number(peak.values[peakAt]))}, ${stepName(period, peakAt)}` : `${title}. ${empty}`}>
          ${drawn.map((one) => (one.shape === 'bars'
            ? html`<path class="filled ${one.kind}" d=${bars(one, top)} />` : html`<${Line} series=${one} top=${top} />`))}
        </svg>
        ${drawn.length === 0 && html`<p class="nothing">${empty}</p>`}
        <${TimeAxis} period=${axis} focusable=${focusable} />
        ${pointed != null && pointed < stepsOf(period) && drawn.length > 0 && html`
          <${Readout} period=${period} series=${drawn} scale=${scale} step=${pointed} steps=${steps} />`}
      </div>
      <figcaption>${drawn.map(({ kind, total }) => html`<span class="key ${kind}">${total}</span>`)}</figcaption>
    </figure>`;
}

/**
 * A small curve without a scale. It leaves out the last value, whose minute is not over.
 * @param {{ values: number[], label: string }} props
 */
export const Spark = ({ values, label }) => html`
  <span class="spark">
    <svg role="img" aria-label=${label} viewBox="0 0 ${values.length - 1} ${HEIGHT}" preserveAspectRatio="none">
      <path d=${line(values.slice(0, -1), Math.max(1, ...values.slice(0, -1)))} />
    </svg>
  </span>`;
