/* Reading and editing the value of one key. */

export const valueSchemas = {} as const

export const valueTimeLimitsS = {} as const

export type ValueAnswers = Record<never, never>

export type ValueEvents = Record<never, never>
