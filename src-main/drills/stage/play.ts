import type { SandboxOptions } from '../../sandbox/options.ts'
import type { RunReport } from '../drill-data.ts'
import type { Stage } from './stage.ts'

/** A drill or an experiment: which cluster it needs, and what it does there. */
export interface Play {
  readonly cluster: Required<Pick<SandboxOptions, 'masters' | 'replicas' | 'relay'>> & {
    readonly nodeTimeoutMs: number
    readonly port?: number | undefined
  }
  /** Ports that it needs for itself, so that no node may take them. */
  readonly sparedPorts?: readonly number[]
  /** What has been seen so far; undefined while it is being prepared. */
  readonly report: RunReport | undefined
  perform(stage: Stage): Promise<void>
  /** Does what it waits for the user to do. @returns false if it waits for nothing */
  act?(): boolean
}
