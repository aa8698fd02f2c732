/* Values that survive a reload of this browser tab. Other tabs and later visits do not see them. */

const PREFIX = 'slotscope.tab.'

/** The stored value; undefined if there is none or it cannot be parsed. The caller has to check its type. */
export function recallInTab(name: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(PREFIX + name) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

export function keepInTab(name: string, value: unknown): void {
  try {
    sessionStorage.setItem(PREFIX + name, JSON.stringify(value))
  } catch {
    // If storage is full or forbidden, a reload just restores less.
  }
}
