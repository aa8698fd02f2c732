import { readFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { askAt } from '../../tools/support/ask-securely.ts'
import { makeCertificates } from '../../tools/support/certificates.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { type ServerKind, startNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

const WHAT = 'TLS with real servers'
/** Of the key `a`. */
const SLOT = 15495

/** A primary of ours with slot 0, a real one with all others, and two more nodes. Each has a plain port and one for TLS. */
async function startMixed(kind: ServerKind, tlsCluster: string) {
  const { caFile, certFile, keyFile, remove } = makeCertificates()
  onTestFinished(remove)
  const tls = { ca: readFileSync(caFile), cert: readFileSync(certFile), key: readFileSync(keyFile) }
  const member = async (own: ServerKind) => {
    const [port = 0, tlsPort = 0] = await freePorts(2)
    const settings = {
      'cluster-enabled': 'yes',
      'cluster-node-timeout': 2000,
      save: '',
      'repl-diskless-sync-delay': 0,
      'tls-port': tlsPort,
      'tls-cluster': tlsCluster,
      'tls-replication': 'yes',
      'tls-ca-cert-file': caFile,
      'tls-cert-file': certFile,
      'tls-key-file': keyFile,
    }
    const args = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, String(value)])
    const node = await startNode(own, port, args)
    onTestFinished(() => node.stop('SIGKILL'))
    return {
      ...node,
      args,
      id: await node.text('cluster', 'myid'),
      secure: { port: tlsPort, tls },
      peerPort: tlsCluster === 'yes' ? tlsPort : port,
    }
  }
  const all = await Promise.all([member('slotscope'), member(kind), member('slotscope'), member(kind)])
  await all[0].call('cluster', 'addslots', 0)
  await all[1].call('cluster', 'addslotsrange', 1, 16383)
  for (const [at, node] of all.entries()) await node.call('cluster', 'set-config-epoch', at + 1)
  for (const [at, node] of all.entries())
    for (const other of all.slice(0, at)) await node.call('cluster', 'meet', '127.0.0.1', other.peerPort)
  await untilClusterOk(all)
  for (const node of all)
    await until('it knows both ports of the primaries', async () => {
      const told = (await askAt(node, 'CLUSTER', 'NODES')) + (await askAt(node.secure, 'CLUSTER', 'NODES'))
      return all
        .slice(0, 2)
        .every(({ port, secure }) => told.includes(`:${port}@`) && told.includes(`:${secure.port}@`))
    })
  return all
}

describe.skipIf(isMissing('openssl', WHAT))('one cluster of our nodes and real ones', () => {
  for (const [kind, tlsCluster] of [
    ['redis-server', 'yes'],
    ['valkey-9', 'yes'],
    ['redis-8', 'no'],
  ] as const) {
    it.skipIf(isKindMissing(kind, WHAT))(
      `${kind}, tls-cluster ${tlsCluster}: redirects, replication and MIGRATE use the right ports`,
      async () => {
        const [ours, real, ourReplica, realReplica] = await startMixed(kind, tlsCluster)
        expect(await askAt(ours, 'GET', 'a')).toBe(`MOVED ${SLOT} 127.0.0.1:${real.port}`)
        expect(await askAt(ours.secure, 'GET', 'a')).toBe(`MOVED ${SLOT} 127.0.0.1:${real.secure.port}`)
        expect(await askAt(ours, 'CLUSTER', 'SLOTS')).toBe(await askAt(real, 'CLUSTER', 'SLOTS'))
        expect(await askAt(ours.secure, 'CLUSTER', 'SLOTS')).toBe(await askAt(real.secure, 'CLUSTER', 'SLOTS'))
        for (const asked of [ours, real])
          expect(await askAt(asked, 'CLUSTER', 'SHARDS')).toContain(
            `id ${ours.id} port ${ours.port} tls-port ${ours.secure.port} ip`,
          )

        for (const [replica, primary] of [
          [ourReplica, real],
          [realReplica, ours],
        ] as const)
          await replica.call('cluster', 'replicate', primary.id)
        await real.call('set', 'a', 'value')
        await until('our replica has the key', async () => (await ourReplica.call('dbsize')) === 1)
        await ours.call('cluster', 'setslot', SLOT, 'importing', real.id)
        expect(await real.call('migrate', '127.0.0.1', ours.peerPort, 'a', 0, 10_000)).toBe('OK')
        await until('the real replica has the key', async () => (await realReplica.call('dbsize')) === 1)
        expect(await ours.call('migrate', '127.0.0.1', real.peerPort, 'a', 0, 10_000)).toBe('OK')
        expect(await real.call('get', 'a')).toBe('value')

        // With nobody left to ask, our node knows the TLS ports from the nodes.conf of a real one.
        await realReplica.call('cluster', 'saveconfig')
        await Promise.all([ours, real, ourReplica, realReplica].map((node) => node.crash()))
        const successor = await startNode('slotscope', realReplica.port, realReplica.args, realReplica.folder)
        onTestFinished(() => successor.stop('SIGKILL'))
        expect(await askAt(realReplica.secure, 'CLUSTER', 'NODES')).toContain(
          `${real.id} 127.0.0.1:${real.secure.port}@`,
        )
      },
    )
  }
})
