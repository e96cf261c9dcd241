// The picture of one workflow. It is a list of stages, and the arrows repeat what the nodes say in words.

import { html, useLayoutEffect, useRef, useState } from './preact.js';
import { get } from './api.js';
import { BulkButton } from './bulk.js';
import { many, number } from './format.js';
import { HowToAct } from './question.js';
import { link } from './route.js';
import { Count, StateBar, WorkflowNode, byState, countJobs, countLive } from './workflow-node.js';

/** @typedef {import('./workflow-node.js').Node} Node */

/** Half the gap between two stages, in pixels. */
const BEND = 18;

/** @param {{ name: string }} route */
export const title = ({ name }) => `Workflow of ${name}`;

/** @param {{ name: string }} route */
export const load = ({ name }) => get(`workflows/${name}`);

/**
 * Draws an arrow from the bottom of one node to the top of another. It goes around the nodes in between.
 * @param {HTMLElement} from
 * @param {HTMLElement} to
 */
function arrow(from, to) {
  const [x1, y1] = [from.offsetLeft + from.offsetWidth / 2, from.offsetTop + from.offsetHeight];
  const [x2, y2] = [to.offsetLeft + to.offsetWidth / 2, to.offsetTop];
  const between = [.../** @type {HTMLElement} */ (from.offsetParent).querySelectorAll('li.node')]
    .map((node) => /** @type {HTMLElement} */ (node))
    .filter((node) => node.offsetTop > y1 && node.offsetTop < y2);
  const blocked = between.some((node) => node.offsetLeft < x1 && x1 < node.offsetLeft + node.offsetWidth);
  const detour = blocked ? `v${BEND / 2} H${Math.min(...between.map((node) => node.offsetLeft)) - BEND / 2}` : '';
  return `M${x1} ${y1} ${detour} V${y2 - BEND} H${x2} V${y2} m-4 -6 l4 6 l4 -6`;
}

/** @param {{ nodes: Node[], workflow: string }} props */
function Picture({ nodes, workflow }) {
  const picture = useRef();
  const [arrows, setArrows] = useState([]);
  useLayoutEffect(() => {
    const element = (/** @type {number} */ index) => picture.current.querySelector(`[data-node="${index}"]`);
    const draw = () => setArrows(nodes.flatMap(({ edges }, to) => edges.map(({ from, kind }) => ({ kind, path: arrow(element(from), element(to)) }))));
    const observer = new ResizeObserver(draw);
    observer.observe(picture.current);
    return () => observer.disconnect();
  }, [nodes]);
  const stages = [...new Set(nodes.map(({ stage }) => stage))];
  return html`
    <div class="workflow" ref=${picture}>
      <svg aria-hidden="true">${arrows.map((/** @type {{ kind: string, path: string }} */ { kind, path }) => html`<path class=${kind} d=${path} />`)}</svg>
      <ol aria-label="Stages of the workflow">
        ${stages.map((stage) => html`
          <li key=${stage}><ul aria-label="Stage ${stage + 1}">
            ${nodes.filter((node) => node.stage === stage).map((node) => html`<${WorkflowNode} node=${node} nodes=${nodes} workflow=${workflow} />`)}
          </ul></li>`)}
      </ol>
    </div>`;
}

/** @param {{ route: { name: string }, data: { nodes: Node[], capped: boolean } }} props */
export function View({ route: { name: workflow }, data: { nodes, capped } }) {
  const parts = nodes.flatMap((node) => node.parts);
  const failed = countJobs(parts, ['failed']);
  return html`
    <h1>Workflow of ${nodes.find(({ hasGivenJob }) => hasGivenJob)?.type ?? html`job <code>${workflow.slice(-12)}</code>`}</h1>
    ${capped && html`<p class="warning">This workflow is too large to show whole. The picture and its counts cover the jobs nearest to this one.</p>`}
    <p class="lead">${number(countJobs(parts) - countLive(parts))} of ${many(countJobs(parts), 'job')} ended.</p>
    <${StateBar} parts=${parts} />
    <p class="counts">${byState(parts).map((part) => html`<${Count} part=${part} filter=${{ workflow }} />`)}</p>
    <div class="buttons">
      ${failed > 0 && html`<${BulkButton} primary action="retry" label="Run all failed again…" filter=${{ workflow }} />`}
      <a class="button" href=${link('jobs', null, { workflow })}>Search its jobs</a>
      ${countLive(parts) > 0 && html`<${BulkButton} action="cancel" label="Cancel the workflow…" filter=${{ workflow }} />`}
    </div>
    <${HowToAct} />
    <${Picture} nodes=${nodes} workflow=${workflow} />`;
}
