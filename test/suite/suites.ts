export interface Suite {
  /** For `vitest run`. */
  readonly options: readonly string[]
  /** It works with real servers and clocks, which a machine that stands still for seconds upsets. */
  readonly mayRunTwice: boolean
}

export const SUITES: Readonly<Record<string, Suite>> = {
  pure: { options: ['--project', 'pure'], mayRunTwice: false },
  // They wait for timeouts and servers most of the time.
  servers: { options: ['--project', 'servers', '--maxWorkers', '4'], mayRunTwice: true },
  interop: { options: ['--config', 'test/interop/vitest.config.ts'], mayRunTwice: true },
  e2e: { options: ['--config', 'test/e2e/vitest.config.ts'], mayRunTwice: true },
}
