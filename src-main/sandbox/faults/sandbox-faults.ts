import { isDeepStrictEqual } from 'node:util'
import { NO_FAULTS } from '../../engine/faults/standing-faults.ts'
import { sandboxMessages } from '../messages.ts'
import { SandboxRefusal } from '../refusal.ts'
import type { SandboxNodes } from '../sandbox-nodes.ts'
import { BAR_WORDS, barredFaultsOf } from './barred.ts'
import { checkFault } from './fault-check.ts'
import type { Fault, NodeFault, StandingFaults } from './fault-data.ts'
import { waysOf, withFault } from './standing.ts'

/** What the faults need from their sandbox. */
export interface FaultSetting {
  readonly nodes: SandboxNodes
  readonly keepsData: () => boolean
  /** Notes the roles that the nodes have now, so that those that stop can start again in them. */
  readonly noteRoles: () => Promise<void>
  readonly onChange: () => void
}

/** Causes the faults of one sandbox, and knows which of them still stand. */
export class SandboxFaults {
  readonly #setting: FaultSetting
  #standing = NO_FAULTS

  constructor(setting: FaultSetting) {
    this.#setting = setting
  }

  get standing(): StandingFaults {
    return this.#standing
  }

  /** Resolves when the fault is in place. If it is refused for what it names, nothing has happened. @throws SandboxRefusal */
  async inject(fault: Fault): Promise<void> {
    const allPorts = this.#setting.nodes.board.list.map(({ port }) => port)
    this.#check(fault, allPorts)
    if (isAboutRunning(fault)) return this.#onEach(fault)
    await this.#impose(withFault(this.#standing, fault, allPorts))
  }

  /** For a node that was removed: the next one on its port must not inherit its faults. */
  forget(port: number): Promise<void> {
    return this.#impose(withFault(this.#standing, { kind: 'heal', ports: [port] }, []))
  }

  async #impose(standing: StandingFaults): Promise<void> {
    if (isDeepStrictEqual(standing, this.#standing)) return
    this.#standing = standing
    await this.#setting.nodes.host.impose?.(standing)
    this.#setting.onChange()
  }

  #check(fault: Fault, allPorts: readonly number[]): void {
    const { plan, board } = this.#setting.nodes
    checkFault(fault)
    for (const port of [...(fault.ports ?? []), ...('others' in fault ? (fault.others ?? []) : [])]) board.at(port)
    const bar = barredFaultsOf(plan)[fault.kind]
    if (bar !== undefined) throw new SandboxRefusal('UNSUPPORTED', BAR_WORDS[bar])
    const isLinkFault = fault.kind === 'cut' || fault.kind === 'slow' || fault.kind === 'lossy'
    if (isLinkFault && waysOf(fault, allPorts).length === 0)
      throw new SandboxRefusal('BAD_OPTIONS', sandboxMessages.noOtherSide)
  }

  /** An orderly stop promises to keep the keys. On a full disk it would lose them without a word. */
  #checkCanSave(ports: readonly number[]): void {
    const full = ports.find((port) => this.#standing.fullDisks.includes(port) && this.#setting.nodes.isUp(port))
    if (full !== undefined) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.diskFull(full))
  }

  async #onEach({ kind, ports }: RunningFault): Promise<void> {
    const { nodes, keepsData, noteRoles } = this.#setting
    if (kind === 'shutdown' || kind === 'restart' || (kind === 'restart-empty' && keepsData()))
      this.#checkCanSave(ports)
    if (kind === 'shutdown' || kind === 'restart' || kind === 'restart-empty') await noteRoles()
    const act = {
      kill: (port: number) => nodes.kill(port),
      pause: (port: number) => nodes.pause(port),
      resume: (port: number) => nodes.resume(port),
      shutdown: (port: number) => nodes.shutDown(port, keepsData()),
      restart: (port: number) => nodes.restart(port, keepsData()),
      'restart-empty': (port: number) => nodes.restartEmpty(port, keepsData()),
    }[kind]
    const failed = (await Promise.allSettled([...new Set(ports)].map(act))).find(
      (outcome) => outcome.status === 'rejected',
    )
    if (failed !== undefined) throw failed.reason
  }
}

type RunningFault = NodeFault & { readonly kind: Exclude<NodeFault['kind'], 'disk-full'> }

/** Whether the fault starts, stops, freezes or thaws nodes. */
function isAboutRunning(fault: Fault): fault is RunningFault {
  return ['kill', 'shutdown', 'pause', 'resume', 'restart', 'restart-empty'].includes(fault.kind)
}
