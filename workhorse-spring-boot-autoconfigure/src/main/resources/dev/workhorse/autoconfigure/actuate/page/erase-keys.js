// Lists the keys that erased jobs still own, and frees them after the erasure.

import { html, useState } from './preact.js';
import { get, post } from './api.js';
import { Failure } from './dialog.js';
import { Time } from './parts.js';
import { jobAddress } from './route.js';

/** @typedef {{ jobId: string, type: string, mode: string, preview: string, until?: string }} HeldKey */
/** @typedef {{ heldKeys: HeldKey[], heldKeysCapped: boolean, store?: string }} KeyCount */

/**
 * A job that was skipped, or not reached before a stop, still needs its key.
 * @param {string} jobId
 * @param {Record<string, string>} audit
 * @param {string} [store]
 */
async function release(jobId, audit, store) {
  const { erasure } = await get(`diagnoses/${jobId}`, { store });
  if (!erasure) {
    throw Object.assign(new Error('Its job was not erased, so this key drops no other requests than before.'), { status: 409 });
  }
  await post(`jobs/${jobId}`, { action: 'release-key', ...audit }, store);
}

/** @param {{ held: HeldKey, audit: Record<string, string>, store?: string }} props */
function FreeButton({ held: { jobId, type, preview }, audit, store }) {
  const [{ freed, error }, setState] = useState({});
  const free = () => !freed && release(jobId, audit, store)
    .then(() => setState({ freed: true }), (refusal) => setState({ error: refusal }));
  const label = freed ? 'Released' : 'Release';
  return html`
    <button type="button" aria-label="${label} ${preview} of ${type}" aria-disabled=${Boolean(freed)} aria-live="polite" onClick=${free}>${label}</button>
    <${Failure} error=${error} />`;
}

/**
 * Set `audit` once the erasure has ended or stopped. A key that was freed earlier would let a repeat store the data again.
 * @param {{ count: KeyCount, audit?: Record<string, string> }} props
 */
export const HeldKeys = ({ count: { heldKeys, heldKeysCapped, store }, audit }) => heldKeys.length > 0 && html`
  <fieldset class="erase-keys" tabindex="0">
    <legend>Keys that drop requests</legend>
    <p class="hint">
      ${audit ? 'Release a key if other people share it.' : 'After the erasure, you can release the keys that other people share. Open their jobs now to see which those are.'}
      ${' '}A redelivery under a released key stores the data again.
    </p>
    <ul>
      ${heldKeys.map((held) => html`
        <li key=${held.jobId}>
          <span><code>${held.preview}</code> ${held.mode} key of ${held.type}, until ${held.until ? html`<${Time} at=${held.until} />` : 'its job is removed'}
            ${' '}(<a href=${jobAddress(held.jobId, store)} target="_blank">job <code>${held.jobId.slice(-12)}</code></a>)</span>
          ${audit && html`<${FreeButton} held=${held} audit=${audit} store=${store} />`}
        </li>`)}
    </ul>
    ${heldKeysCapped && html`<p class="hint">Showing the first ${heldKeys.length}. Release others under Keys.</p>`}
  </fieldset>`;
