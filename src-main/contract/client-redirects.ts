import * as v from 'valibot'
import type { ClientRedirect, ClientRedirectTotals } from '../trace/client-redirect-data.ts'
import { id } from './fields.ts'

/* Redirects that a sandbox's nodes send to any of their clients, including the user's own application. */

export const clientRedirectSchemas = {
  /** Starts reporting: this page gets `redirects.batch` until it calls `redirects.unwatch` or closes. */
  'redirects.watch': v.object({ connectionId: id }),
  'redirects.unwatch': v.object({ connectionId: id }),
  'redirects.clear': v.object({ connectionId: id }),
} as const

/** Why a cluster can or cannot report redirects: only embedded nodes have a tap. */
export type RedirectSource = 'embedded' | 'real-server' | 'no-sandbox'

export interface RedirectsSnapshot {
  readonly source: RedirectSource
  /** Oldest first. */
  readonly redirects: readonly ClientRedirect[]
  readonly totals: ClientRedirectTotals
}

export interface ClientRedirectAnswers {
  'redirects.watch': RedirectsSnapshot
  'redirects.unwatch': null
  'redirects.clear': null
}

export interface ClientRedirectBatch {
  readonly connectionId: string
  readonly redirects: readonly ClientRedirect[]
  /** Redirects that were counted but are too many to show one by one. */
  readonly notShown: number
  readonly totals: ClientRedirectTotals
}

export interface ClientRedirectEvents {
  'redirects.batch': ClientRedirectBatch
}
