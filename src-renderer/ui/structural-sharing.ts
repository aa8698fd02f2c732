/**
 * Returns `after`, but reuses the items of `before` that are equal. An item that is still the same object is not drawn again, so an
 * update to a thousand nodes redraws only the few that changed.
 */
export function shareUnchanged<T>(before: readonly T[], after: readonly T[], idOf: (item: T) => string): readonly T[] {
  const known = new Map(before.map((item) => [idOf(item), item]))
  return after.map((item) => {
    const old = known.get(idOf(item))
    return old !== undefined && isSame(old, item) ? old : item
  })
}

/** Compares plain data, such as answers and events from the bridge. */
export function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  const [first, second] = [Object.entries(a), Object.entries(b)]
  // JSON does not distinguish an absent property from one that is undefined.
  const other = new Map<string, unknown>(second)
  return (
    first.every(([key, value]) => isSame(value, other.get(key))) &&
    second.every(([key, value]) => value === undefined || Object.hasOwn(a, key))
  )
}
