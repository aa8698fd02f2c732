import * as v from 'valibot'
import { id } from './fields.ts'

/* The tour through the window. */

export const tourSchemas = {
  /** Puts sample keys of each type into a sandbox. Keys that are there stay as they are. */
  'tour.samples': v.object({ connectionId: id }),
} as const

export interface TourAnswers {
  'tour.samples': { readonly addedCount: number }
}
