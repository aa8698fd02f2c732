import { beforeEach, describe, expect, it } from 'vitest'
import { compareBusyKeys } from '../../../../src-main/trib/mover/busy-keys.ts'
import { DataCluster } from './data/data-cluster.ts'
import type { DataServer } from './data/data-server.ts'
import { contentOf, keyOf, SLOTS, TAGS, writeEveryKind } from './data/people.ts'
import { failed } from './data/replies.ts'

const key = (phrase: string): string => keyOf(TAGS[0], phrase)

let cluster: DataCluster
let source: DataServer
let target: DataServer

beforeEach(() => {
  cluster = DataCluster.start(SLOTS)
  ;({ source, target } = cluster)
  target.importing.set(SLOTS[0], source.nodeId)
})

/** A stream with a group that has read `from` on. */
function writeStream(server: DataServer, name: string, from: string): void {
  server.run('XADD', name, '1-0', 'a', '1')
  server.run('XGROUP', 'CREATE', name, 'group', from)
}

describe.each([
  ['that tell digests', undefined],
  ['of which the source tells no digests', 'source'],
  ['of which the target tells no digests', 'target'],
] as const)('keys at two nodes %s', (_, silent) => {
  beforeEach(() => {
    if (silent !== undefined)
      cluster[silent].when(/^DEBUG/, () =>
        failed(
          "ERR DEBUG command not allowed. If the enable-debug-command option is set to 'local', you can run it from a local connection.",
        ),
      )
  })

  it('are the same or different, and of no account where one node has none', async () => {
    const [same, different, here, there, nowhere] = ['忠誠', 'größer', 'here', 'there', 'nowhere'].map(key) as [
      string,
      string,
      string,
      string,
      string,
    ]
    const [sameStream, otherStream] = [key('stream'), key('stream:2')]
    for (const server of [source, target]) {
      server.run('SADD', same, 'a', 'b')
      server.run('SET', different, String(server.port))
      writeStream(server, sameStream, '0')
      writeStream(server, otherStream, server === source ? '0' : '$')
    }
    source.run('SET', here, '1')
    target.run('SET', there, '1')
    const ends = await cluster.ends()
    const found = await compareBusyKeys(ends.source, ends.target, [
      otherStream,
      same,
      different,
      here,
      there,
      nowhere,
      sameStream,
    ])
    expect({ same: found.same, different: [...found.different].sort() }).toEqual({
      same: [same, sameStream],
      different: [different, otherStream].sort(),
    })
    // Of all but streams a digest is enough.
    expect(source.heard.some((command) => command.startsWith('SMEMBERS'))).toBe(silent !== undefined)
  })

  it('are the same for data of every type', async () => {
    for (const server of [source, target]) writeEveryKind(server, TAGS[0], 5)
    const keys = [...contentOf(source).keys()]
    const ends = await cluster.ends()
    expect(await compareBusyKeys(ends.source, ends.target, keys)).toEqual({ same: keys, different: [] })
  })
})

it('nobody is asked about no keys', async () => {
  const ends = await cluster.ends()
  expect(await compareBusyKeys(ends.source, ends.target, [])).toEqual({ same: [], different: [] })
  expect([...source.heard, ...target.heard]).toEqual([])
})
