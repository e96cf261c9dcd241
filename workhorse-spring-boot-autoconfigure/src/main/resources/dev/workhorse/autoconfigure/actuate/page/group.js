// Groups a list, also in browsers without Map.groupBy.

/**
 * Returns the groups in the order of their first items.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => string} keyOf
 * @returns {T[][]}
 */
export function groupBy(items, keyOf) {
  const groups = new Map(items.map((item) => [keyOf(item), /** @type {T[]} */ ([])]));
  items.forEach((item) => groups.get(keyOf(item))?.push(item));
  return [...groups.values()];
}
