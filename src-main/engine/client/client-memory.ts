import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from './client.ts'

/** Bytes of an idle connection: its objects and its socket. */
const BASE_BYTES = 4096
/** Bytes of a subscription, a watched key or a tracked prefix, besides its name. */
const ENTRY_BYTES = 64

/** Bytes of the requests queued in a client's transaction. */
export function queuedBytes({ transaction }: Client): number {
  let sum = 0
  for (const { args } of transaction?.queue ?? []) for (const arg of args) sum += arg.length
  return sum
}

/** Estimates a client's memory: its input, its waiting output, and what it subscribes to, watches or tracks (getClientMemoryUsage). */
export function clientMemoryBytes(client: Client): number {
  const { decoder, patterns, channels, shardChannels, tracking, watched } = client
  let sum = BASE_BYTES + decoder.heldBytes + decoder.argumentBytes + client.outputBufferBytes + queuedBytes(client)
  for (const names of [patterns, channels, shardChannels, tracking?.prefixes, ...watched.values()])
    sum += namesBytes(names)
  return sum
}

function namesBytes(names: ReadonlySet<Bytes> | undefined): number {
  if (names === undefined) return 0
  let sum = names.size * ENTRY_BYTES
  // Names count too, but adding up many of them each time would cost more than the precision is worth.
  if (names.size <= 16) for (const name of names) sum += name.length
  return sum
}
