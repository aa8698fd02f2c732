/* The list of keys: search, tree and rows. */

export const keySchemas = {} as const

export const keyTimeLimitsS = {} as const

export type KeyAnswers = Record<never, never>

export type KeyEvents = Record<never, never>
