import { Refusal } from '../contract/errors.ts'
import type { ValidArgument } from '../contract/contract.ts'
import type { ConnectionInfo, SandboxInfo } from '../contract/model.ts'
import type { Emit } from '../contract/session.ts'
import type { NodeAddress } from '../shared/address.ts'
import { accessIn, OPEN_ACCESS, ownCredentials } from '../sandbox/access/access.ts'
import { tlsFilesIn } from '../sandbox/access/tls-files.ts'
import { controlSandbox } from '../sandbox/control.ts'
import { listSandboxes, removeKept } from '../sandbox/data-folder.ts'
import { sandboxMessages } from '../sandbox/messages.ts'
import type { SandboxOptions } from '../sandbox/options.ts'
import { Sandbox } from '../sandbox/sandbox.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { otherSandboxes, type OtherSandbox } from './other-sandboxes.ts'
import { refusing } from './refusals.ts'

interface Entry {
  readonly sandbox: Sandbox
  connectionId: string | undefined
}

/** How often to look for sandboxes that were started or stopped in a shell. */
const LOOK_EVERY_MS = 2000

/** The sandboxes that this app runs, and those of this user that it finds. A sandbox gets its own connection as soon as it is ready. */
export class Sandboxes {
  readonly #entries = new Map<string, Entry>()
  readonly #emit: Emit
  readonly #connections: Connections
  readonly #timer: NodeJS.Timeout
  readonly #listeners: (() => void)[] = []
  /** The list that the pages have, as JSON. */
  #told = ''

  constructor(emit: Emit, connections: Connections) {
    this.#emit = emit
    this.#connections = connections
    this.#timer = setInterval(() => this.#look(), LOOK_EVERY_MS)
    this.#timer.unref()
  }

  get list(): SandboxInfo[] {
    const own = [...this.#entries.values()].map(infoOf)
    const others = otherSandboxes().map(({ info }) => ({
      ...info,
      connectionId: this.#connections.idOfSandbox(info.sandboxId),
    }))
    return [...own, ...others.filter(({ name }) => !own.some((sandbox) => sandbox.name === name))]
  }

  /** Those that this app runs. */
  get own(): { readonly name: string; readonly keepsData: boolean }[] {
    return [...this.#entries.values()].map(({ sandbox }) => ({
      name: sandbox.snapshot.name,
      keepsData: sandbox.keepsData,
    }))
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener)
  }

  /** The sandbox with this id, if this app runs it. */
  find(sandboxId: string): Sandbox | undefined {
    return this.#entries.get(sandboxId)?.sandbox
  }

  /** @param seedOf the node through whose eyes the page sees the cluster */
  async start(options: SandboxOptions, seedOf = firstPrimary): Promise<SandboxInfo> {
    const sandbox = new Sandbox({
      ...options,
      onChange: () => this.#follow(entry),
      onProgress: (progress) => this.#emit('sandbox.progress', progress),
    })
    const entry: Entry = { sandbox, connectionId: undefined }
    this.#entries.set(sandbox.sandboxId, entry)
    await refusing(sandbox.start())
    entry.connectionId = (await this.#connectTo(infoOf(entry), seedOf))?.connectionId
    this.#changed()
    return infoOf(entry)
  }

  /** Starts a stopped sandbox with the data it has kept. */
  startAgain(sandboxId: string): Promise<SandboxInfo> {
    return this.start({ name: otherOf(sandboxId).info.name, keep: true })
  }

  async stop(sandboxId: string): Promise<void> {
    const entry = this.#entries.get(sandboxId)
    if (entry === undefined) await refusing(controlSandbox(otherOf(sandboxId).info.name, { verb: 'stop' }))
    else await this.#stopOwn(entry)
    this.#look()
  }

  /** Connects to a sandbox that runs in a shell. */
  async connect(sandboxId: string): Promise<ConnectionInfo> {
    const { info } = otherOf(sandboxId)
    const connection = info.status === 'ready' ? await this.#connectTo(info) : undefined
    if (connection === undefined) throw new Refusal('REFUSED', sandboxMessages.notRunning(info.status))
    this.#changed()
    return connection
  }

  /** Gives empty nodes that can join the sandbox's cluster: those that wait already, and new ones. */
  async grow({ sandboxId, count }: ValidArgument<'sandbox.grow'>): Promise<readonly NodeAddress[]> {
    const entry = this.#entries.get(sandboxId)
    const { name, nodes } = entry?.sandbox.snapshot ?? otherOf(sandboxId).info
    const waiting = nodes
      .filter(({ membership, status }) => membership === 'waiting' && status === 'running')
      .slice(0, count)
      .map(({ host, port }) => ({ host, port }))
    const missing = count - waiting.length
    if (missing === 0) return waiting
    const started = await refusing(
      entry?.sandbox.addNodes(missing) ?? controlSandbox(name, { verb: 'add-nodes', count: missing }),
    )
    this.#look()
    return [...waiting, ...started]
  }

  async actOnNode({ sandboxId, port, action }: ValidArgument<'sandbox.node'>): Promise<void> {
    const sandbox = this.find(sandboxId)
    await refusing<unknown>(
      sandbox?.[action](port) ?? controlSandbox(otherOf(sandboxId).info.name, { verb: action, node: String(port) }),
    )
    this.#look()
  }

  async inject({ sandboxId, fault }: ValidArgument<'sandbox.fault'>): Promise<void> {
    await refusing<unknown>(
      this.find(sandboxId)?.inject(fault) ?? controlSandbox(otherOf(sandboxId).info.name, { verb: 'fault', fault }),
    )
    this.#look()
  }

  /** Deletes the data of a stopped sandbox. */
  async remove(sandboxId: string): Promise<void> {
    const { name } = otherOf(sandboxId).info
    await refusing((async () => removeKept(name))())
    this.#changed()
  }

  async close(): Promise<void> {
    clearInterval(this.#timer)
    await Promise.allSettled([...this.#entries.values()].map((entry) => this.#stopOwn(entry)))
  }

  /** Closes the connection first, because that undoes an open slot migration of the lab. Otherwise kept data would contain the open slot. */
  async #stopOwn({ sandbox, connectionId }: Entry): Promise<void> {
    if (connectionId !== undefined) await this.#connections.close(connectionId)
    await sandbox.stop()
  }

  async #connectTo(
    { name, nodes, sandboxId }: SandboxInfo,
    seedOf = firstPrimary,
  ): Promise<ConnectionInfo | undefined> {
    const seed = seedOf(nodes)
    if (seed === undefined) return undefined
    const path = this.find(sandboxId)?.folder ?? listSandboxes().find((listing) => listing.name === name)?.path
    const access = path === undefined ? OPEN_ACCESS : accessIn(path)
    const { username, password } = ownCredentials(access)
    const profile = {
      name,
      username,
      tls: access.tls ? tlsFilesIn(path!) : undefined,
      seeds: [{ host: seed.host, port: seed.port }],
      environment: 'none',
      readOnly: false,
      trustsAnnounced: false,
      natMap: [],
    } as const
    return refusing(this.#connections.open({ profile, secrets: { password }, sandboxId }))
  }

  /** Updates the page after a change. Handles sandboxes stopped from elsewhere (`slotscope sandbox stop`) too: the connection is closed first. */
  #follow(entry: Entry): void {
    const { status, sandboxId } = entry.sandbox.snapshot
    if (status === 'ready') this.#connections.expectChange(entry.connectionId)
    else if (entry.connectionId !== undefined) void this.#connections.close(entry.connectionId)
    if (status === 'stopped' || status === 'failed') this.#entries.delete(sandboxId)
    this.#changed()
  }

  /** Looks for sandboxes that other processes have started or stopped, and closes the connections to those that are gone. */
  #look(): void {
    const running = new Set(this.list.filter(({ status }) => status === 'ready').map(({ sandboxId }) => sandboxId))
    for (const { connectionId, sandboxId } of this.#connections.list) {
      if (sandboxId !== undefined && !this.#entries.has(sandboxId) && !running.has(sandboxId))
        void this.#connections.close(connectionId)
    }
    if (JSON.stringify(this.list) !== this.#told) this.#changed()
  }

  #changed(): void {
    const sandboxes = this.list
    this.#told = JSON.stringify(sandboxes)
    this.#emit('sandbox.changed', { sandboxes })
    for (const listener of this.#listeners) listener()
  }
}

/** Calls about sandboxes. */
export function sandboxCalls(
  sandboxes: Sandboxes,
): CallTable<
  | 'sandbox.list'
  | 'sandbox.up'
  | 'sandbox.stop'
  | 'sandbox.again'
  | 'sandbox.connect'
  | 'sandbox.remove'
  | 'sandbox.grow'
  | 'sandbox.node'
  | 'sandbox.fault'
> {
  return {
    'sandbox.list': () => sandboxes.list,
    'sandbox.up': (options) => sandboxes.start(options),
    'sandbox.stop': async ({ sandboxId }) => {
      await sandboxes.stop(sandboxId)
      return null
    },
    'sandbox.again': ({ sandboxId }) => sandboxes.startAgain(sandboxId),
    'sandbox.connect': ({ sandboxId }) => sandboxes.connect(sandboxId),
    'sandbox.remove': async ({ sandboxId }) => {
      await sandboxes.remove(sandboxId)
      return null
    },
    'sandbox.grow': (request) => sandboxes.grow(request),
    'sandbox.node': async (request) => {
      await sandboxes.actOnNode(request)
      return null
    },
    'sandbox.fault': async (request) => {
      await sandboxes.inject(request)
      return null
    },
  }
}

/** A sandbox of this user that another process runs, or that is stopped. @throws Refusal NOT_FOUND */
function otherOf(sandboxId: string): OtherSandbox {
  const other = otherSandboxes().find(({ info }) => info.sandboxId === sandboxId)
  if (other === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSuchSandbox)
  return other
}

function firstPrimary(nodes: SandboxInfo['nodes']): NodeAddress | undefined {
  return nodes.find(({ role }) => role === 'primary') ?? nodes[0]
}

function infoOf({ sandbox, connectionId }: Entry): SandboxInfo {
  return { ...sandbox.snapshot, origin: 'app', keepsData: sandbox.keepsData, connectionId }
}
