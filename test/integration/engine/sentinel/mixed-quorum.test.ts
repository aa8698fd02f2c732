import { afterEach, describe, expect, it } from 'vitest'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { amount } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { SentinelGroup } from './sentinel-group.ts'

/** Failovers in a row. */
const roundsOr = (quick: number): number => amount('SLOTSCOPE_FAILOVER_ROUNDS', quick, 20)

const QUORUMS: readonly {
  readonly title: string
  readonly servers: readonly ServerKind[]
  readonly sentinels: readonly ServerKind[]
  readonly rounds: number
}[] = [
  {
    title: 'all three kinds of sentinels',
    servers: ['redis-server', 'slotscope', 'redis-server', 'slotscope'],
    sentinels: ['slotscope', 'redis-server', 'valkey-9'],
    rounds: roundsOr(1),
  },
  {
    title: 'our sentinels alone',
    servers: ['slotscope', 'slotscope', 'slotscope'],
    sentinels: ['slotscope', 'slotscope', 'slotscope'],
    rounds: roundsOr(2),
  },
]
const isSkipped =
  isKindMissing('redis-server', 'sentinels of several kinds') || isKindMissing('valkey-9', 'sentinels of several kinds')

describe.skipIf(isSkipped)('a quorum of', () => {
  let group: SentinelGroup | undefined
  afterEach(() => group?.stop())

  it.each(QUORUMS)(
    '$title replaces each primary that dies, with one leader each and nothing lost that was replicated',
    async ({ servers, sentinels, rounds }) => {
      group = await SentinelGroup.start(servers, sentinels)
      let primary = group.servers[0]!
      for (let round = 0; round < rounds; round++) {
        await primary.call('set', `round:${round}`, round)
        const replicas = servers.length - 1
        expect(await primary.call('wait', replicas, 10_000)).toBe(replicas)
        const epochs = await epochsOf(group)
        const printed = group.sentinels.map(({ process }) => process.output().length)
        await primary.crash()
        const next = await group.untilMoved(primary.port)
        for (let each = 0; each <= round; each++) expect(await next.text('get', `round:${each}`)).toBe(String(each))
        const [epoch] = new Set(await epochsOf(group))
        expect(epoch).toBeGreaterThan(Math.max(...epochs))
        const leaders = group.sentinels.filter(({ process }, at) =>
          process.output().slice(printed[at]).includes('+promoted-slave'),
        )
        expect(leaders).toHaveLength(1)
        group.servers[group.servers.indexOf(primary)] = await startNode(
          primary.kind,
          primary.port,
          ['--save', '', '--appendonly', 'no', '--repl-diskless-sync-delay', '0'],
          primary.folder,
        )
        await group.untilWhole()
        primary = next
      }
    },
    120_000 + roundsOr(2) * 90_000,
  )
})

/** The version of the primary's address at each sentinel, once they agree. */
async function epochsOf(group: SentinelGroup): Promise<number[]> {
  let epochs: number[] = []
  await until(
    'the sentinels agree on the epoch',
    async () => {
      epochs = await Promise.all(
        group.sentinels.map(async (sentinel) => Number((await sentinel.instances('master'))[0]!['config-epoch'])),
      )
      return new Set(epochs).size === 1
    },
    20_000,
  )
  return epochs
}
