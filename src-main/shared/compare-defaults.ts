/** The same in a shell and in the window. */
export const DEFAULT_COMPARE_CHOICES = { lagMs: 3000, expiryToleranceMs: 2000 } as const

/** The longest lag that can be allowed for. */
export const MAX_WAIT_S = 3600
