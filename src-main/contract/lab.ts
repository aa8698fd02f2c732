import * as v from 'valibot'
import type { CommandTrace } from '../client/router/hop-trace.ts'
import type { BelievedTable, CommandKeys, CrcWalk, MigrationSnapshot, NamesForSlot, TagSkew } from '../lab/lab-data.ts'
import { id, key, slot } from './fields.ts'

/* The key-slot lab: how keys map to slots, and redirects caused on purpose. */

const line = v.pipe(v.string(), v.maxLength(65536))

export const labSchemas = {
  /** The CRC16 of a key, byte by byte. */
  'lab.crc': v.object({ key }),
  /** Keys that hash to a slot. */
  'lab.names': v.object({
    slot,
    prefix: v.pipe(v.string(), v.maxLength(256)),
    count: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(20)),
  }),
  /** The keys in up to 50 command lines, found with the cluster's own command table. */
  'lab.commands': v.object({ connectionId: id, lines: v.pipe(v.array(line), v.maxLength(50)) }),
  /** How keys, one a line, are spread over the slots. */
  'lab.skew': v.object({ connectionId: v.optional(id), text: v.pipe(v.string(), v.maxLength(4_000_000)) }),
  /** Gives this page's lab client a slot table: a correct one, or one that is wrong on purpose. */
  'lab.table': v.object({ connectionId: id, making: v.picklist(['fresh', 'shifted', 'single']) }),
  /** Sends a command line to the node that this table names. */
  'lab.send': v.object({ connectionId: id, line }),
  /** Plans the migration of one slot in a sandbox; nothing is sent. If a migration is already open, its current state is returned. */
  'lab.migration.plan': v.object({ connectionId: id, slot, toNodeId: id }),
  'lab.migration.state': v.object({ connectionId: id }),
  'lab.migration.step': v.object({
    connectionId: id,
    step: v.picklist(['open', 'move-one', 'move-all', 'finish', 'undo']),
  }),
} as const

/** Seconds that a page waits for an answer, where half a minute is too short: this moves keys. */
export const labTimeLimitsS = { 'lab.migration.step': 120 } as const

export interface LabAnswers {
  'lab.crc': CrcWalk
  'lab.names': NamesForSlot
  'lab.commands': readonly CommandKeys[]
  'lab.skew': TagSkew
  'lab.table': BelievedTable
  'lab.send': { readonly trace: CommandTrace; readonly table: BelievedTable }
  'lab.migration.plan': MigrationSnapshot
  'lab.migration.state': { readonly migration: MigrationSnapshot | undefined }
  'lab.migration.step': MigrationSnapshot
}
