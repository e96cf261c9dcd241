// Describes the limits of one concurrency key, and says where an override would raise them.

import { number } from './format.js';
import { periodName } from './limits.js';

/**
 * @typedef {{ concurrency?: number, rateLimit?: number, ratePeriod?: string }} Limit
 * @typedef {{ perKey: Limit, plan?: Limit, override?: import('./key-overrides.js').KeyOverride, ordered: boolean,
 *   page: { queueIsKnown: boolean } }} KeyLimits
 */

/** @param {Limit} [limit] */
export const concurrencyText = (limit) => limit?.concurrency && number(limit.concurrency);

/** @param {Limit} [limit] */
export const rateText = (limit) => limit?.rateLimit && `${number(limit.rateLimit)} per ${periodName(String(limit.ratePeriod))}`;

/** @param {Limit} limit */
export const limitText = (limit) => [limit.concurrency && `concurrency ${concurrencyText(limit)}`, limit.rateLimit && `rate ${rateText(limit)}`]
  .filter(Boolean).join(', ');

/** @param {Limit} limit */
function periodInMilliseconds({ ratePeriod = '' }) {
  const [, hours = 0, minutes = 0, seconds = 0] = ratePeriod.match(/^PT(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?$/) ?? [];
  return Math.round(((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000);
}

/** @typedef {(next: Limit | undefined, old: Limit | undefined) => string | false} Raise Says how the next limit is higher, if it is. */

/** @type {Raise} */
function raisedConcurrency(next, old) {
  return (next?.concurrency ?? Infinity) > (old?.concurrency ?? Infinity)
    && `This raises the concurrency from ${concurrencyText(old)} to ${concurrencyText(next) ?? 'no limit'}.`;
}

/**
 * A rate is higher if it allows more starts within the old period. That goes for a shorter period, and for a larger burst.
 * @type {Raise}
 */
function raisedRate(next, old) {
  if (!old?.rateLimit) {
    return false;
  }
  if (!next?.rateLimit) {
    return `This raises the rate from ${rateText(old)} to no limit.`;
  }
  const starts = next.rateLimit * Math.ceil(periodInMilliseconds(old) / periodInMilliseconds(next));
  const inOldPeriod = next.ratePeriod === old.ratePeriod ? '' : `, which allows up to ${rateText({ ...old, rateLimit: starts })}`;
  return starts > old.rateLimit && `This raises the rate from ${rateText(old)} to ${rateText(next)}${inOldPeriod}.`;
}

/**
 * Says which limits an override would raise above those in force, or else above those that apply without any override.
 * @param {Limit} entered
 * @param {KeyLimits} limits
 */
export function raises(entered, { perKey, plan, override, ordered }) {
  /**
   * The plan's rate still applies beside a rate with another period.
   * @type {Raise}
   */
  function raisedBesidePlan(next, old) {
    const planApplies = plan?.rateLimit && next && periodInMilliseconds(next) !== periodInMilliseconds(plan);
    return (!planApplies || raisedRate(plan, old)) && raisedRate(next, old);
  }
  /** @type {(member: keyof Limit, raise: Raise) => string | false} */
  function check(member, raise) {
    const lasting = [plan, perKey].find((limit) => limit?.[member]);
    const next = entered[member] ? entered : lasting;
    return raise(next, override?.limit[member] ? override.limit : lasting) || raise(next, lasting);
  }
  return [!ordered && check('concurrency', raisedConcurrency), check('rateLimit', raisedBesidePlan)].filter(Boolean);
}
