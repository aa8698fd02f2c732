/* Big and hot keys, skew, and memory by type and prefix. */

export const sizeSchemas = {} as const

export const sizeTimeLimitsS = {} as const

export type SizeAnswers = Record<never, never>

export type SizeEvents = Record<never, never>
