import { beforeEach, describe, expect, it } from 'vitest'
import { importKeysFrom, type ImportRequest } from '../../../../src-main/trib/api.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { healthyCluster, temporaryFolder } from '../../../unit/trib/command-line/paper-trib.ts'
import type { PaperCluster } from '../../../unit/trib/steps/paper/paper-cluster.ts'

let cluster: PaperCluster
beforeEach(() => {
  useStillTime()
  cluster = healthyCluster()
})

const importKeys = (own: Partial<ImportRequest> = {}) => {
  const { access } = cluster.context()
  return importKeysFrom({
    ...access,
    sourceAccess: access,
    seed: { host: '127.0.0.1', port: 7001 },
    source: { host: '127.0.0.1', port: 7000 },
    journalFolder: temporaryFolder(),
    onEvent: (event) => void cluster.events.push(event),
    ...own,
  })
}
const REFUSED = {
  code: 'BAD_ARGUMENT',
  lines: ['[ERR] The source node should not be a cluster node.', expect.stringContaining('--copy or --live')],
}

describe('trib import', () => {
  it.each([
    [undefined, false],
    [2, true],
  ])('brings all keys of database %s to their nodes (copied: %s)', async (db, copy) => {
    const keys = new Map(
      drawPeopleKeys(new Seeded(4), {
        slots: [0, 9000],
        databases: 1,
        hasFieldExpiry: false,
        nowMs: 0,
        keyCount: 100,
      }).map(({ name }) => [name.toString('latin1'), `value of ${name.toString('latin1')}`]),
    )
    for (const [key, value] of keys) cluster.lone.keysIn(db).set(key, value)
    expect(await importKeys({ db, copy })).toBe('done')
    expect(new Map(cluster.nodes.flatMap((node) => [...node.keysIn()]))).toEqual(keys)
    expect(cluster.lone.allKeys.length).toBe(copy ? keys.size : 0)
    expect(cluster.texts[0]).toBe('step: Importing data from 127.0.0.1:7000 to cluster 127.0.0.1:7001')
    expect(cluster.texts).toContain('step: Connecting to the source Redis instance')
  })

  it('overwrites only where that is wanted', async () => {
    cluster.lone.keysIn().set('a', 'of the source')
    const owner = cluster.nodes[2]!.keysIn().set('a', 'of the cluster')
    await expect(importKeys()).rejects.toMatchObject({ code: 'MOVE_FAILED' })
    expect(owner.get('a')).toBe('of the cluster')
    await importKeys({ replace: true })
    expect(owner.get('a')).toBe('of the source')
  })

  it('refuses a node of a cluster, which would lose its keys', async () => {
    cluster.lone.info = 'cluster_enabled:1'
    await expect(importKeys()).rejects.toMatchObject(REFUSED)
  })

  it('finds that out even if it may not ask', async () => {
    cluster.lone.next(/^INFO cluster/, new Error('NOPERM no'), Infinity)
    await expect(importKeys()).rejects.toMatchObject(REFUSED)
    cluster.lone.next(/^ASKING/, new Error('NOPERM nor that'))
    await expect(importKeys()).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7000 replied to INFO: NOPERM no'],
    })
    cluster.lone.next(/^ASKING/, new Error('ERR This instance has cluster support disabled'), Infinity)
    expect(await importKeys()).toBe('done')
  })

  it('says whose password is missing', async () => {
    cluster.lone.next(/^PING/, new Error('NOAUTH Authentication required.'))
    const advice =
      '      It is the server that keys are imported from: give --from-user and --from-pass, or SLOTSCOPE_FROM_AUTH for the password.'
    await expect(importKeys()).rejects.toMatchObject({
      code: 'NO_AUTH',
      lines: ["[ERR] Sorry, can't connect to node 127.0.0.1:7000", expect.any(String), advice],
    })
    expect(cluster.lone.openConnections).toBe(0)
  })

  it('refuses a cluster that needs repair', async () => {
    cluster.nodes[0]!.slots.delete(0)
    await expect(importKeys()).rejects.toMatchObject({
      lines: ['*** Please fix your cluster problems before importing'],
    })
  })
})
