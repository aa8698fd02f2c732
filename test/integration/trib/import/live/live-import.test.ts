import { existsSync } from 'node:fs'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  importLiveFrom,
  listJournals,
  rollBackOperation,
  type ImportLiveRequest,
} from '../../../../../src-main/trib/api.ts'
import { Seeded } from '../../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../../tools/support/people-data/people-keys.ts'
import { useStillTime } from '../../../../tools/support/still-time.ts'
import { healthyCluster, temporaryFolder } from '../../../../unit/trib/command-line/paper-trib.ts'
import type { PaperCluster } from '../../../../unit/trib/steps/paper/paper-cluster.ts'
import type { PaperNode } from '../../../../unit/trib/steps/paper/paper-node.ts'

const LEAST = 'min-replicas-to-write'
const LAG = 'min-replicas-max-lag'

let cluster: PaperCluster
let source: PaperNode
let journalFolder: string
/** How the source answers when its writes are to wait. */
let pause: string | Error
beforeEach(() => {
  useStillTime({ ageMs: 60_000 })
  cluster = healthyCluster()
  source = cluster.lone
  journalFolder = temporaryFolder()
  source.config.set(LEAST, '0').set(LAG, '0')
  pause = 'OK'
  source.next(/^CLIENT (TRACKING|UNPAUSE)/, 'OK', Infinity)
  source.next(/^CLIENT PAUSE/, () => pause, Infinity)
})

const address = (port: number) => ({ host: '127.0.0.1', port })
const shared = () => {
  const { access } = cluster.context()
  return {
    ...access,
    sourceAccess: access,
    journalFolder,
    onEvent: (event: (typeof cluster.events)[number]) => void cluster.events.push(event),
  }
}
const importLive = (own: Partial<ImportLiveRequest> = {}) =>
  importLiveFrom({
    ...shared(),
    seed: address(7001),
    source: { address: address(7000), isSentinel: false, db: 0 },
    askSwitchOver: async () => true,
    ...own,
  })
const inCluster = (): Map<string, string> => new Map(cluster.nodes.flatMap((node) => [...node.keysIn()]))
const operation = (): string =>
  cluster.events.flatMap((event) => (event.kind === 'journal' ? [event.operationId] : []))[0]!

describe('a live import', () => {
  const people = new Map(
    drawPeopleKeys(new Seeded(4), {
      slots: [0, 9000],
      databases: 1,
      hasFieldExpiry: false,
      nowMs: 0,
      keyCount: 700,
    }).map(({ name }) => [name.toString('latin1'), `value of ${name.toString('latin1')}`]),
  )

  it('brings all keys, keeps the source from writing, and can be taken back when it is done', async () => {
    for (const [key, value] of people) source.keysIn().set(key, value)
    expect(await importLive()).toBe('done')
    expect([inCluster(), source.keysIn()]).toEqual([people, people])
    expect([source.config.get(LEAST), source.config.get(LAG)]).toEqual(['1000000000', '10'])
    expect(cluster.texts).toContain(`note: To go back: slotscope trib rollback ${operation()}`)

    const [changed = ''] = people.keys()
    const owner = cluster.nodes.find((node) => node.keysIn().has(changed))!
    owner.keysIn().set(changed, 'changed since')
    await rollBackOperation(operation(), shared())
    expect(inCluster()).toEqual(new Map([[changed, 'changed since']]))
    expect([source.config.get(LEAST), source.config.get(LAG), source.keysIn()]).toEqual(['0', '0', people])
    expect(cluster.texts).toContainEqual(
      expect.stringMatching(/^warning: The cluster keeps 1 key\. What clients wrote there does not come back/),
    )
    await expect(rollBackOperation(operation(), shared())).rejects.toMatchObject({ code: 'NO_JOURNAL' })
  })

  it('counts as unfinished while it is half taken back', async () => {
    await importLive()
    source.isDown = true
    await expect(rollBackOperation(operation(), shared())).rejects.toMatchObject({ code: 'UNREACHABLE' })
    expect(listJournals(journalFolder)).toMatchObject([{ outcome: undefined, isRollingBack: true }])
  })

  it('stops before the switch-over where the cluster has keys of its own, which stay', async () => {
    source.keysIn().set('a', 'of the source').set('b', 'of the source')
    const owner = cluster.nodes[2]!.keysIn().set('a', 'of the cluster')
    await expect(importLive()).rejects.toMatchObject({
      code: 'BUSY_KEYS',
      lines: [
        expect.stringMatching(/^\[ERR\] The cluster has 1 key that .*: a$/),
        expect.any(String),
        expect.any(String),
        expect.any(String),
      ],
    })
    expect([owner.get('a'), source.config.get(LEAST)]).toEqual(['of the cluster', '0'])
    await rollBackOperation(operation(), shared())
    expect(inCluster()).toEqual(new Map([['a', 'of the cluster']]))
  })

  it('overwrites them where that is wanted', async () => {
    source.keysIn().set('a', 'of the source')
    cluster.nodes[2]!.keysIn().set('a', 'of the cluster')
    await importLive({ replace: true })
    expect(inCluster().get('a')).toBe('of the source')
  })

  it('goes on where the settings of the source cannot be changed, and says that it still takes writes', async () => {
    source.keysIn().set('a', 'x')
    source.next(/^CONFIG/, new Error("ERR unknown command 'CONFIG'"), Infinity)
    await importLive()
    expect(cluster.texts).toContainEqual(expect.stringContaining('127.0.0.1:7000 still takes writes'))
  })

  it('gives the settings back if the switch-over fails', async () => {
    source.keysIn().set('a', 'x')
    source.config.set(LEAST, '2')
    pause = new Error('NOPERM no')
    await expect(importLive()).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: expect.arrayContaining([
        '[ERR] 127.0.0.1:7000 does not hold its writes. It replied to CLIENT PAUSE: NOPERM no',
      ]),
    })
    expect([source.config.get(LEAST), source.config.get(LAG)]).toEqual(['2', '0'])
  })

  it('refuses writes from the beginning of the switch-over where a server cannot hold them alone', async () => {
    source.keysIn().set('a', 'x')
    pause = new Error("ERR Unknown subcommand or wrong number of arguments for 'PAUSE'. Try CLIENT HELP.")
    source.next(
      /^INFO keyspace/,
      () => {
        heard.push(source.config.get(LEAST)!)
        return undefined
      },
      Infinity,
    )
    const heard: string[] = []
    await importLive()
    expect(heard.at(-1)).toBe('1000000000')
  })
})

describe('a source that cannot be followed', () => {
  it('is refused with its version, before anything is done', async () => {
    const old = healthyCluster()
    old.lone.info = 'redis_version:5.0.14'
    cluster = old
    await expect(importLive()).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      lines: [
        '[ERR] 127.0.0.1:7000 is Redis 5.0.14, which cannot say which keys change: that came with Redis 6.',
        expect.any(String),
      ],
    })
    expect(existsSync(`${journalFolder}/locks`)).toBe(false)
  })

  it('is refused if it says that it is a node of a cluster, but lists none', async () => {
    source.info = 'cluster_enabled:1'
    await expect(importLive()).rejects.toMatchObject({ code: 'NOT_A_CLUSTER' })
  })

  it('is refused if it is to be a sentinel and is none', async () => {
    await expect(importLive({ source: { address: address(7000), isSentinel: true, db: 0 } })).rejects.toMatchObject({
      lines: [expect.stringContaining('127.0.0.1:7000 is no sentinel')],
    })
  })
})
