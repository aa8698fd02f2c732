import { rmSync, mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, it, onTestFinished } from 'vitest'
import { makeCertificates } from '../../tools/support/certificates.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import type { Finished } from '../../tools/support/program.ts'
import { startNode, stopNodes, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { runTrib } from './built-trib.ts'
import { itOn } from './on-kinds.ts'
import { tagsOf } from './safe-moves/key-ledger.ts'

const WHAT = 'how nodes reach each other while keys move'
const CLUSTERED = ['--cluster-enabled', 'yes', '--cluster-node-timeout', '5000', '--save', '']

let nodes: TestNode[] = []
const folder = mkdtempSync(join(tmpdir(), 'slotscope-access-'))
afterEach(async () => {
  await stopNodes(nodes)
  nodes = []
})

function trib(...args: string[]): Promise<Finished> {
  return runTrib(args, folder)
}

async function cluster(
  kind: ServerKind,
  extraOf: (index: number) => readonly string[],
  options: readonly string[] = [],
  count = 3,
): Promise<string[]> {
  const ports = await freePorts(count)
  nodes = await Promise.all(ports.map((port, i) => startNode(kind, port, [...CLUSTERED, ...extraOf(i)])))
  const created = await trib('create', '--yes', ...options, ...ports.map((port) => `127.0.0.1:${port}`))
  expect(created.code, created.stdout + created.stderr).toBe(0)
  return ports.map((port) => `127.0.0.1:${port}`)
}

/** One key in each of the lowest slots. */
async function fill(node: TestNode, slots: number): Promise<void> {
  for (const tag of tagsOf(slots)) await node.call('set', `{${tag}}`, tag)
}

describe('nodes that speak TLS among themselves, and plainly to clients', () => {
  itOn(['redis-server', 'valkey-8'], 'move keys by each other’s TLS port (%s)', async (kind) => {
    const { caFile, certFile, keyFile, remove } = makeCertificates()
    onTestFinished(remove)
    const tlsPorts = await freePorts(3)
    const seeds = await cluster(kind, (i) => [
      '--tls-port',
      String(tlsPorts[i]),
      '--tls-cluster',
      'yes',
      '--tls-ca-cert-file',
      caFile,
      '--tls-cert-file',
      certFile,
      '--tls-key-file',
      keyFile,
    ])
    await untilClusterOk(nodes)
    await fill(nodes[0]!, 8)
    const moved = await trib(
      'reshard',
      seeds[0]!,
      '--from',
      seeds[0]!,
      '--to',
      seeds[1]!,
      '--slots',
      '8',
      '--yes',
      '--pipeline',
      '10',
    )
    expect(moved.code, moved.stdout + moved.stderr).toBe(0)
    expect(await nodes[1]!.text('dbsize')).toBe('8')
  })
})

describe('a cluster with a password that its nodes do not have of each other', () => {
  it.skipIf(isKindMissing('valkey-9', WHAT))('moves single keys in place of whole slots, and says why', async () => {
    const seeds = await cluster('valkey-9', () => [])
    await untilClusterOk(nodes)
    await fill(nodes[0]!, 8)
    // These connections stay; whoever comes later is asked.
    for (const node of nodes) await node.call('config', 'set', 'requirepass', 'secret')
    const moved = await trib(
      'reshard',
      seeds[0]!,
      '--pass',
      'secret',
      '--from',
      seeds[0]!,
      '--to',
      seeds[1]!,
      '--slots',
      '8',
      '--yes',
    )
    expect(moved.code, moved.stdout + moved.stderr).toBe(0)
    expect(moved.stdout).toMatch(/key by key, because they cannot be moved as a whole: .*NOAUTH/)
    expect(await nodes[1]!.text('dbsize')).toBe('8')
  })
})

describe('a replica that hangs', () => {
  itOn(variants(['valkey-8', 'valkey-9'], 'valkey-8'), 'is named, and no slot stays open (%s)', async (kind) => {
    const seeds = await cluster(kind, () => [], ['--replicas', '1'], 6)
    await untilClusterOk(nodes)
    const id = await nodes[0]!.text('cluster', 'myid')
    const replica = await replicaOf(id)
    await fill(nodes[0]!, 4)
    await until('the primary counts on its replica', async () =>
      (await nodes[0]!.text('info', 'replication')).includes('state=online'),
    )
    replica.process.child.kill('SIGSTOP')
    try {
      const refused = await trib(
        'reshard',
        seeds[0]!,
        '--from',
        id,
        '--to',
        seeds[1]!,
        '--slots',
        '4',
        '--yes',
        '--migration',
        'keys',
      )
      expect(refused.code).toBe(1)
      expect(refused.stdout + refused.stderr).toContain(
        `Replica 127.0.0.1:${replica.port} of node ${seeds[0]!} has not answered`,
      )
    } finally {
      replica.process.child.kill('SIGCONT')
    }
    const operation = /^reshard-\S+/m.exec((await trib('resume')).stdout)![0]
    const resumed = await trib('resume', operation)
    expect(resumed.code, resumed.stdout + resumed.stderr).toBe(0)
    expect(await nodes[0]!.text('dbsize')).toBe('0')
  })
})

async function replicaOf(primaryId: string): Promise<TestNode> {
  for (const node of nodes) if ((await node.text('cluster', 'nodes')).includes(`myself,slave ${primaryId}`)) return node
  throw new Error('it has no replica')
}

afterEach(() => rmSync(join(folder, 'slotscope'), { recursive: true, force: true }))
