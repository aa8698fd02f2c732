import type { RespValue } from '../../../src-main/resp/reply-value.ts'
import type { NodeLabel } from '../../../src-main/topology/connections/connections-data.ts'

export type Plain = string | number | readonly Plain[]

export function nodeAt(port: number, role: NodeLabel['role'] = 'primary'): NodeLabel {
  return { nodeId: `id${port}`, host: '127.0.0.1', port, role, shard: 'A', colorIndex: 0 }
}

export function replyOf(plain: Plain): RespValue {
  if (typeof plain === 'string') return { type: 'bulk', bytes: plain }
  return typeof plain === 'number'
    ? { type: 'integer', value: BigInt(plain) }
    : { type: 'array', items: plain.map(replyOf) }
}
