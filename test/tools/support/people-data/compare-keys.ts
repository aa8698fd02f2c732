import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { comparableText, type KeyState } from './key-state.ts'
import type { HeldKey, ServerData } from './server-data.ts'

/** What must be there, by `keyId`. */
export type ExpectedKeys = ReadonlyMap<string, KeyState>

export const DIFFERENCE_KINDS = ['lost', 'doubled', 'wrong value', 'wrong expiry', 'came back'] as const
export type DifferenceKind = (typeof DIFFERENCE_KINDS)[number]

export interface Difference {
  readonly kind: DifferenceKind
  /** The key, its slot, and what is where. */
  readonly text: string
}

/** What several servers held between two moments. */
export interface Seen {
  readonly sinceMs: number
  readonly untilMs: number
  readonly held: ReadonlyMap<string, readonly (HeldKey & { readonly port: number })[]>
}

/** A key that moves takes its remaining time with it, so its end shifts by what the way takes. */
const EXPIRY_TOLERANCE_MS = 1000
/** How much of a value is named. */
const BEGINNING = 80

export function keyId(name: Buffer, database = 0): string {
  return `${database} ${name.toString('latin1')}`
}

export async function readServers(servers: readonly ServerData[]): Promise<Seen> {
  const sinceMs = Date.now()
  const held = new Map<string, (HeldKey & { port: number })[]>()
  for (const server of servers) {
    for (const key of await server.read()) {
      const id = keyId(key.name, key.database)
      held.set(id, [...(held.get(id) ?? []), { ...key, port: server.port }])
    }
  }
  return { sinceMs, untilMs: Date.now(), held }
}

/** What was seen, to compare with later. @throws when a key was at two servers, or one that did not show it */
export function asExpected({ held }: Seen): Map<string, KeyState> {
  return new Map(
    [...held].map(([id, places]) => {
      const [place] = places
      if (places.length !== 1 || place!.state === undefined)
        throw new Error(`${placesText(id, places)} before anything was done`)
      return [id, place!.state]
    }),
  )
}

/**
 * All that is not as it must be: each key once, with its value and expiry, and none beside them.
 * @param optional keys that may also be missing
 */
export function compareKeys(expected: ExpectedKeys, seen: Seen, optional: ExpectedKeys = new Map()): Difference[] {
  const lost = [...expected]
    .filter(([id, state]) => !seen.held.has(id) && mustLive(state, seen))
    .map(([id, state]): Difference => ({ kind: 'lost', text: `${idText(id)}: ${stateText(state)}` }))
  return [
    ...lost,
    ...[...seen.held].flatMap(([id, places]) => differenceOf(id, places, expected.get(id) ?? optional.get(id), seen)),
  ]
}

function differenceOf(
  id: string,
  places: readonly (HeldKey & { port: number })[],
  state: KeyState | undefined,
  seen: Seen,
): Difference[] {
  const text = placesText(id, places)
  if (state === undefined) return [{ kind: 'came back', text: `${text}; it was deleted, or never there` }]
  if (state.expiresAtMs !== undefined && state.expiresAtMs + EXPIRY_TOLERANCE_MS < seen.sinceMs)
    return [{ kind: 'came back', text: `${text}; it was over at ${state.expiresAtMs}, and it is ${seen.sinceMs}` }]
  if (places.length > 1) return [{ kind: 'doubled', text }]
  const found = places[0]!.state
  if (found === undefined) return [{ kind: 'lost', text: `${text}, out of reach` }]
  const expected = `; expected ${stateText(state)}`
  if (found.type !== state.type || comparableText(found, state) !== state.text)
    return [{ kind: 'wrong value', text: `${text + expected}${whereTheyDiffer(found.text, state.text)}` }]
  return isSameExpiry(found.expiresAtMs, state.expiresAtMs) ? [] : [{ kind: 'wrong expiry', text: text + expected }]
}

function mustLive({ expiresAtMs }: KeyState, { untilMs }: Seen): boolean {
  return expiresAtMs === undefined || expiresAtMs > untilMs + EXPIRY_TOLERANCE_MS
}

function isSameExpiry(a: number | undefined, b: number | undefined): boolean {
  return a === undefined || b === undefined ? a === b : Math.abs(a - b) <= EXPIRY_TOLERANCE_MS
}

function idText(id: string): string {
  const [database] = id.split(' ', 1)
  const name = id.slice(database!.length + 1)
  return `${JSON.stringify(name)}${database === '0' ? '' : ` in database ${database}`}, slot ${keySlot(name)}`
}

function placesText(id: string, places: readonly (HeldKey & { port: number })[]): string {
  return `${idText(id)}: ${places.map(({ port, state, refusal }) => `at ${port} ${state === undefined ? `(${refusal ?? 'unread'})` : stateText(state)}`).join(', ')}`
}

/** Words that are hard to see in a long value. */
function whereTheyDiffer(found: string, expected: string): string {
  let at = 0
  while (at < found.length && found[at] === expected[at]) at++
  const around = (text: string): string => JSON.stringify(text.slice(Math.max(0, at - BEGINNING / 2), at + BEGINNING))
  return `; they differ from character ${at} on: ${around(found)} in place of ${around(expected)}`
}

function stateText({ type, text, expiresAtMs }: KeyState): string {
  return `${type} ${JSON.stringify(text.slice(0, BEGINNING))}${expiresAtMs === undefined ? '' : ` until ${expiresAtMs}`}`
}
