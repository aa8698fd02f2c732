import * as v from 'valibot'
import type { FigureHistory, Glance } from '../figures/history/history-data.ts'
import { id } from './fields.ts'

export type * from '../figures/history/history-data.ts'
export type * from '../figures/silence.ts'

/* The figures of each node. */

const ofConnection = v.object({ connectionId: id })

export const figureSchemas = {
  /** A connection in a few figures. From this call or the next one on, its nodes are sampled until it closes. */
  'figures.glance': ofConnection,
  /** The rounds from a time on. Calls keep the sampling at its quickest for a few seconds. */
  'figures.history': v.object({ connectionId: id, fromMs: v.number() }),
} as const

export const figureTimeLimitsS = {} as const

export interface FigureAnswers {
  'figures.glance': Glance
  'figures.history': FigureHistory
}

export type FigureEvents = Record<never, never>
