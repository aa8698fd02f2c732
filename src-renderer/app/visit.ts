import type { Keyspace } from '../../src-main/contract/model.ts'
import type { ConnectionDraft } from '../features/connect/connect-form.ts'
import type { KeptTab, NodeTarget } from '../features/terminal/terminals.svelte.ts'
import { recallData, remember } from './remembered.ts'
import { keepInTab, recallInTab } from './tab-memory.ts'

/** How to open a connection again after a new start, when its old id means nothing any more. */
export interface KeptConnection {
  readonly connectionId: string
  readonly name: string
  readonly profileId?: string | undefined
  readonly readOnly?: boolean | undefined
  /** What was chosen in Keys. */
  readonly keyspace?: Keyspace | undefined
  readonly sandboxName?: string | undefined
  /** For one that was neither saved nor a sandbox's. It has no password. */
  readonly draft?: ConnectionDraft | undefined
}

/** What the page showed before a reload, or before the app ended. */
export interface Visit {
  readonly connections: readonly KeptConnection[]
  readonly connectionId: string | undefined
  readonly view: string | undefined
  readonly dockTab: string | undefined
  readonly tabs: readonly KeptTab[]
}

/** How many lines to keep of each screen. */
const KEPT_LINES = 400

/**
 * Matches commands that may contain a password: AUTH, ACL SETUSER, requirepass, options of `slotscope trib`. It is better to drop a
 * line too many.
 */
const MAYBE_SECRET = /^[^>]*> .*(auth|pass|setuser| -a )/i

const NAME = 'visit'

interface ReadableScreen {
  lines(most: number): string[]
}

/** Gives access to the text on the terminals' screens, so that it can be kept for a reload. */
export class Screens {
  readonly #byTab = new Map<number, ReadableScreen>()

  /** @returns a function that forgets the screen */
  add(tabId: number, screen: ReadableScreen): () => void {
    this.#byTab.set(tabId, screen)
    return () => this.#byTab.delete(tabId)
  }

  /**
   * Leaves out the last line if it is only a prompt, because the next session prints its own. Also leaves out commands that may
   * contain a password.
   */
  linesOf(tabId: number): string[] {
    const lines = (this.#byTab.get(tabId)?.lines(KEPT_LINES) ?? []).filter((line) => !MAYBE_SECRET.test(line))
    return /^\S*> *$/.test(lines.at(-1) ?? '') ? lines.slice(0, -1) : lines
  }
}

/** Keeps the visit for a reload of this tab, and for the next start. That one gets no text of the screens, which may be anybody's data. */
export function keepVisit(visit: Visit): void {
  keepInTab(NAME, visit)
  remember(NAME, JSON.stringify({ ...visit, tabs: visit.tabs.map((tab) => ({ ...tab, lines: [] })) }))
}

/** undefined on the first visit of this tab. */
export function recallVisit(): Visit | undefined {
  return visitOf(recallInTab(NAME))
}

/** What was open when the app was last used; undefined if it was nothing. */
export function recallLastUse(): Visit | undefined {
  const visit = visitOf(recallData(NAME))
  return visit === undefined || visit.connections.length === 0 ? undefined : visit
}

/**
 * The same visit where connections were opened anew. What belongs to those that were not is left out, and so are terminals on a node:
 * unless it is a sandbox, the connection may lead to other servers by now.
 */
export function withNewIds(visit: Visit, newIds: Readonly<Record<string, string | undefined>>): Visit {
  const tabs = visit.tabs.flatMap((tab) => {
    const connectionId = newIds[tab.connectionId]
    const isSandbox = visit.connections.some(
      (each) => each.connectionId === tab.connectionId && each.sandboxName !== undefined,
    )
    return connectionId === undefined || (tab.node !== undefined && !isSandbox) ? [] : [{ ...tab, connectionId }]
  })
  return { ...visit, connectionId: newIds[visit.connectionId ?? ''], tabs }
}

/** Leaves out parts that are not valid. */
function visitOf(value: unknown): Visit | undefined {
  const kept = fieldsOf(value)
  if (kept === undefined) return undefined
  const connections = Array.isArray(kept['connections'])
    ? kept['connections'].flatMap((one) => connectionOf(fieldsOf(one)) ?? [])
    : []
  const tabs = Array.isArray(kept['tabs']) ? kept['tabs'].flatMap((tab) => tabOf(fieldsOf(tab)) ?? []) : []
  return {
    connections,
    connectionId: textOf(kept['connectionId']),
    view: textOf(kept['view']),
    dockTab: textOf(kept['dockTab']),
    tabs,
  }
}

type Fields = Readonly<Record<string, unknown>>

function connectionOf(fields: Fields | undefined): KeptConnection | undefined {
  const connectionId = textOf(fields?.['connectionId'])
  const name = textOf(fields?.['name'])
  if (fields === undefined || connectionId === undefined || name === undefined) return undefined
  // The services check the draft, as they check any.
  return {
    connectionId,
    name,
    profileId: textOf(fields['profileId']),
    readOnly: fields['readOnly'] === true || undefined,
    keyspace: keyspaceOf(fieldsOf(fields['keyspace'])),
    sandboxName: textOf(fields['sandboxName']),
    draft: fieldsOf(fields['draft']) as ConnectionDraft | undefined,
  }
}

function tabOf(fields: Fields | undefined): KeptTab | undefined {
  const connectionId = textOf(fields?.['connectionId'])
  const label = textOf(fields?.['label'])
  if (fields === undefined || connectionId === undefined || label === undefined) return undefined
  const lines = Array.isArray(fields['lines']) ? fields['lines'].filter((line) => typeof line === 'string') : []
  return {
    connectionId,
    label,
    node: addressOf(fields['node']),
    follows: textOf(fields['follows']),
    db: typeof fields['db'] === 'number' ? fields['db'] : undefined,
    lines,
    isActive: fields['isActive'] === true,
  }
}

function keyspaceOf(fields: Fields | undefined): Keyspace | undefined {
  const db = fields?.['db']
  return typeof db === 'number' ? { db, group: textOf(fields?.['group']) } : undefined
}

function addressOf(value: unknown): NodeTarget | undefined {
  const fields = fieldsOf(value)
  const host = textOf(fields?.['host'])
  const port = fields?.['port']
  return host === undefined || typeof port !== 'number' ? undefined : { host, port }
}

function fieldsOf(value: unknown): Fields | undefined {
  return typeof value === 'object' && value !== null ? (value as Fields) : undefined
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined
}
