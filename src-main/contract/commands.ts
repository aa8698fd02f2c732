import * as v from 'valibot'
import type { CommandRoute, PlanSummary, RunReport } from '../keys/commands/command-data.ts'
import { address, id, keyspace } from './fields.ts'
import { transfer, type Transfer } from './values.ts'

/* Several commands, or a script, from the editor. Long texts go by `values.send` and `values.receive`. */

export type * from '../keys/commands/command-data.ts'

const words = v.pipe(v.string(), v.maxLength(65536))
/** KEYS and ARGV, typed like the words of a command. */
const script = v.optional(v.object({ keys: words, args: words }))
/** `home` is the primary for commands without keys; by default the first. */
const place = { connectionId: id, keyspace, home: v.optional(address) }

export const commandSchemas = {
  'commands.docs': v.object(place),
  /** Where some lines would go, each taken by itself, or a script with these keys. */
  'commands.route': v.object({ ...place, lines: v.pipe(v.array(words), v.maxLength(200)), script }),
  /** The bytes of a file as text. */
  'commands.readFile': v.object({ transfer }),
  /** Reads all of a text, and sends none of it. It replaces the page's last plan. */
  'commands.check': v.object({ ...place, transfer, script }),
  /** A plan runs once. The answer comes at its end or after a moment, and the run stops when the calling page goes. */
  'commands.run': v.object({ planId: id, goesOn: v.boolean() }),
  'commands.report': v.object({ planId: id }),
  'commands.stop': v.object({ planId: id }),
} as const

export interface CommandAnswers {
  'commands.docs': readonly { readonly name: string; readonly params: string; readonly summary: string }[]
  /** Null for a line without a command. */
  'commands.route': readonly (CommandRoute | null)[]
  'commands.readFile': Transfer
  'commands.check': PlanSummary
  'commands.run': RunReport
  'commands.report': RunReport
  'commands.stop': null
}
