/* The budgets that a user may choose. */

export const MEMORY_MB = { least: 32, usual: 256, most: 65_536 } as const
export const MIN_CLIENT_MEMORY_MB = 8
