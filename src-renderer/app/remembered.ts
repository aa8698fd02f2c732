const PREFIX = 'slotscope.'

/** The remembered value, if it is still one of those allowed. If storage is disabled, nothing is remembered. */
export function recall<T extends string>(name: string, allowed: readonly T[]): T | undefined {
  const stored = read(name)
  return allowed.find((value) => value === stored)
}

export function recallNumber(name: string): number | undefined {
  const stored = Number(read(name) ?? 'none')
  return Number.isFinite(stored) ? stored : undefined
}

export function remember(name: string, value: string | number): void {
  try {
    localStorage.setItem(PREFIX + name, String(value))
  } catch {
    // If storage is full or forbidden, only this preference is lost.
  }
}

/** A remembered object; undefined if there is none or it cannot be parsed. The caller has to check its type. */
export function recallData(name: string): unknown {
  try {
    return JSON.parse(read(name) ?? 'null') ?? undefined
  } catch {
    return undefined
  }
}

function read(name: string): string | null {
  try {
    return localStorage.getItem(PREFIX + name)
  } catch {
    return null
  }
}
