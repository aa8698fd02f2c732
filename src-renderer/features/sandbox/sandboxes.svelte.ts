import { createContext } from 'svelte'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type {
  ConnectionInfo,
  Fault,
  NodeAddress,
  SandboxInfo,
  SandboxProgress,
} from '../../../src-main/contract/model.ts'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { Bridge } from '../../bridge.ts'
import type { NodeAction } from './node-actions.ts'

/** All sandboxes, and the progress of the one that is starting. */
export class Sandboxes {
  list = $state.raw<readonly SandboxInfo[]>([])
  progress = $state.raw<SandboxProgress | undefined>(undefined)
  starting = $state(false)
  /** The sandbox for which nodes are being started. */
  growing = $state<string | undefined>(undefined)
  /** Why the last start failed. Cleared by the next one. */
  failure = $state.raw<Extract<Result<SandboxInfo>, { ok: false }> | undefined>(undefined)
  /** The options of the last start, for trying again. */
  wanted: CallArgument<'sandbox.up'> = {}
  readonly #bridge: Bridge

  constructor(bridge: Bridge) {
    this.#bridge = bridge
    bridge.on('sandbox.changed', ({ sandboxes }) => {
      this.list = sandboxes
    })
    bridge.on('sandbox.progress', (progress) => {
      if (this.starting) this.progress = progress
    })
  }

  async refresh(): Promise<void> {
    const result = await this.#bridge.call('sandbox.list', {})
    if (result.ok) this.list = result.value
  }

  /** @returns the ready sandbox, or undefined if the start failed or another one is still running */
  async start(options: CallArgument<'sandbox.up'>): Promise<SandboxInfo | undefined> {
    if (this.starting) return undefined
    this.wanted = options
    this.starting = true
    this.progress = undefined
    this.failure = undefined
    const result = await this.#bridge.call('sandbox.up', { keep: true, ...options })
    this.starting = false
    this.progress = undefined
    await this.refresh()
    if (result.ok) return result.value
    this.failure = result
    return undefined
  }

  stop(sandboxId: string): Promise<Result<null>> {
    return this.#bridge.call('sandbox.stop', { sandboxId })
  }

  startAgain(sandboxId: string): Promise<Result<SandboxInfo>> {
    return this.#bridge.call('sandbox.again', { sandboxId })
  }

  connect(sandboxId: string): Promise<Result<ConnectionInfo>> {
    return this.#bridge.call('sandbox.connect', { sandboxId })
  }

  remove(sandboxId: string): Promise<Result<null>> {
    return this.#bridge.call('sandbox.remove', { sandboxId })
  }

  /** Empty nodes that can join the sandbox's cluster. */
  async grow(sandboxId: string, count: number): Promise<Result<readonly NodeAddress[]>> {
    this.growing = sandboxId
    const result = await this.#bridge.call('sandbox.grow', { sandboxId, count })
    this.growing = undefined
    return result
  }

  /** Stops, starts or freezes a node, or removes one that is no member. {@link nodeActions} says what is possible. */
  actOnNode(sandboxId: string, port: number, action: NodeAction): Promise<Result<null>> {
    return this.#bridge.call('sandbox.node', { sandboxId, port, action })
  }

  cause(sandboxId: string, fault: Fault): Promise<Result<null>> {
    return this.#bridge.call('sandbox.fault', { sandboxId, fault } as CallArgument<'sandbox.fault'>)
  }

  ofConnection(connectionId: string): SandboxInfo | undefined {
    return this.list.find((sandbox) => sandbox.connectionId === connectionId)
  }
}

export const [getSandboxes, setSandboxes] = createContext<Sandboxes>()
