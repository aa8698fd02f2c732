import { SvelteMap } from 'svelte/reactivity'
import { createContext } from 'svelte'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { SavedConnection } from '../../../src-main/contract/connections.ts'
import type { ConnectionInfo, Environment, Keyspace } from '../../../src-main/contract/model.ts'
import { inGroups } from '../../../src-main/shared/connection-groups.ts'
import { recallData, remember } from '../../app/remembered.ts'
import { keepInTab, recallInTab } from '../../app/tab-memory.ts'
import type { Bridge } from '../../bridge.ts'

export const ENVIRONMENTS = ['none', 'development', 'staging', 'production'] as const satisfies readonly Environment[]

/** The keys of one database on one connection. */
export interface KeyspaceAddress {
  readonly connectionId: string
  readonly keyspace: Keyspace
}

/** The same text for the same keys. */
export function keyspaceId({ connectionId, keyspace: { db, group, fromReplica = false } }: KeyspaceAddress): string {
  return JSON.stringify([connectionId, db, group, fromReplica])
}

/** @param name begins with a {@link keyspaceId} */
export function isOfConnection(name: string, connectionId: string): boolean {
  return name.startsWith(`[${JSON.stringify(connectionId)},`)
}

/** The open and saved connections, and which one is selected. */
export class Connections {
  list = $state.raw<readonly ConnectionInfo[]>([])
  saved = $state.raw<readonly SavedConnection[]>([])
  selectedId = $state<string | undefined>(undefined)
  readonly selected = $derived(this.list.find((connection) => connection.connectionId === this.selectedId))
  /** The keyspace that this window shows. */
  readonly shownId = $derived(this.selectedId === undefined ? undefined : keyspaceId(this.addressOf(this.selectedId)))
  /** What was chosen in this window. The services and other windows know nothing of it. */
  readonly #chosen = new SvelteMap<string, Keyspace>(recallKeyspaces())
  readonly #bridge: Bridge

  constructor(bridge: Bridge) {
    this.#bridge = bridge
    bridge.on('connection.changed', ({ connections }) => this.#take(connections))
    bridge.on('profile.changed', ({ profiles }) => (this.saved = profiles))
  }

  async refresh(): Promise<void> {
    const [open, saved] = await Promise.all([
      this.#bridge.call('connection.list', {}),
      this.#bridge.call('profile.list', {}),
    ])
    if (open.ok) this.#take(open.value)
    if (saved.ok) this.saved = saved.value
  }

  open(arg: CallArgument<'connection.open'>): Promise<Result<ConnectionInfo>> {
    return this.#bridge.call('connection.open', arg)
  }

  close(connectionId: string): Promise<Result<null>> {
    return this.#bridge.call('connection.close', { connectionId })
  }

  select(connectionId: string | undefined): void {
    this.selectedId = connectionId
  }

  /** The database and group that are chosen now. Whoever writes later keeps this, and does not ask again. */
  addressOf(connectionId: string): KeyspaceAddress {
    const connection = this.list.find((each) => each.connectionId === connectionId)
    const chosen = this.#chosen.get(connectionId)
    return {
      connectionId,
      keyspace: { db: connection?.db ?? 0, ...chosen, group: chosen?.group ?? connection?.sentinel?.group },
    }
  }

  /** Undefined before the first choice. */
  chosenFor(connectionId: string): Keyspace | undefined {
    return this.#chosen.get(connectionId)
  }

  choose({ connectionId, keyspace }: KeyspaceAddress): void {
    this.#chosen.set(connectionId, keyspace)
    keepInTab('keyspaces', [...this.#chosen])
  }

  /** Saved connections that are not open. Those that are open are in `list`. */
  readonly resting = $derived(
    this.saved.filter(({ profileId }) => !this.list.some((connection) => connection.profileId === profileId)),
  )

  readonly restingGroups = $derived(inGroups(this.resting))
  /** The names of the groups whose connections are hidden. */
  collapsed = $state.raw<readonly string[]>(
    [recallData('collapsed-groups')].flat().filter((name) => typeof name === 'string'),
  )

  expand(group: string, isOpen: boolean): void {
    const others = this.collapsed.filter((name) => name !== group)
    this.collapsed = isOpen ? others : [...others, group]
    remember('collapsed-groups', JSON.stringify(this.collapsed))
  }

  async update(arg: CallArgument<'connection.update'>): Promise<Result<ConnectionInfo>> {
    const result = await this.#bridge.call('connection.update', arg)
    await this.refresh()
    return result
  }

  openSaved(profileId: string): Promise<Result<ConnectionInfo>> {
    return this.#bridge.call('profile.open', { profileId })
  }

  #take(connections: readonly ConnectionInfo[]): void {
    this.list = connections.filter((connection) => connection.status !== 'closed')
    if (this.selected === undefined) this.selectedId = this.list.at(-1)?.connectionId
  }
}

/** Those from before a reload. The services check them, as they check any. */
function recallKeyspaces(): [string, Keyspace][] {
  const kept = recallInTab('keyspaces')
  return Array.isArray(kept) ? (kept.filter(Array.isArray) as [string, Keyspace][]) : []
}

export const [getConnections, setConnections] = createContext<Connections>()
