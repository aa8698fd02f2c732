import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { namesForSlot } from '../../../src-main/lab/key-for-slot.ts'
import type { TribEvent } from '../../../src-main/trib/api.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { TribCluster, writeKeys } from './trib-cluster.ts'

const SLOTS = 40
/** All go in one migration, which takes more than a second on most machines. */
const KEYS_A_SLOT = 4500

describe.skipIf(isKindMissing('valkey-9', 'previews and progress of slots that go as a whole'))(
  'slots that go as a whole',
  () => {
    let cluster: TribCluster

    beforeAll(async () => {
      cluster = await TribCluster.start('valkey-9', { primaries: 3 })
      for (let slot = 0; slot < SLOTS; slot++) {
        const [tag] = namesForSlot(slot, '', 1).tags
        await cluster.nodes[0]!.call(
          'eval',
          "for i = 1, tonumber(ARGV[1]) do redis.call('set', KEYS[1] .. i, string.rep('x', 1000)) end",
          1,
          `{${tag}}`,
          KEYS_A_SLOT,
        )
      }
    }, 120_000)
    afterAll(() => cluster?.stop())

    const reshard = async (...options: string[]): Promise<TribEvent[]> => {
      const [from, to] = cluster.ids
      const { code, stdout, stderr } = await cluster.trib(
        'reshard',
        '--from',
        from!,
        '--to',
        to!,
        '--slots',
        String(SLOTS),
        '--json',
        ...options,
        cluster.address(0),
      )
      expect(code, stderr).toBe(0)
      return stdout
        .split('\n')
        .filter((line) => line.startsWith('{'))
        .map((line) => JSON.parse(line) as TribEvent)
    }
    const estimateOf = (events: readonly TribEvent[]): number =>
      events.find((event) => event.kind === 'estimate')!.estimatedMs

    it('are promised sooner than single keys, and a throttle is reckoned with', async () => {
      const whole = estimateOf(await reshard('--dry-run'))
      expect(estimateOf(await reshard('--dry-run', '--migration', 'keys'))).toBeGreaterThan(whole * 2)
      expect(estimateOf(await reshard('--dry-run', '--throttle', '1000'))).toBe(SLOTS * KEYS_A_SLOT)
    }, 60_000)

    it('are never said to be missing when all their keys have come', async () => {
      const progress = (await reshard('--yes')).filter((event) => event.kind === 'progress')
      expect(progress.filter(({ keysDone, keyCount, slotsDone }) => keysDone === keyCount && slotsDone === 0)).toEqual(
        [],
      )
    }, 120_000)
  },
)

describe.skipIf(isKindMissing('redis-server', 'progress of several moves'))('several moves', () => {
  let cluster: TribCluster
  beforeAll(async () => {
    cluster = await TribCluster.start('redis-server', { primaries: 5 })
    const client = cluster.client()
    await writeKeys(client, 5000)
    client.disconnect()
  })
  afterAll(() => cluster?.stop())

  it('have one total from beginning to end', async () => {
    const { code, stdout, stderr } = await cluster.trib(
      'shrink',
      '--yes',
      '--json',
      '--throttle',
      '400',
      cluster.address(0),
      cluster.ids[4]!,
    )
    expect(code, stderr).toBe(0)
    const events = stdout
      .split('\n')
      .filter((line) => line.startsWith('{'))
      .map((line) => JSON.parse(line) as TribEvent)
    const progress = events.filter((event) => event.kind === 'progress')
    expect(progress.length).toBeGreaterThan(1)
    expect(new Set(progress.map(({ slotCount, keyCount }) => `${slotCount} ${keyCount}`)).size).toBe(1)
  })
})
