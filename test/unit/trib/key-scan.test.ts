import { describe, expect, it } from 'vitest'
import { RecentKeys, scanKeys } from '../../../src-main/trib/key-scan.ts'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { PHRASES } from '../../tools/support/people-data/people-values.ts'
import { PaperCluster, type PaperReply } from './operation/paper-cluster.ts'

const NAMES = PHRASES.map((phrase) => Buffer.from(phrase).toString('latin1'))

/** What the node replies before and after the scan. */
interface Counts {
  readonly sizes?: readonly [PaperReply, PaperReply]
  readonly changes?: readonly [PaperReply, PaperReply]
}

const changed = (count: number): string => `# Persistence\r\nrdb_changes_since_last_save:${count}\r\n`

async function scan(
  { sizes = [NAMES.length, NAMES.length], changes = [changed(0), changed(0)] }: Counts,
  replies: Readonly<Record<string, PaperReply>> = {},
): Promise<(readonly string[])[]> {
  const cluster = new PaperCluster('a')
  const left = { DBSIZE: [...sizes], 'INFO persistence': [...changes] }
  const own = {
    DBSIZE: () => left.DBSIZE.shift()!,
    'INFO persistence': () => left['INFO persistence'].shift()!,
    'SCAN 0 COUNT 500': ['17', NAMES.slice(0, 9)],
    'SCAN 17 COUNT 500': ['5', []],
    'SCAN 5 COUNT 500': ['0', NAMES.slice(9)],
  }
  Object.assign(cluster.node('a').replies, own, replies)
  const node = await TribNode.connect({ host: '127.0.0.1', port: 7001 }, cluster.access)
  const batches: (readonly string[])[] = []
  try {
    for await (const keys of scanKeys(node)) batches.push(keys)
  } finally {
    node.close()
  }
  return batches
}

const all = NAMES.length

describe('all keys of a node', () => {
  it('come in batches until the server has no more', async () => {
    expect(await scan({})).toEqual([NAMES.slice(0, 9), [], NAMES.slice(9)])
  })

  it.each<[string, Counts]>([
    ['so many came or went meanwhile', { sizes: [all + 2, all + 2], changes: [changed(10), changed(12)] }],
    ['there were fewer before', { sizes: [all, all + 5] }],
    ['there are fewer now', { sizes: [all + 5, all] }],
    ['the server saved meanwhile, and counts anew', { sizes: [all + 5, all + 5], changes: [changed(10), changed(9)] }],
    ['the server did not say before how much had changed', { sizes: [all + 5, all + 5], changes: ['', changed(0)] }],
    ['the server does not say now how much has changed', { sizes: [all + 5, all + 5], changes: [changed(0), ''] }],
    ['the user might not ask before how many there are', { sizes: [new Error('NOPERM'), all + 5] }],
    ['the user may not ask now how many there are', { sizes: [all + 5, new Error('NOPERM')] }],
  ])('are taken for all where %s', async (_, counts) => {
    expect((await scan(counts)).flat()).toEqual(NAMES)
  })

  it.each<[string, Counts]>([
    ['nothing changed', { sizes: [all + 3, all + 3] }],
    ['less changed than is missing', { sizes: [all + 4, all + 3], changes: [changed(10), changed(12)] }],
  ])('are refused where the server hides some: %s', async (_, counts) => {
    await expect(scan(counts)).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [
        `[ERR] Node 127.0.0.1:7001 has ${all + 3} keys, but SCAN names only ${all} to this user. Give a user who sees all keys.`,
        expect.stringContaining('trib fix'),
      ],
    })
  })

  it.each<[string, PaperReply]>([
    ['ERR invalid cursor', new Error('ERR invalid cursor')],
    ['a reply of type array', ['0']],
    ['a reply of type array', [null, ['a']]],
  ])('are not half of them because the server goes on with %s', async (said, reply) => {
    await expect(scan({}, { 'SCAN 17 COUNT 500': reply })).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [`[ERR] Node 127.0.0.1:7001 replied to SCAN: ${said}`],
    })
  })
})

it('a key that SCAN names again is passed over, also after many others', () => {
  const recent = new RecentKeys()
  expect(recent.unseen(['a', 'b', 'a'])).toEqual(['a', 'b'])
  expect(recent.unseen(Array.from({ length: 200_000 }, (_, i) => String(i)))).toHaveLength(200_000)
  expect(recent.unseen(['b', 'c', '7'])).toEqual(['c'])
})
