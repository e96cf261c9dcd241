// Says how a late queue's backlog develops.

import { number } from './format.js';

/** @typedef {{ growthPerMinute?: number, minutesLeft?: number, hasKeys: boolean, suggestedLimitPerKey: number }} Backlog */

/** @param {number} minutes */
function roughly(minutes) {
  if (minutes > 2 * 24 * 60) {
    return `${number(Math.round(minutes / 24 / 60))} d`;
  }
  return minutes > 120 ? `${Math.round(minutes / 60)} h` : `${minutes} min`;
}

/** @param {{ backlog: Backlog, capped: boolean }} issue */
export function outlook({ backlog: { growthPerMinute, minutesLeft }, capped }) {
  if (minutesLeft) {
    return `done in ${capped ? 'over' : 'about'} ${roughly(minutesLeft)}`;
  }
  if (growthPerMinute) {
    return `growing by ${number(growthPerMinute)} a minute`;
  }
  return growthPerMinute === 0 ? 'not shrinking' : 'no estimate yet';
}
