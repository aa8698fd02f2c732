import type { Bytes } from '../../../shared/bytes.ts'

/** A script that runs or waits to run. */
export interface ScriptJob {
  readonly id: number
  readonly path: Bytes
  readonly args: readonly Bytes[]
  isRunning: boolean
  /** 0 while it doesn't run. */
  pid: number
  /** How often it was started. */
  tries: number
  /** When it was started. While it waits for another try: when that may start. */
  startMs: number
}
