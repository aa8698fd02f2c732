import { Cluster } from 'ioredis'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { bytesFromText } from '../../../../src-main/shared/text.ts'
import type { NodeAddress } from '../../../../src-main/shared/address.ts'
import { NodeConnection } from '../../../../src-main/client/node-connection.ts'

export const KEY_COUNT = 1_000_000
export const LARGE_KEY = 'report:large'
const LARGE_MB = 100
const AT_ONCE = 20_000

/** Half of the keys have a folder each, which is the worst case for a tree. */
function commandAt(at: number): string[] {
  if (at < 500_000) return ['SET', `user:${at}:profile`, `{"id":${at}}`]
  if (at < 800_000) return ['SET', bytesFromText(`订单:${at}`), 'paid']
  if (at < 950_000) return ['SET', `session:${(at * 2654435761).toString(36)}`, 'x', 'EX', '86400']
  return at < KEY_COUNT - 1 ? ['HSET', `cart:${at}`, 'apples', '3'] : ['SET', LARGE_KEY, '']
}

function countWhere(holds: (command: string[]) => boolean): number {
  let count = 0
  for (let at = 0; at < KEY_COUNT; at++) if (holds(commandAt(at))) count++
  return count
}

/** What the searches must find. */
export const COUNTS = {
  users12: 11_111,
  hashes: 49_999,
  expiring: 150_000,
  get inFirstSlots(): number {
    return countWhere(([, key]) => keySlot(key!) < 100)
  },
}

export async function writeMillionKeys(seed: NodeAddress): Promise<void> {
  const cluster = new Cluster([seed], { slotsRefreshTimeout: 20_000 })
  for (const [first, last, primary] of await cluster.cluster('SLOTS')) {
    const connection = await NodeConnection.open({ address: { host: primary![0], port: primary![1] } })
    for (let from = 0; from < KEY_COUNT; from += AT_ONCE) {
      const commands = Array.from({ length: AT_ONCE }, (_, at) => commandAt(from + at)).filter(
        ([, key]) => first <= keySlot(key!) && keySlot(key!) <= last,
      )
      await connection.exchange(commands.map((command) => requestBytes(command)).join(''), commands.length)
    }
    connection.close()
  }
  for (let mb = 0; mb < LARGE_MB; mb++)
    await cluster.append(LARGE_KEY, 'a line of the report, 32 bytes.\n'.repeat(2 ** 15))
  cluster.disconnect()
}
