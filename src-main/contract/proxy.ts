import * as v from 'valibot'
import type { NodeAddress } from '../shared/address.ts'
import type { MEMORY_MB } from '../proxy/client/memory-limits.ts'
import type { ProxyMode, ProxyReport } from '../proxy/report/report-data.ts'
import { id, port } from './fields.ts'

/* The proxy of a connection. It listens on this machine only, and its traces join those of the connection. */

const path = v.pipe(v.string(), v.minLength(1), v.maxLength(4096))

export const PROXY_MEMORY_MB: typeof MEMORY_MB = { least: 32, usual: 256, most: 65_536 }

export const proxySchemas = {
  'proxy.start': v.object({
    connectionId: id,
    mode: v.picklist(['recording', 'single']),
    port,
    /** Applications act as the connection's user. With a password, they must give that one first. */
    lendsLogin: v.boolean(),
    password: v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(1024))),
    /** For all clients together. One may use half of it. */
    maxMemoryMb: v.optional(
      v.pipe(v.number(), v.integer(), v.minValue(PROXY_MEMORY_MB.least), v.maxValue(PROXY_MEMORY_MB.most)),
    ),
    /** TLS toward applications, as paths of PEM files. */
    tls: v.optional(v.object({ certFile: path, keyFile: path, caFile: v.optional(path) })),
  }),
  'proxy.stop': v.object({ connectionId: id }),
  /** Starts the report anew. */
  'proxy.clear': v.object({ connectionId: id }),
  'proxy.state': v.object({ connectionId: id }),
} as const

/** A proxy that has stopped keeps its report until the next one starts. */
export interface ProxyState {
  readonly isRunning: boolean
  readonly mode: ProxyMode
  readonly port: number
  readonly isTls: boolean
  readonly nodePorts: readonly { readonly node: NodeAddress; readonly port: number }[]
  readonly report: ProxyReport
}

export interface ProxyAnswers {
  'proxy.start': ProxyState
  'proxy.stop': ProxyState
  'proxy.clear': ProxyState
  'proxy.state': { readonly proxy: ProxyState | undefined }
}
