import type { Bytes } from '../shared/bytes.ts'
import type { ClusterEvent } from './cluster/events.ts'
import type { LogLevel } from './log.ts'
import type { NodeServices } from './node-services.ts'
import type { AppendDisk } from './ports/append-disk.ts'
import type { Clock } from './ports/clock.ts'
import type { Random } from './ports/random.ts'
import type { Surroundings } from './ports/surroundings.ts'
import type { DispatchTap } from './tap.ts'

export interface NodeOptions {
  /** Arguments as for redis-server, without the program's name. Ordinary text, not bytes. */
  readonly argv: readonly string[]
  /** Gets the lines that pass `loglevel`. `logfile` is the absolute path of the configured file, or empty. Both are bytes, like the configuration. */
  readonly log?: (level: LogLevel, message: Bytes, logfile: Bytes) => void
  /** The node found itself broken, and is already down. */
  readonly onCrash?: (reason: string) => void
  /** SHUTDOWN or a signal asks the node to stop. It may still wait for replicas, and save. */
  readonly onStopping?: () => void
  /** The service manager that watches the process, for INFO. */
  readonly supervisor?: string | undefined
  /** The node stopped cleanly, through SHUTDOWN or `stop`. */
  readonly onShutdown?: () => void
  /** Gets cluster events as this node sees them. */
  readonly onClusterEvent?: (event: ClusterEvent) => void
  /** The node accepts connections and starts to load its dataset. From now on it can be stopped. */
  readonly onListening?: (node: EmbeddedNode) => void
  readonly tap?: DispatchTap
  readonly clock?: Clock
  readonly random?: Random
  readonly surroundings?: Surroundings
  /** Creates the disk for a folder, which must be asked for at each use. By default a real one. */
  readonly disk?: (folder: () => Bytes) => AppendDisk
}

export interface EmbeddedNode {
  readonly port: number
  readonly busPort: number | undefined
  readonly nodeId: string | undefined
  readonly services: NodeServices
  /** Attaches a tap to the running node; undefined removes it. */
  observe(tap: DispatchTap | undefined): void
  /** Stops cleanly: saves as configured and closes all sockets. Rejects if saving fails; the node then keeps running. */
  stop(): Promise<void>
  /** Stops like a killed process, without saving. */
  kill(): Promise<void>
}

/** The node was told to stop while it was loading its dataset. */
export class StoppedWhileLoading extends Error {
  override readonly name = 'StoppedWhileLoading'

  constructor() {
    super('the node was stopped while it loaded its dataset')
  }
}
