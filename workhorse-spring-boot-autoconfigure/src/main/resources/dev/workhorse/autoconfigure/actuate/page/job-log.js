// The log of a job whose handler always keeps it. It follows new lines until the reader scrolls up.

import { html, useLayoutEffect, useRef } from './preact.js';
import { many } from './format.js';

/** @typedef {{ attempt: number, lines: string[], droppedLines: number }} Log */

const MASKED = '******';

/** @param {{ lines: string[] }} props */
function Lines({ lines }) {
  const box = useRef(null);
  const follows = useRef(true);
  const text = lines.join('\n');
  useLayoutEffect(() => {
    if (follows.current) {
      box.current.scrollTop = box.current.scrollHeight;
    }
  }, [text]);
  function onScroll() {
    const { scrollTop, scrollHeight, clientHeight } = box.current;
    follows.current = scrollHeight - scrollTop - clientHeight < 4;
  }
  return html`<pre tabindex="0" ref=${box} onScroll=${onScroll}>${text}</pre>`;
}

/** @param {{ log?: Log, failure?: import('./attempt.js').Attempt }} props `failure` is the last failed attempt. */
export function JobLog({ log, failure }) {
  // The timeline shows the lines of a failed attempt with its error.
  if (!log || (failure?.attempt === log.attempt && failure.log?.join('\n') === log.lines.join('\n'))) {
    return null;
  }
  const { attempt, lines, droppedLines } = log;
  return html`
    <section class="job-log">
      <h2>Log <span class="details">attempt ${attempt}, ${droppedLines > 0 && `last ${lines.length} of `}${many(lines.length + droppedLines, 'line')}</span></h2>
      ${lines.every((line) => line === MASKED)
        ? html`<p class="hint">Masked: see <code>management.endpoint.workhorse.show-values</code>.</p>` : html`<${Lines} lines=${lines} />`}
    </section>`;
}
