import * as v from 'valibot'
import type { Databases, Destination } from '../topology/connections/connections-data.ts'
import type { KeyFacts, KeyListView } from '../keys/browse/browse-data.ts'
import { id, key, keyFilter, keyspace, scanSpeed } from './fields.ts'

/* The list of keys. A page has one search at a time, whose keys stay with the services. Names are written as `exactText` writes them. */

export type * from '../keys/browse/browse-data.ts'

const MAX_ROWS = 300
const count = v.pipe(v.number(), v.integer(), v.minValue(0))
/** Without one, the keys are a plain list. */
const separator = v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(16)))

export const keySchemas = {
  /** Ends the page's last search and begins a new one. */
  'keys.search': v.object({ connectionId: id, keyspace, filter: keyFilter, separator, speed: scanSpeed }),
  'keys.rows': v.object({ searchId: id, first: count, count: v.pipe(count, v.maxValue(MAX_ROWS)), speed: scanSpeed }),
  'keys.pause': v.object({ searchId: id, isPaused: v.boolean() }),
  'keys.arrange': v.object({ searchId: id, separator }),
  /** Without a measure, by name. */
  'keys.sort': v.object({ searchId: id, by: v.optional(v.picklist(['size', 'expiry'])) }),
  /** Answers at once. New keys appear as they are found, and those that are gone leave at the end. */
  'keys.rescan': v.object({ searchId: id }),
  /** The names of all keys found, also in closed folders. */
  'keys.names': v.object({ searchId: id, most: v.pipe(count, v.maxValue(1000)) }),
  /** Those of these names that the search no longer lists. */
  'keys.unlisted': v.object({ searchId: id, names: v.pipe(v.array(key), v.maxLength(MAX_ROWS)) }),
  'keys.fold': v.object({ searchId: id, folder: key, isOpen: v.boolean() }),
  /** Tells the list of a key that the user has made, renamed or deleted. */
  'keys.note': v.object({ searchId: id, added: v.optional(key), removed: v.optional(key) }),
  'keys.facts': v.object({ connectionId: id, keyspace, names: v.pipe(v.array(key), v.maxLength(MAX_ROWS)) }),
  /** The databases of a keyspace's servers, and how many keys each has. */
  'keys.databases': v.object({ connectionId: id, keyspace }),
  /** The servers that get the commands for one key, or for any. It asks no server. */
  'keys.destination': v.object({ connectionId: id, keyspace, key: v.optional(key) }),
} as const

export interface KeyAnswers {
  'keys.search': { readonly searchId: string }
  'keys.rows': KeyListView
  'keys.pause': null
  'keys.arrange': null
  'keys.sort': null
  'keys.rescan': null
  /** Null if there are more than `most`, or one is too long to be sent. */
  'keys.names': readonly string[] | null
  'keys.unlisted': readonly string[]
  'keys.fold': null
  'keys.note': null
  'keys.facts': readonly KeyFacts[]
  'keys.databases': Databases
  'keys.destination': Destination
}
