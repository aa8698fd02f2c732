import type { Bytes } from '../../shared/bytes.ts'
import type { RetryingSender } from './retrying-sender.ts'

/**
 * A hash whose fields have all expired exists until the server gets to it, which takes Redis 8.6 and 8.8 minutes in a cluster.
 * HRANDFIELD makes Redis remove it. Valkey may also answer nothing if only most fields have expired.
 * @returns the hashes that show no field
 */
export async function emptyHashesAmong(sender: RetryingSender, hashes: readonly Bytes[]): Promise<Bytes[]> {
  const deliveries = await sender.readEach([['HRANDFIELD']], hashes)
  return hashes.filter((_, index) => deliveries[index]!.replies[0]?.type === 'nil')
}
