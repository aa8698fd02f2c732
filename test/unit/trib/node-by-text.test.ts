import dns from 'node:dns/promises'
import { syncBuiltinESMExports } from 'node:module'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { type ClusterView, loadCluster } from '../../../src-main/trib/cluster-view.ts'
import { chooseNode, choosePrimary, findMember, findNode } from '../../../src-main/trib/node-choice.ts'
import { idOf, PaperCluster } from './operation/paper-cluster.ts'

const real = dns.lookup
/** The names that have addresses here. */
const NAMES: Readonly<Record<string, string>> = {
  '': '10.0.0.1',
  'db-one': '10.0.0.1',
  '10.0.0.9': '10.0.0.1',
  '127.0.0.1': '10.0.0.1',
}

beforeEach(() => {
  dns.lookup = ((name: string) =>
    name in NAMES
      ? Promise.resolve([{ address: NAMES[name]!, family: 4 }])
      : Promise.reject(new Error(`getaddrinfo ENOTFOUND ${name}`))) as unknown as typeof real
  syncBuiltinESMExports()
})
afterEach(() => {
  dns.lookup = real
  syncBuiltinESMExports()
})

describe('a member', () => {
  const FIRST = `ab12${'0'.repeat(36)}`
  const SECOND = `ab13${'0'.repeat(36)}`
  const members = [
    {
      nodeId: FIRST,
      addresses: [
        { host: '10.0.0.1', port: 7000 },
        { host: 'Listed-Name', port: 7000 },
      ],
    },
    { nodeId: SECOND, addresses: [{ host: '::1', port: 7000 }] },
    { nodeId: idOf('c'), addresses: [{ host: '127.0.0.1', port: 7001 }] },
  ]
  const find = async (text: string, leastIdChars?: number): Promise<string | undefined> =>
    (await findMember(members, text, leastIdChars))?.nodeId

  it.each([
    [FIRST, FIRST],
    [FIRST.toUpperCase(), FIRST],
    ['AB12', FIRST],
    ['cccc', idOf('c')],
    ['10.0.0.1:7000', FIRST],
    ['10.0.0.1:7000@17000,x', FIRST],
    ['listed-name:7000', FIRST],
    ['DB-ONE:7000', FIRST],
    ['::ffff:10.0.0.1:7000', FIRST],
    ['[::1]:7000', SECOND],
    ['[0:0:0:0:0:0:0:1]:7000', SECOND],
    [':7001', idOf('c')],
  ])('is found by %s', async (text, nodeId) => {
    expect(await find(text)).toBe(nodeId)
  })

  it.each([
    ['too little of an id', 'ccc'],
    ['an id that nobody has', 'ab14'],
    ['what is neither id nor address', 'ab12-'],
    ['nothing', ''],
    ['another port', '10.0.0.1:7001'],
    ['an address that only looks like a name', '10.0.0.9:7000'],
    ['a port where nobody is on this machine', ':7000'],
    ['a name without an address', 'nobody:7000'],
  ])('is not found by %s', async (_, text) => {
    expect(await find(text)).toBeUndefined()
  })

  it('is found by less of an id where that is enough', async () => {
    expect(await find('c', 1)).toBe(idOf('c'))
    expect(await find('cc', 3)).toBeUndefined()
  })

  it('is asked for again where the text may mean several', async () => {
    await expect(find('AB1', 3)).rejects.toMatchObject({
      code: 'UNKNOWN_NODE',
      lines: [
        "[ERR] 'AB1' may mean 2 nodes. Give more of the id:",
        `      ${FIRST} 10.0.0.1:7000`,
        `      ${SECOND} ::1:7000`,
      ],
    })
  })
})

describe('a node of a cluster', () => {
  let view: ClusterView

  /** Two primaries, a replica, and three that don't answer; one of them was where the second primary is now. */
  beforeEach(async () => {
    const cluster = new PaperCluster('abc')
    const seed = cluster.node('a')
    cluster.node('c').primaryId = idOf('a')
    const silent = [
      `${idOf('d')} 127.0.0.1:7002@17002 master`,
      `${idOf('e')} 127.0.0.1:7009@17009,old-name master,fail`,
      `aaaab${'0'.repeat(35)} 127.0.0.1:7008@17008 master,fail`,
    ]
    seed.replies['CLUSTER NODES'] = () =>
      cluster.linesFor(seed) + silent.map((line) => `${line} - 0 0 1 connected\n`).join('')
    view = await loadCluster({ host: '127.0.0.1', port: 7001 }, cluster.access)
  })
  afterEach(() => view.close())

  it('is the one that answers at an address, whoever was there before', async () => {
    expect((await chooseNode(view, '127.0.0.1:7002')).myself.nodeId).toBe(idOf('b'))
    expect((await findNode(view, '127.0.0.1:7002'))?.myself.nodeId).toBe(idOf('b'))
    expect((await findNode(view, 'cccc'))?.node.name).toBe('127.0.0.1:7003')
    expect(await findNode(view, 'eeee')).toBeUndefined()
  })

  it.each(['eeee', 'old-name:7009', '127.0.0.1:7009'])(
    'that is gone is named with the reason, and how to remove it, when it is chosen by %s',
    async (text) => {
      await expect(chooseNode(view, text)).rejects.toMatchObject({
        code: 'UNKNOWN_NODE',
        lines: [
          `[ERR] Node 127.0.0.1:7009 (${idOf('e')}) is marked as failed (FAIL).`,
          `      If it is gone for good: slotscope trib forget 127.0.0.1:7001 ${idOf('e')}`,
        ],
      })
    },
  )

  it('whose place another has taken is named with what to do', async () => {
    const refusal = chooseNode(view, 'dddd')
    await expect(refusal).rejects.toMatchObject({
      lines: [
        `[ERR] Node 127.0.0.1:7002 (${idOf('d')}) is no longer at its address.`,
        expect.stringMatching(/^ {6}A node that this cluster does not know answers there: b{40}/),
        expect.stringMatching(/^ {6}If it is gone for good/),
      ],
    })
  })

  it('may be meant by the same text as one that is gone', async () => {
    await expect(chooseNode(view, 'aaaa')).rejects.toMatchObject({
      lines: [
        expect.stringContaining("'aaaa' may mean 2 nodes"),
        `      ${idOf('a')} 127.0.0.1:7001`,
        expect.stringContaining('127.0.0.1:7008'),
      ],
    })
  })

  it('that nobody knows is told as such', async () => {
    await expect(chooseNode(view, '9999')).rejects.toMatchObject({
      code: 'UNKNOWN_NODE',
      lines: ['[ERR] No such node ID 9999'],
    })
    await expect(chooseNode(view, '9999', 'master')).rejects.toMatchObject({ lines: ['[ERR] No such master ID 9999'] })
  })

  it('has to be a primary to take or give slots', async () => {
    expect((await choosePrimary(view, 'bbbb')).myself.nodeId).toBe(idOf('b'))
    for (const text of ['cccc', 'eeee', '9999'])
      await expect(choosePrimary(view, text)).rejects.toMatchObject({
        code: 'UNKNOWN_NODE',
        lines: [`*** The specified node (${text}) is not known or not a master, please retry.`],
      })
  })
})
