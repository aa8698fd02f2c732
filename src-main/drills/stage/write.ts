/** One append, as its writer saw it. */
export interface Write {
  readonly key: string
  /** What was appended. No other write to this key has it. */
  readonly number: number
  /** The node that was asked last. */
  readonly port: number
  readonly sentAtMs: number
  readonly endedAtMs: number
  readonly isAcknowledged: boolean
  /** The node has answered with an error. */
  readonly isRefused: boolean
}
