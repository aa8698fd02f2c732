export interface Suite {
  /** For `vitest run`. */
  readonly options: readonly string[]
  /** It works with real servers and clocks, which a machine that stands still for seconds upsets. */
  readonly mayRunTwice: boolean
}

export const SUITES: Readonly<Record<string, Suite>> = {
  unit: { options: ['--project', 'unit'], mayRunTwice: false },
  integration: { options: ['--project', 'integration'], mayRunTwice: true },
  e2e: { options: ['--project', 'e2e'], mayRunTwice: true },
}
