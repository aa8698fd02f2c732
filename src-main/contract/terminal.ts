import * as v from 'valibot'
import type { Message } from '../shared/message.ts'
import type { Answers } from '../terminal/broadcast/answers.ts'
import type { TerminalState } from '../terminal/terminal-state.ts'
import { address, db, id } from './fields.ts'

/* Terminals: their screens, settings and state. */

export const terminalSchemas = {
  /** With `follows`, commands go to the primary that sentinels watch under this name, whoever that is. Without `db`, it is the connection's. */
  'terminal.open': v.object({
    connectionId: id,
    node: v.optional(address),
    db: v.optional(db),
    follows: v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(512))),
    columns: v.optional(v.number()),
    rows: v.optional(v.number()),
    language: v.optional(v.picklist(['en', 'zh-CN'])),
  }),
  'terminal.input': v.object({ terminalId: id, data: v.pipe(v.string(), v.maxLength(1024 * 1024)) }),
  'terminal.resize': v.object({
    terminalId: id,
    columns: v.pipe(v.number(), v.integer()),
    rows: v.pipe(v.number(), v.integer()),
  }),
  'terminal.close': v.object({ terminalId: id }),
  /** Like `:set format` and `:set target` at the prompt. */
  'terminal.prefer': v.object({
    terminalId: id,
    mode: v.optional(v.picklist(['standard', 'raw', 'csv', 'json', 'quoted-json', 'table'])),
    target: v.optional(v.picklist(['node', 'masters', 'replicas', 'all'])),
  }),
  /** Stops the running command, whatever is being typed. */
  'terminal.stop': v.object({ terminalId: id }),
} as const

export interface TerminalAnswers {
  'terminal.open': { readonly terminalId: string }
  'terminal.input': null
  'terminal.resize': null
  'terminal.close': null
  'terminal.prefer': null
  'terminal.stop': null
}

export interface TerminalEvents {
  'terminal.output': { readonly terminalId: string; readonly data: string }
  'terminal.closed': { readonly terminalId: string; readonly reason: Message }
  'terminal.state': { readonly terminalId: string; readonly state: TerminalState }
  /** The answers of several nodes to one command. The screen shows them too. */
  'terminal.answers': { readonly terminalId: string; readonly answers: Answers }
}
