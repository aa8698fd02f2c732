import * as v from 'valibot'
import type { SlotKeys, SlotLoads } from '../topology/slots/slot-load-data.ts'
import { id, key, slot } from './fields.ts'

/* Slots: which one a key belongs to, what they hold, and their load. */

export const slotSchemas = {
  /** Slot and hash tag of each key, and with a connection also its owner. */
  'slot.lookup': v.object({ connectionId: v.optional(id), keys: v.pipe(v.array(key), v.maxLength(1000)) }),
  /** The load of each slot. A call keeps the survey running for a few seconds. */
  'slots.load': v.object({
    connectionId: id,
    metric: v.picklist(['keys', 'memory', 'cpu', 'traffic']),
    knownVersion: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  }),
  /** Some of the keys in a slot. */
  'slots.keys': v.object({
    connectionId: id,
    slot,
    limit: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(200))),
  }),
} as const

export interface KeySlotAnswer {
  readonly key: string
  /** CRC16 of the hashed part, before mod 16384. */
  readonly crc16: number
  readonly slot: number
  /** Character offsets of the hash tag in the key; undefined if the whole key is hashed. */
  readonly tag: { readonly start: number; readonly end: number; readonly text: string } | undefined
  readonly owner:
    { readonly nodeId: string; readonly host: string; readonly port: number; readonly shard: string } | undefined
}

export interface SlotAnswers {
  'slot.lookup': readonly KeySlotAnswer[]
  'slots.load': SlotLoads
  'slots.keys': SlotKeys
}
