/* Work on many keys: delete, expire, copy, export and import. */

export const bulkSchemas = {} as const

export const bulkTimeLimitsS = {} as const

export type BulkAnswers = Record<never, never>

export type BulkEvents = Record<never, never>
