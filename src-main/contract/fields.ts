import * as v from 'valibot'

/* Fields that the arguments of many calls have. */

export const id = v.pipe(v.string(), v.minLength(1), v.maxLength(64))
export const port = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65535))
export const host = v.pipe(v.string(), v.minLength(1), v.maxLength(255), v.regex(/^[A-Za-z0-9.:_%[\]-]+$/))
export const address = v.object({ host, port })
export const slot = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(16383))
export const key = v.pipe(v.string(), v.maxLength(65536))
/** Of a file or a folder on the machine where the app runs. */
export const path = v.pipe(v.string(), v.minLength(1), v.maxLength(4096), v.excludes('\0'))
export const db = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(999_999_999))
/** Without one, a call means the database and the Sentinel group that the connection was opened with. */
export const keyspace = v.optional(
  v.object({
    db,
    group: v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(512))),
    fromReplica: v.optional(v.boolean()),
  }),
)
export const scanSpeed = v.picklist(['gentle', 'normal', 'fast'])
export const keyFilter = v.object({
  pattern: v.pipe(v.string(), v.maxLength(4096)),
  type: v.optional(v.pipe(v.string(), v.regex(/^[!-~]{1,40}$/))),
  expiry: v.optional(v.union([v.picklist(['never', 'some']), v.pipe(v.number(), v.integer(), v.minValue(1))])),
  slots: v.optional(
    v.custom<readonly [number, number]>(
      (given) => v.is(v.strictTuple([slot, slot]), given) && given[0] <= given[1],
      'must be a first and a last slot',
    ),
  ),
})
