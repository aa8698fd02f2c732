import type { Environment } from '../../sandbox/environment.ts'

/** The user's application, as a shell runs it for a drill. */
export interface LaunchedApplication {
  /** `failure` says why it did not start. */
  readonly ended: Promise<{ readonly exitCode: number; readonly failure?: string | undefined }>
  /** Undefined if the user has not said how it logs an error. */
  readonly errorLines: number | undefined
  readonly hasPrinted: boolean
  /** Resolves when all that it has printed is counted. Idempotent. */
  stop(): Promise<void>
}

export type Launch = (environment: Environment) => LaunchedApplication
