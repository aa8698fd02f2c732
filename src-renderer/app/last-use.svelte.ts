import type { ConnectionInfo } from '../../src-main/contract/model.ts'
import type { Result } from '../../src-main/contract/errors.ts'
import type { Connections } from '../features/connect/connections.svelte.ts'
import type { Sandboxes } from '../features/sandbox/sandboxes.svelte.ts'
import { recallLastUse, type KeptConnection, type Visit } from './visit.ts'

/** What was open when the app ended, offered at the next start. */
export class LastUse {
  /** undefined once it was taken up, and when there was nothing. */
  visit = $state.raw<Visit | undefined>(recallLastUse())
  /** The connections that can be opened again: the saved one or the sandbox may be gone. */
  readonly offered: readonly KeptConnection[] = $derived(
    this.visit?.connections.filter((kept) => this.#canOpen(kept)) ?? [],
  )
  readonly #connections: Connections
  readonly #sandboxes: Sandboxes

  constructor(connections: Connections, sandboxes: Sandboxes) {
    this.#connections = connections
    this.#sandboxes = sandboxes
  }

  /** How to open the connections again that are open now. */
  get open(): KeptConnection[] {
    return this.#connections.list.flatMap((connection) => this.#keptOf(connection) ?? [])
  }

  /** Opens one of them as it was. One that was read-only stays so, whatever was saved. @returns the new connection's id */
  async reopen(kept: KeptConnection): Promise<Result<string | undefined>> {
    const opened = await this.#open(kept)
    if (!opened.ok || opened.value === undefined) return opened
    const connectionId = opened.value
    if (kept.keyspace !== undefined) this.#connections.choose({ connectionId, keyspace: kept.keyspace })
    if (kept.readOnly !== true) return opened
    return idIn(await this.#connections.update({ connectionId, readOnly: true }), () => connectionId)
  }

  async #open({ profileId, sandboxName, draft }: KeptConnection): Promise<Result<string | undefined>> {
    if (profileId !== undefined)
      return idIn(await this.#connections.openSaved(profileId), ({ connectionId }) => connectionId)
    const sandbox = this.#sandboxes.list.find(({ name }) => name === sandboxName)
    if (sandbox?.origin === 'kept')
      return idIn(await this.#sandboxes.startAgain(sandbox.sandboxId), ({ connectionId }) => connectionId)
    if (sandbox !== undefined)
      return idIn(await this.#sandboxes.connect(sandbox.sandboxId), ({ connectionId }) => connectionId)
    return idIn(await this.#connections.open(draft!), ({ connectionId }) => connectionId)
  }

  #canOpen({ profileId, sandboxName, draft }: KeptConnection): boolean {
    if (profileId !== undefined) return this.#connections.saved.some((saved) => saved.profileId === profileId)
    return sandboxName === undefined
      ? draft !== undefined
      : this.#sandboxes.list.some(({ name }) => name === sandboxName)
  }

  /** undefined for what can't be opened again without the user: one through a tunnel or with an address map that was not saved. */
  #keptOf(connection: ConnectionInfo): KeptConnection | undefined {
    const { connectionId, name, profileId, sandboxId, host, port, username, environment, color, readOnly, tls, via } =
      connection
    const kept = { connectionId, name, readOnly, keyspace: this.#connections.chosenFor(connectionId) }
    const ownName = name === `${host}:${port}` ? {} : { name }
    if (profileId !== undefined) return { ...kept, profileId }
    if (sandboxId !== undefined)
      return {
        ...kept,
        sandboxName: this.#sandboxes.list.find((sandbox) => sandbox.sandboxId === sandboxId)?.name ?? name,
      }
    if (via.tunnel !== undefined || via.mappedCount > 0) return undefined
    return {
      ...kept,
      draft: {
        host,
        port,
        db: connection.db,
        sentinelGroup: connection.sentinel?.group,
        ...ownName,
        environment,
        readOnly,
        ...(username === undefined ? {} : { username }),
        ...(color === undefined ? {} : { color }),
        ...(tls === undefined ? {} : { tls }),
      },
    }
  }
}

function idIn<T>(result: Result<T>, idOf: (value: T) => string | undefined): Result<string | undefined> {
  return result.ok ? { ok: true, value: idOf(result.value) } : result
}
