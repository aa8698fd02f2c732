import type { BusMember, BusReport } from './bus/bus-report.ts'
import type { FoundingMember } from './cluster/admin/command.ts'
import type { StandingFaults } from './faults/standing-faults.ts'
import type { LogLevel } from './log.ts'
import type { RedirectReport } from './redirect-batches.ts'

/** Requests to a worker thread that runs nodes. `key` is a node's client port. */
export type WorkerRequest =
  /** `argv` is as for redis-server, without a configuration file. `folder` becomes the node's `dir`. */
  | { readonly kind: 'start'; readonly key: string; readonly argv: readonly string[]; readonly folder: string }
  /** Makes all nodes of this thread members of a cluster whose members, roles and slots are already decided. All of them must be new. */
  | { readonly kind: 'found'; readonly members: readonly FoundingMember[] }
  /** Stops a node cleanly: saves as configured and closes all sockets. */
  | { readonly kind: 'stop'; readonly key: string }
  /** Stops a node like `kill -9`: drops its connections and saves nothing. */
  | { readonly kind: 'kill'; readonly key: string }
  /** Freezes a node, or lets it go on. Answered by `done`. */
  | { readonly kind: 'pause'; readonly key: string; readonly on: boolean }
  /** These faults stand from now on, also for nodes that start later. Answered by `done`. */
  | { readonly kind: 'impose'; readonly faults: StandingFaults }
  /** Turns reports about the redirects of this thread's nodes on or off. */
  | { readonly kind: 'observe'; readonly on: boolean }
  /** The last `redirects` report was taken, so the next one can be sent. */
  | { readonly kind: 'redirects-taken' }
  /** Turns reports about what this thread's nodes hear on the cluster bus on or off. */
  | { readonly kind: 'watch-bus'; readonly on: boolean }
  /** The last `bus` report was taken, so the next one can be sent. */
  | { readonly kind: 'bus-taken' }

export type WorkerReport =
  | {
      readonly kind: 'started'
      readonly key: string
      readonly port: number
      readonly busPort: number | undefined
      readonly nodeId: string | undefined
    }
  /** The node could not start. `code` is the system's (EADDRINUSE), CONFIG or INTERNAL. */
  | { readonly kind: 'failed'; readonly key: string; readonly code: string; readonly reason: string }
  /** Answers `found`. `refusal` is the first error of a node that refused, in Redis's words; undefined if all are members. */
  | { readonly kind: 'founded'; readonly refusal: string | undefined }
  /** The oldest request that waits for this answer has been carried out. */
  | { readonly kind: 'done' }
  | { readonly kind: 'stopped'; readonly key: string }
  /** The node broke while running and was stopped. The others continue. */
  | { readonly kind: 'crashed'; readonly key: string; readonly reason: string }
  | { readonly kind: 'redirects'; readonly reports: readonly RedirectReport[]; readonly dropped: number }
  | { readonly kind: 'bus'; readonly heard: BusReport; readonly members: ReadonlyMap<number, BusMember> }
  | { readonly kind: 'log'; readonly key: string; readonly level: LogLevel; readonly message: string }
