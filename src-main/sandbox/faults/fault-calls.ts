import type { Fault, Links } from './fault-data.ts'

/** The client port of a node, or those of several. */
export type Ports = number | readonly number[]

export interface LinkOptions {
  /** The nodes at the other end of the links; all other nodes when left out. */
  readonly others?: Ports | undefined
  /** Only what the named nodes send. */
  readonly oneWay?: boolean | undefined
}

/** The faults of a sandbox as functions. Each resolves when the fault is in place, and rejects with a SandboxRefusal if it can't be had. */
export interface FaultCalls {
  /** Ends nodes without a clean stop, like kill -9. */
  kill(ports: Ports): Promise<void>
  /** Ends nodes as a server ends that is told to. */
  shutdown(ports: Ports): Promise<void>
  /** Freezes nodes: their connections stay open, and nothing answers. */
  pause(ports: Ports): Promise<void>
  resume(ports: Ports): Promise<void>
  /** Starts nodes again with their data and their node ids. Stops them first if they run. */
  restart(ports: Ports): Promise<void>
  /** The same, but their keys are gone. */
  restartEmpty(ports: Ports): Promise<void>
  /** Nothing gets through between these nodes and the others. Clients still reach all of them. */
  cut(ports: Ports, options?: LinkOptions): Promise<void>
  slow(ports: Ports, options: LinkOptions & { readonly delayMs: number }): Promise<void>
  lossy(ports: Ports, options: LinkOptions & { readonly lossPercent: number }): Promise<void>
  /** These nodes can write no file. Built-in nodes only. */
  fillDisk(ports: Ports): Promise<void>
  /** Their clocks jump ahead, or back. Built-in nodes only. */
  jumpClock(ports: Ports, byMs: number): Promise<void>
  /** Mends the links, disks and clocks of these nodes, or of all. It starts or resumes none. */
  heal(ports?: Ports, options?: Pick<LinkOptions, 'others'>): Promise<void>
}

export function faultCalls(inject: (fault: Fault) => Promise<void>): FaultCalls {
  return {
    kill: (ports) => inject({ kind: 'kill', ports: listOf(ports) }),
    shutdown: (ports) => inject({ kind: 'shutdown', ports: listOf(ports) }),
    pause: (ports) => inject({ kind: 'pause', ports: listOf(ports) }),
    resume: (ports) => inject({ kind: 'resume', ports: listOf(ports) }),
    restart: (ports) => inject({ kind: 'restart', ports: listOf(ports) }),
    restartEmpty: (ports) => inject({ kind: 'restart-empty', ports: listOf(ports) }),
    cut: (ports, options) => inject({ kind: 'cut', ...linksOf(ports, options) }),
    slow: (ports, options) => inject({ kind: 'slow', ...linksOf(ports, options), delayMs: options?.delayMs }),
    lossy: (ports, options) => inject({ kind: 'lossy', ...linksOf(ports, options), lossPercent: options?.lossPercent }),
    fillDisk: (ports) => inject({ kind: 'disk-full', ports: listOf(ports) }),
    jumpClock: (ports, byMs) => inject({ kind: 'clock-jump', ports: listOf(ports), byMs }),
    heal: (ports, options) =>
      inject(ports === undefined ? { kind: 'heal' } : { kind: 'heal', ...linksOf(ports, options) }),
  }
}

function linksOf(ports: Ports, { others, oneWay }: LinkOptions = {}): Links {
  return { ports: listOf(ports), others: others === undefined ? undefined : listOf(others), oneWay }
}

function listOf(ports: Ports): readonly number[] {
  return [ports].flat()
}
