import { expect, it } from 'vitest'
import type { NatProposal } from '../../../src-main/profiles/connection-data.ts'
import { proposeNatMap } from '../../../src-main/profiles/nat-probe.ts'
import { NetworkPath } from '../../../src-main/client/transport/network-path.ts'
import { clusterNodesText, memberId } from '../client/cluster-nodes-sample.ts'
import { MemoryNodes } from '../client/memory-nodes.ts'

const seed = { host: '127.0.0.1', port: 101 }

/** Three primaries behind ports 101, 102 and 103 of this machine. @returns what is proposed, and which hosts were asked */
async function proposed(
  addressOf: (member: number) => string,
): Promise<{ proposals: readonly NatProposal[]; hosts: ReadonlySet<string> }> {
  const nodes = new MemoryNodes((words, port) => {
    const command = words.join(' ')
    return command === 'CLUSTER NODES'
      ? clusterNodesText(5, 0, addressOf).split('\n').slice(0, 3).reverse().join('\n')
      : command === 'CLUSTER SLOTS'
        ? []
        : memberId(port - 101)
  })
  for (let port = 1; port < 7010; port++) if (port < 101 || port > 103) nodes.down.add(port)
  const hosts = new Set<string>()
  const tunnel = {
    forward: (...[address]: Parameters<MemoryNodes['forward']>) => {
      hosts.add(address.host)
      return nodes.forward(address)
    },
    close: () => undefined,
  }
  return {
    proposals: await proposeNatMap({
      seeds: [seed],
      credentials: undefined,
      path: new NetworkPath({ seeds: [seed], tunnel }),
    }),
    hosts,
  }
}

it('nodes that only the cluster names elsewhere are looked for on this machine, and nobody else is asked', async () => {
  const { proposals, hosts } = await proposed((member) => `224.0.0.${8 + member}:6379@16379`)
  expect(hosts).toEqual(new Set(['127.0.0.1']))
  expect(proposals.map(({ verdict, actual }) => [verdict, actual])).toEqual(
    [101, 102, 103].map((port) => ['found', { host: '127.0.0.1', port }]),
  )
  expect(proposals[1]!.detail).toMatch(
    /^224\.0\.0\.9:6379 is another machine than the one you connected to, so it was not asked/,
  )
})

it('nodes of one machine are told in the order of their ports', async () => {
  const { proposals } = await proposed((member) => `127.0.0.1:${7000 + member}@${17_000 + member}`)
  expect(proposals.map(({ announced, actual }) => [announced.port, actual?.port])).toEqual([
    [7000, 101],
    [7001, 102],
    [7002, 103],
  ])
})
