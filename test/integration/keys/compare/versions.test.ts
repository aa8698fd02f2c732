import { describe, expect, it } from 'vitest'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { writeRouted } from '../../../tools/support/routed-writer.ts'
import { expiresFields, isKindMissing } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { compared, run, saved, server } from './compare-lab.ts'
import { planted } from './planted.ts'

const [OLD_TO_NEW, ACROSS, BUILT_IN] = [
  ['redis-6.2', 'redis-8.8'],
  ['redis-7.4', 'valkey-9'],
  ['slotscope', 'redis-8.8'],
] as const
const PAIRS = variants(
  [OLD_TO_NEW, ACROSS, BUILT_IN, ['valkey-9.0', 'redis-8.6'], ['redis-server', 'valkey-8'], ['redis-8', 'redis-7.2']],
  OLD_TO_NEW,
  ACROSS,
  BUILT_IN,
)
/** So that the target encodes every value in another way. */
const OTHER_ENCODINGS = [
  ...['hash-max-ziplist-entries', 'zset-max-ziplist-entries', 'set-max-intset-entries', 'hll-sparse-max-bytes'].flatMap(
    (name) => [`--${name}`, '0'],
  ),
  ...['--list-max-ziplist-size', '2', '--stream-node-max-entries', '3', '--rdbcompression', 'no'],
]

async function fillAlike(nodes: readonly TestNode[], hasFieldExpiry: boolean): Promise<number> {
  const keys = drawPeopleKeys(new Seeded(11), {
    slots: [5, 6000, 12_000],
    databases: 1,
    hasFieldExpiry,
    nowMs: Date.now() + 3_600_000,
    keyCount: 1500,
  })
  const commands = keys.flatMap((key) =>
    key.commands.map((words) =>
      words.map((word) => Buffer.from(typeof word === 'number' ? String(word) : word).latin1Slice()),
    ),
  )
  for (const node of nodes) await writeRouted(node, commands)
  return Number(await nodes[0].call('dbsize'))
}

for (const [from, to] of PAIRS) {
  describe.skipIf([from, to].some((kind) => isKindMissing(kind, 'comparing versions')))(`${from} and ${to}`, () => {
    const hasFieldExpiry = expiresFields(from) && expiresFields(to)

    it('are equal with the same keys in other encodings, also as files', { timeout: 240_000 }, async () => {
      const [source, target] = await Promise.all([server(from), server(to, ...OTHER_ENCODINGS)])
      const keyCount = (await fillAlike([source, target], hasFieldExpiry)) + 1
      for (const node of [source, target]) await run(node, 'PFADD visitors a b c')
      await run(source, 'PFCOUNT visitors')
      for (const sides of [
        [source, target],
        [await saved(source), target],
        [source, await saved(target)],
      ]) {
        const { code, lines, result } = await compared(...sides)
        expect([lines, result.gaps, result.equalKeyCount, code]).toEqual([[], [], keyCount, 0])
      }
    })

    it('differ in each planted way, also for a user who may not DUMP', { timeout: 240_000 }, async () => {
      const [source, target] = await Promise.all([server(from), server(to, ...OTHER_ENCODINGS)])
      const plan = planted(1)
      const listed = [...plan.listed, 'value long', 'value wide']
      await writeRouted(source, plan.both)
      await writeRouted(target, [...plan.both, ...plan.target])
      const members = Array.from({ length: 20_000 }, (_, at) => `member:${at}`)
      for (const [node, end] of [
        [source, 'a'],
        [target, 'b'],
      ]) {
        await writeRouted(node, [
          ['SETRANGE', 'long', '3000000', end],
          ['SADD', 'wide', ...members, end],
        ])
        if (!hasFieldExpiry) continue
        await run(node, 'HSET later a 1 b 2', `HEXPIRE later ${end === 'a' ? 5000 : 6000} FIELDS 1 a`)
        await run(node, 'HSET never a 1 b 2', `HEXPIRE never 5000 FIELDS 1 ${end}`)
      }
      if (hasFieldExpiry) listed.push('expiry later', 'expiry never')
      expect((await compared(source, target)).listed).toEqual(listed.sort())
      expect((await compared(await saved(source), target)).listed).toEqual(listed)
      await run(target, 'ACL SETUSER reader on >p ~* +@read +@connection +info -dump -memory')
      const limited = await compared(source, `redis://reader:p@127.0.0.1:${target.port}`, '--no-functions')
      expect(limited.listed).toEqual(listed)
    })
  })
}
