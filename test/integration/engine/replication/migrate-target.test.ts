import { describe, expect, it } from 'vitest'
import { ClientPause } from '../../../../src-main/engine/client/client-pause.ts'
import type { NodeServices } from '../../../../src-main/engine/node-services.ts'
import { migrateKeys, type MigrateRequest } from '../../../../src-main/engine/replication/migrate/migration.ts'
import { MigrationTargets } from '../../../../src-main/engine/replication/migrate/migration-targets.ts'
import { dumpPayloadBytes } from '../../../../src-main/engine/replication/rdb/dump-payload.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { Talker } from './in-memory/talker.ts'

interface Scene {
  readonly network: MemoryNetwork
  readonly node: MemoryNode
  readonly targets: MigrationTargets
  readonly clientPause: ClientPause
  readonly replication: { role: string }
  /** Commands that replicas are sent. */
  readonly propagated: string[]
  /** The target's end of each connection. */
  readonly links: readonly Talker[]
  migrate(keys: readonly string[], options?: Partial<MigrateRequest>): Promise<string | undefined>
}

function begin(settings: Readonly<Record<string, string>> = {}): Scene {
  const network = new MemoryNetwork()
  const node = network.node(7000, settings)
  const targets = new MigrationTargets(network.time, (_, port) => network.dial(7000, port).asSocket)
  const propagated: string[] = []
  const clientPause = new ClientPause(network.time)
  const replication = { role: 'primary' }
  const services = {
    clientPause,
    replication,
    migrationTargets: targets,
    clock: network.time,
    config: node.config,
    propagate: (dbIndex: number, args: readonly string[]) => void propagated.push(`${dbIndex}: ${args.join(' ')}`),
  } as unknown as NodeServices
  const migrate = (keys: readonly string[], options: Partial<MigrateRequest> = {}): Promise<string | undefined> =>
    migrateKeys({
      node: services,
      db: node.databases[0]!,
      dbIndex: 0,
      keys,
      host: 'there',
      port: 7100,
      targetDb: 0,
      timeoutMs: 1000,
      copy: false,
      replace: false,
      credentials: undefined,
      ...options,
    })
  return { network, node, targets, clientPause, replication, propagated, links: Talker.at(network, 7100), migrate }
}

/** Lets promises and the network go on until all wait for something. */
async function settled({ network }: Scene): Promise<void> {
  for (let round = 0; round < 20; round++) {
    await Promise.resolve()
    network.time.settle()
  }
}

const payload = (value: string): string => dumpPayloadBytes(value)
const SELECT = requestBytes(['SELECT', '0'])

describe('MIGRATE', () => {
  it('sends keys with what is left of their time, and deletes each once it has arrived', async () => {
    const scene = begin()
    const { node, links, propagated } = scene
    node.run('SET', 'Orà', '忠')
    node.run('SET', 'mortal', 'x', 'PX', '5000')
    const moved = scene.migrate(['Orà', 'gone', 'mortal'])
    await settled(scene)
    expect(links[0]!.take()).toBe(
      SELECT +
        requestBytes(['RESTORE', 'Orà', '0', payload('忠')]) +
        requestBytes(['RESTORE', 'mortal', '5000', payload('x')]),
    )
    links[0]!.write('+OK\r\n+OK\r\n')
    await settled(scene)
    expect([node.run('GET', 'Orà'), node.run('GET', 'mortal')]).toEqual(['$-1\r\n', '$1\r\nx\r\n'])
    links[0]!.write('+OK\r\n')
    expect(await moved).toBeUndefined()
    expect([node.databases[0]!.size, propagated]).toEqual([0, ['0: DEL Orà', '0: DEL mortal']])
  })

  it('logs in first, replaces, copies, and speaks to a cluster as it must', async () => {
    const scene = begin({ 'cluster-enabled': 'yes' })
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'], { credentials: ['user', 'secret'], targetDb: 3, copy: true, replace: true })
    await settled(scene)
    expect(scene.links[0]!.take()).toBe(
      [
        ['AUTH', 'user', 'secret'],
        ['SELECT', '3'],
        ['RESTORE-ASKING', 'a', '0', payload('1'), 'REPLACE'],
      ]
        .map((words) => requestBytes(words))
        .join(''),
    )
    scene.links[0]!.write('+OK\r\n'.repeat(3))
    expect([await moved, scene.node.run('GET', 'a'), scene.propagated]).toEqual([undefined, '$1\r\n1\r\n', []])
  })

  it.each([
    ['+OK\r\n-BUSYKEY Target key name already exists.\r\n+OK\r\n', 'BUSYKEY Target key name already exists.', ['a']],
    ['-NOPERM no\r\n+OK\r\n+OK\r\n', 'NOPERM no', ['a', 'b']],
  ])('keeps what the target refuses: %j', async (answer, reason, kept) => {
    const scene = begin()
    for (const key of ['a', 'b']) scene.node.run('SET', key, key)
    const moved = scene.migrate(['a', 'b'])
    await settled(scene)
    scene.links[0]!.write(answer)
    expect(await moved).toBe(`ERR Target instance replied with error: ${reason}`)
    expect([...scene.node.databases[0]!.slots.entries()].map(({ key }) => key).sort()).toEqual(kept)
    // What is selected there is not known any more.
    const again = scene.migrate(['a'])
    await settled(scene)
    expect(scene.links[0]!.take().endsWith(SELECT + requestBytes(['RESTORE', 'a', '0', payload('a')]))).toBe(true)
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    expect(await again).toBeUndefined()
  })

  it('sends a key that is named twice only once', async () => {
    const scene = begin()
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a', 'a'], { replace: true })
    await settled(scene)
    expect(scene.links[0]!.take()).toBe(SELECT + requestBytes(['RESTORE', 'a', '0', payload('1'), 'REPLACE']))
    scene.node.run('INCR', 'other')
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    await settled(scene)
    expect([await moved, scene.propagated]).toEqual([undefined, ['0: DEL a']])
    expect(scene.links[0]!.take()).toBe('')
  })

  it('says NOKEY, not OK, if its keys have gone while it connected', async () => {
    const scene = begin()
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'])
    scene.node.run('DEL', 'a')
    await settled(scene)
    expect([await moved, scene.links[0]!.take()]).toEqual(['NOKEY', ''])
  })

  it('keeps a key that has changed in spite of the pause, and says so', async () => {
    const scene = begin()
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'])
    await settled(scene)
    expect(scene.clientPause.isActive).toBe(true)
    scene.node.run('APPEND', 'a', '2')
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    expect([await moved, scene.node.run('GET', 'a'), scene.clientPause.isActive]).toEqual([
      'IOERR key changed while migrating to target instance',
      '$2\r\n12\r\n',
      false,
    ])
  })

  it('leaves a key at the target that has gone here, as with a slot that was given away', async () => {
    const scene = begin({ 'cluster-enabled': 'yes' })
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'])
    await settled(scene)
    scene.node.run('DEL', 'a')
    scene.links[0]!.take()
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    expect([await moved, scene.links[0]!.take()]).toEqual([undefined, ''])
  })

  it.each([
    ['primary', undefined, ['0: DEL a']],
    ['replica', 'IOERR instance state changed (master -> replica?) while migrating to target instance', []],
  ])('deletes nothing in the pause of a failover, after which the node is a %s', async (role, outcome, propagated) => {
    const scene = begin()
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'])
    await settled(scene)
    scene.clientPause.start('write', Infinity, 'failover')
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    await settled(scene)
    expect(scene.propagated).toEqual([])
    scene.clientPause.end('failover')
    scene.replication.role = role
    expect([await moved, scene.propagated, scene.node.databases[0]!.size]).toEqual([
      outcome,
      propagated,
      1 - propagated.length,
    ])
  })

  it('waits for a slow target longer than a connection is kept idle', async () => {
    const scene = begin()
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'], { timeoutMs: 60_000 })
    await settled(scene)
    scene.network.time.pass(30_000)
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    expect([await moved, scene.links.length]).toEqual([undefined, 1])
  })
})

describe('a target that fails MIGRATE', () => {
  it('by silence costs no key', async () => {
    const scene = begin()
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'], { timeoutMs: 300 })
    await settled(scene)
    scene.network.time.pass(299)
    expect(scene.links[0]!.isClosed).toBe(false)
    scene.network.time.pass(1)
    expect([await moved, scene.node.run('GET', 'a'), scene.targets.openCount]).toEqual([
      'IOERR error or timeout reading to target instance',
      '$1\r\n1\r\n',
      0,
    ])
  })

  it('by refusing the connection is named as Redis does', async () => {
    const scene = begin()
    scene.node.run('SET', 'a', '1')
    const moved = scene.migrate(['a'], { port: 7101 })
    await settled(scene)
    expect(await moved).toBe('IOERR error or timeout writing to target instance')
  })

  it('by closing a kept connection is tried once more', async () => {
    const scene = begin()
    for (const key of ['a', 'b']) scene.node.run('SET', key, key)
    const first = scene.migrate(['a'])
    await settled(scene)
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    await first
    const second = scene.migrate(['b'])
    await settled(scene)
    scene.links[0]!.socket.destroy()
    await settled(scene)
    expect(scene.links).toHaveLength(2)
    scene.links[1]!.write('+OK\r\n+OK\r\n')
    expect([await second, scene.node.databases[0]!.size]).toEqual([undefined, 0])
  })

  it('after the first key arrived is not tried again', async () => {
    const scene = begin()
    for (const key of ['a', 'b']) scene.node.run('SET', key, key)
    const moved = scene.migrate(['a', 'b'])
    await settled(scene)
    scene.links[0]!.write('+OK\r\n+OK\r\n')
    await settled(scene)
    scene.links[0]!.socket.destroy()
    await settled(scene)
    expect([await moved, scene.links.length, scene.node.run('GET', 'b')]).toEqual([
      'IOERR error or timeout reading to target instance',
      1,
      '$1\r\nb\r\n',
    ])
  })
})

describe('connections to targets', () => {
  it('are kept for ten seconds after their last use', async () => {
    const { network, targets } = begin()
    const open = (port: number): Promise<unknown> => {
      const connection = targets.connection('there', port, 1000)
      network.time.settle()
      return connection
    }
    const first = await open(7100)
    network.time.pass(9000)
    expect(await open(7100)).toBe(first)
    network.time.pass(1000)
    expect(targets.openCount).toBe(1)
    network.time.pass(1000)
    expect([targets.openCount, network.dialled[0]!.isDestroyed]).toEqual([0, true])
    expect(await open(7100)).not.toBe(first)
    targets.close()
    expect([targets.openCount, network.dialled.every(({ isDestroyed }) => isDestroyed)]).toEqual([0, true])
  })

  it('are 64 at most: the one that was used longest ago makes room', async () => {
    const { network, targets } = begin()
    for (let port = 7200; port < 7265; port++) {
      Talker.at(network, port)
      const connection = targets.connection('there', port, 1000)
      network.time.pass(10)
      await connection
    }
    expect([targets.openCount, network.dialled[0]!.isDestroyed, network.dialled[1]!.isDestroyed]).toEqual([
      64,
      true,
      false,
    ])
  })
})
