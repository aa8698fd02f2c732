import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, onTestFinished } from 'vitest'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { TribCluster } from '../trib/trib-cluster.ts'
import { clientAt, proxyFor } from './proxy-lab.ts'

const HUGE_BYTES = 20 * 1024 ** 2

describe.skipIf(isKindMissing('redis-7.4', 'a client of the proxy that reads late'))('a client that reads late', () => {
  it('gets a new link to a node that has closed the old one meanwhile', async () => {
    const cluster = await TribCluster.start('redis-7.4', { primaries: 3, extra: ['--cluster-node-timeout', '60000'] })
    onTestFinished(() => cluster.stop())
    const [ownerOfB, , ownerOfA] = cluster.nodes
    await ownerOfA!.call('setrange', '{a}huge', HUGE_BYTES - 1, 'x')
    const client = clientAt((await proxyFor('single', [cluster.address(0)])).port)
    expect(await client.ask('INCR {b}count')).toBe(':1')

    client.socket.pause()
    client.write('GET {a}huge')
    // Nothing outside the proxy shows when it has stopped reading its links, or has seen the close.
    await sleep(1500)
    await ownerOfB!.call('client', 'kill', 'type', 'normal')
    await sleep(1500)
    client.write('INCR {b}count', 'INCR {b}count')
    await sleep(500)
    client.socket.resume()

    expect((await client.read(3)).slice(1)).toEqual([':2', ':3'])
    expect(await ownerOfB!.text('get', '{b}count')).toBe('3')
  })
})
