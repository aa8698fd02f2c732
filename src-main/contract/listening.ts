/* Pub/sub and MONITOR over all nodes. */

export const listeningSchemas = {} as const

export const listeningTimeLimitsS = {} as const

export type ListeningAnswers = Record<never, never>

export type ListeningEvents = Record<never, never>
