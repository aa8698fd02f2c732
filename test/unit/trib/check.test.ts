import { describe, expect, it } from 'vitest'
import { loadCluster } from '../../../src-main/trib/cluster-view.ts'
import type { TribEvent } from '../../../src-main/trib/event.ts'
import {
  checkCluster,
  type CheckResult,
  reportCheck,
  type ReportOptions,
} from '../../../src-main/trib/subcommands/check.ts'
import { linesOf } from '../../../src-main/trib/transcript/lines.ts'
import { idOf, PaperCluster } from './operation/paper-cluster.ts'

const SEED = { host: '127.0.0.1', port: 7001 }

/** Two primaries with all slots between them, and a replica of the first. */
function soundCluster(): PaperCluster {
  const cluster = new PaperCluster('abc')
  cluster.node('a').slots = '0-9999'
  cluster.node('b').slots = '10000-16383'
  cluster.node('c').primaryId = idOf('a')
  return cluster
}

async function reportOn(
  cluster: PaperCluster,
  options: Partial<ReportOptions> = {},
): Promise<CheckResult & { readonly lines: readonly string[] }> {
  const events: TribEvent[] = []
  const view = await loadCluster(SEED, cluster.access)
  const result = reportCheck(view, { onEvent: (event) => void events.push(event), ...options })
  view.close()
  return { ...result, lines: events.flatMap(linesOf) }
}

/** What is said but for the blocks of the nodes. */
const briefly = async (cluster: PaperCluster, options: Partial<ReportOptions> = {}): Promise<readonly string[]> =>
  (await reportOn(cluster, { isBrief: true, ...options })).lines

const BEGINNING = '>>> Performing Cluster Check (using node 127.0.0.1:7001)'
const AGREED = '[OK] All nodes agree about slots configuration.'
const COVERED = ['>>> Check slots coverage...', '[OK] All 16384 slots covered.']

describe('the check of a sound cluster', () => {
  it('shows each node, and says what was looked at', async () => {
    const { lines, findings, nodes } = await reportOn(soundCluster())
    expect(lines).toEqual([
      BEGINNING,
      `M: ${idOf('a')} 127.0.0.1:7001`,
      '   slots:0-9999 (10000 slots) master',
      '   1 additional replica(s)',
      `M: ${idOf('b')} 127.0.0.1:7002`,
      '   slots:10000-16383 (6384 slots) master',
      `S: ${idOf('c')} 127.0.0.1:7003`,
      '   slots: (0 slots) slave',
      `   replicates ${idOf('a')}`,
      AGREED,
      '>>> Check for open slots...',
      ...COVERED,
    ])
    expect(findings).toEqual([])
    expect(nodes.map(({ address }) => address)).toEqual(['127.0.0.1:7001', '127.0.0.1:7002', '127.0.0.1:7003'])
  })

  it('leaves out what its caller does not want', async () => {
    expect(await briefly(soundCluster(), { withoutCoverage: true })).toEqual([
      BEGINNING,
      AGREED,
      '>>> Check for open slots...',
    ])
    expect((await briefly(soundCluster(), { searchMultipleOwners: true })).slice(-2)).toEqual([
      '>>> Check for multiple slot owners...',
      '[OK] No multiple owners found.',
    ])
  })
})

describe('the check finds', () => {
  it('nodes that could not be asked, and says why', async () => {
    const cluster = soundCluster()
    const seed = cluster.node('a')
    cluster.node('c').isDown = true
    const others = [
      ['d', '127.0.0.1:7999@17999 handshake'],
      ['e', '127.0.0.1:7998@17998 master,fail'],
      ['f', ':0@0 master,noaddr'],
      ['9', '127.0.0.1:7002@17002 master'],
    ]
    seed.replies['CLUSTER NODES'] = () =>
      cluster.linesFor(seed) + others.map(([letter, where]) => `${idOf(letter!)} ${where} - 0 0 1 connected\n`).join('')
    const { findings } = await reportOn(cluster)
    const unreachable = { code: 'NODE_UNREACHABLE', level: 'error' }
    expect(findings).toEqual([
      {
        ...unreachable,
        sentence: `Node 127.0.0.1:7002 (${idOf('9')}) is no longer at its address.`,
        details: [
          `A node that this cluster does not know answers there: ${idOf('b')}. If it lost its nodes.conf, forget the old id and add the node again.`,
        ],
      },
      {
        ...unreachable,
        sentence: "Sorry, can't connect to node 127.0.0.1:7003",
        details: [
          'No server answers at 127.0.0.1:7003 (Connection refused). Check the host and the port, and that the server is running.',
        ],
      },
      {
        code: 'NODE_FAILED',
        level: 'error',
        sentence: `Node 127.0.0.1:7998 (${idOf('e')}) is marked as failed (FAIL).`,
        details: [],
      },
      {
        code: 'NODE_JOINING',
        level: 'warning',
        sentence: 'Node 127.0.0.1:7999 is still joining (handshake).',
        details: [],
      },
      { ...unreachable, sentence: `Node ${idOf('f')} has no known address.`, details: [] },
    ])
  })

  it('a node that sees other owners', async () => {
    const cluster = soundCluster()
    cluster.node('c').replies['CLUSTER NODES'] = () => cluster.linesFor(cluster.node('c')).replace(' 0-9999', ' 0-9998')
    expect(await briefly(cluster)).toEqual([
      BEGINNING,
      "[ERR] Nodes don't agree about configuration!",
      '   127.0.0.1:7003 sees slots 9999 with nobody; 2 other node(s) see them with aaaaaaaa....',
      '>>> Check for open slots...',
      ...COVERED,
    ])
    expect((await reportOn(cluster)).findings.map(({ code, level }) => [code, level])).toEqual([
      ['CONFIG_DISAGREES', 'error'],
    ])
  })

  it('slots that are open at primaries', async () => {
    const cluster = soundCluster()
    cluster.node('a').slots += ` [9->-${idOf('b')}] [7->-${idOf('b')}]`
    cluster.node('b').slots += ` [7-<-${idOf('a')}]`
    cluster.node('c').slots = `[8-<-${idOf('b')}]`
    expect(await briefly(cluster)).toEqual([
      BEGINNING,
      AGREED,
      '>>> Check for open slots...',
      '[WARNING] Node 127.0.0.1:7001 has slots in migrating state (9,7).',
      '[WARNING] Node 127.0.0.1:7002 has slots in importing state (7).',
      '[WARNING] The following slots are open: 7,9',
      ...COVERED,
    ])
    expect((await reportOn(cluster)).findings).toContainEqual({
      code: 'OPEN_SLOT',
      level: 'warning',
      sentence: 'Node 127.0.0.1:7002 has slots in importing state (7).',
      details: [],
    })
  })

  it('slots that nobody serves', async () => {
    const cluster = soundCluster()
    cluster.node('a').slots = '1-4999 5001-9999'
    cluster.node('b').slots = '10000-16380'
    expect((await briefly(cluster)).slice(-3)).toEqual([
      '>>> Check slots coverage...',
      '[ERR] Not all 16384 slots are covered by nodes.',
      '   Without an owner: 0,5000,16381-16383 (5 slots)',
    ])
    expect((await reportOn(cluster)).findings.map(({ code, level }) => [code, level])).toEqual([
      ['UNCOVERED_SLOTS', 'error'],
    ])
  })

  it('slots that several primaries claim, whether or not they were searched for', async () => {
    const cluster = new PaperCluster('abcd')
    cluster.node('a').slots = '0-9999'
    cluster.node('b').slots = '9997-16383'
    cluster.node('c').slots = '5 9999'
    // A replica that repeats what its primary says claims nothing.
    Object.assign(cluster.node('d'), { primaryId: idOf('b'), slots: '16383' })
    const found = [
      '>>> Check for multiple slot owners...',
      '[WARNING] Slots 5 have 2 owners:',
      '   127.0.0.1:7001',
      '   127.0.0.1:7003',
      '[WARNING] Slots 9997-9998 have 2 owners:',
      '   127.0.0.1:7001',
      '   127.0.0.1:7002',
      '[WARNING] Slots 9999 have 3 owners:',
      '   127.0.0.1:7001',
      '   127.0.0.1:7002',
      '   127.0.0.1:7003',
    ]
    for (const searchMultipleOwners of [false, true])
      expect((await briefly(cluster, { searchMultipleOwners })).slice(5)).toEqual(found)
    expect((await reportOn(cluster)).findings.map(({ code, level }) => [code, level])).toEqual(
      Array.from({ length: 3 }, () => ['MULTIPLE_OWNERS', 'warning']),
    )
  })

  it('keys that nobody finds, if its caller has looked for them', async () => {
    const stray = {
      code: 'MULTIPLE_OWNERS',
      level: 'warning',
      sentence: 'Slot 5 has 2 owners:',
      details: ['here', 'there'],
    } as const
    expect((await briefly(soundCluster(), { strays: [stray] })).slice(-4)).toEqual([
      '>>> Check for multiple slot owners...',
      '[WARNING] Slot 5 has 2 owners:',
      '   here',
      '   there',
    ])
  })
})

describe('a search for keys that nobody finds', () => {
  const search = (cluster: PaperCluster, searchMultipleOwners: boolean): Promise<CheckResult> =>
    checkCluster({ seed: SEED, ...cluster.access, searchMultipleOwners, onEvent: () => undefined })

  it('says which node was lost meanwhile, and leaves no connection open', async () => {
    const cluster = new PaperCluster('a')
    const lost = cluster.node('a')
    lost.replies['CONFIG GET cluster-databases'] = () => {
      for (const { stream } of lost.clients) stream.destroy()
      return undefined
    }
    await expect(search(cluster, true)).rejects.toMatchObject({
      code: 'UNREACHABLE',
      lines: ["[ERR] Sorry, can't connect to node 127.0.0.1:7001", expect.any(String)],
    })
    expect([...cluster.nodes.values()].map(({ clients }) => clients.size)).toEqual([0])
  })

  it('is made only on request, for it takes long', async () => {
    const cluster = soundCluster()
    expect(await search(cluster, false)).toMatchObject({ findings: [] })
    expect(cluster.node('a').asked.filter((text) => text.includes('COUNTKEYSINSLOT'))).toEqual([])
    expect([...cluster.nodes.values()].map(({ clients }) => clients.size)).toEqual([0, 0, 0])
  })
})
