import dns from 'node:dns/promises'
import { syncBuiltinESMExports } from 'node:module'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { PaperCluster } from './steps/paper/paper-cluster.ts'
import type { PaperNode } from './steps/paper/paper-node.ts'
import type { Reply } from './steps/paper/paper-stream.ts'

let server: PaperNode
let node: TribNode
beforeEach(async () => {
  const cluster = new PaperCluster(2)
  server = cluster.nodes[0]!
  node = await TribNode.connect({ host: '127.0.0.1', port: server.port }, cluster.context().access)
  return () => node.close()
})

describe('a node that does not tell how it sees the cluster', () => {
  it.each<[string, Reply, object]>([
    ['has a reason', new Error('ERR not now'), { reason: 'refused', detail: 'ERR not now' }],
    [
      'may lack the right',
      new Error("NOPERM this user has no permissions to run the 'cluster|nodes' command"),
      { reason: 'no-permission' },
    ],
    ['is no node of one', [], { reason: 'not-a-cluster' }],
  ])('%s', async (_, reply, failure) => {
    server.next(/^CLUSTER NODES$/, reply)
    await expect(node.view()).rejects.toMatchObject(failure)
  })
})

describe('several commands', () => {
  const commands = [
    ['CLUSTER', 'SETSLOT', '1', 'STABLE'],
    ['CLUSTER', 'SETSLOT', '9', 'MIGRATING', 'x'],
  ]

  it('are all carried out, and the first that is refused is named', async () => {
    await expect(node.run(...commands)).rejects.toMatchObject({
      code: 'COMMAND_FAILED',
      lines: [`[ERR] Node ${server.name} replied to CLUSTER SETSLOT 9: ERR I don't know about node x`],
    })
    expect(server.heard).toEqual(['SETSLOT 1 STABLE', 'SETSLOT 9 MIGRATING x'])
  })

  it('may be refused where the caller looks at the replies', async () => {
    expect(await node.sendAll(commands)).toMatchObject([{ type: 'bulk', bytes: 'OK' }, { type: 'error' }])
  })
})

describe('the IP address of a node', () => {
  /** Answers for the system, which would ask a name server. */
  function resolvingTo(...addresses: readonly string[]) {
    const found = addresses.map((address) => ({ address, family: address.includes(':') ? 6 : 4 }))
    const lookup = vi.spyOn(dns, 'lookup').mockImplementation((async () => {
      if (found.length === 0) throw new Error('ENOTFOUND')
      return found
    }) as unknown as typeof dns.lookup)
    syncBuiltinESMExports()
    onTestFinished(() => {
      lookup.mockRestore()
      syncBuiltinESMExports()
    })
    return lookup
  }
  async function ipOf(host: string): Promise<string> {
    const cluster = new PaperCluster([host])
    const named = await TribNode.connect({ host, port: 7001 }, cluster.context().access)
    return named.ip().finally(() => named.close())
  }

  it('is its host, where that is one', async () => {
    const lookup = resolvingTo('127.0.0.2')
    expect([await ipOf('127.0.0.1'), await ipOf('::1')]).toEqual(['127.0.0.1', '::1'])
    expect(lookup).not.toHaveBeenCalled()
  })

  it.each([
    [['::1', '127.0.0.1'], '127.0.0.1'],
    [['::1', '::2'], '::1'],
  ])('is of %j, for a name, %s', async (addresses, ip) => {
    const lookup = resolvingTo(...addresses)
    expect(await ipOf('redis-1')).toBe(ip)
    expect(lookup).toHaveBeenCalledWith('redis-1', { all: true })
  })

  it('is missed where the name has none', async () => {
    resolvingTo()
    await expect(ipOf('redis-1')).rejects.toMatchObject({
      code: 'UNREACHABLE',
      lines: ['[ERR] The name of node redis-1:7001 has no address here, and CLUSTER MEET takes addresses only.'],
    })
  })
})
