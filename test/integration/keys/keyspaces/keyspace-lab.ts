import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { type Running, start } from '../../../tools/support/program.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { type RealKind, serverProgram } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'

export const PASSWORDS = { servers: 'data-secret', sentinels: 'watch-secret' }

/** Real servers with keys in several databases, and a sentinel with several groups. */
export class KeyspaceServers {
  readonly folder = mkdtempSync(join(tmpdir(), 'slotscope-keyspaces-'))
  readonly #kind: RealKind
  readonly #nodes: TestNode[] = []
  readonly #sentinels: Running[] = []

  constructor(kind: RealKind) {
    this.#kind = kind
  }

  async server(...settings: string[]): Promise<TestNode> {
    const [port] = await freePorts(1)
    const node = await startNode(this.#kind, port!, ['--save', '', '--repl-diskless-sync-delay', '0', ...settings])
    this.#nodes.push(node)
    return node
  }

  async replicaOf(primary: TestNode, ...settings: string[]): Promise<TestNode> {
    const replica = await this.server('--replicaof', '127.0.0.1', String(primary.port), ...settings)
    await until('the replica has all keys', async () =>
      (await replica.text('info', 'replication')).includes('master_link_status:up'),
    )
    return replica
  }

  /** A server with the servers' password. The node's own client was there before, and stays logged in. */
  async locked(primary?: TestNode): Promise<TestNode> {
    const settings = ['--masterauth', PASSWORDS.servers]
    const node = await (primary === undefined ? this.server(...settings) : this.replicaOf(primary, ...settings))
    await node.call('config', 'set', 'requirepass', PASSWORDS.servers)
    return node
  }

  /** A sentinel with a password of its own, for locked primaries. @returns its port */
  async sentinel(groups: Readonly<Record<string, TestNode>>): Promise<number> {
    const [port] = await freePorts(1)
    const file = join(this.folder, `sentinel-${port}.conf`)
    const watched = Object.entries(groups).flatMap(([name, node]) => [
      `sentinel monitor ${name} 127.0.0.1 ${node.port} 1`,
      `sentinel auth-pass ${name} ${PASSWORDS.servers}`,
    ])
    writeFileSync(
      file,
      [
        `port ${port}`,
        'bind 127.0.0.1',
        `dir ${this.folder}`,
        `requirepass ${PASSWORDS.sentinels}`,
        ...watched,
        '',
      ].join('\n'),
    )
    this.#sentinels.push(start(serverProgram(this.#kind), [file, '--sentinel']))
    await until('the sentinel answers', () => askSentinel(port!, 'masters').catch(() => false))
    return port!
  }

  async close(): Promise<void> {
    await Promise.all([...this.#sentinels.map((each) => each.stop()), ...this.#nodes.map((node) => node.stop())])
    rmSync(this.folder, { recursive: true, force: true })
  }
}

export function askSentinel(port: number, ...args: string[]): Promise<unknown> {
  return askOnce(port, PASSWORDS.sentinels, 'sentinel', ...args)
}

/** From now on, the servers' password opens the sentinel, too. */
export async function shareServersPassword(sentinelPort: number): Promise<void> {
  await askOnce(sentinelPort, PASSWORDS.sentinels, 'acl', 'setuser', 'default', `>${PASSWORDS.servers}`)
}

/** On a connection of its own, since a failover ends all others. */
export function askOnce(port: number, password: string, name: string, ...args: string[]): Promise<unknown> {
  const client = new Redis({
    port,
    host: '127.0.0.1',
    username: 'default',
    password,
    retryStrategy: () => null,
    enableReadyCheck: false,
  }).on('error', () => undefined)
  return client.call(name, ...args).finally(() => client.disconnect())
}

/** Returns when the sentinel names the replica, and that takes writes. */
export async function failOver(sentinelPort: number, group: string, replica: TestNode): Promise<void> {
  await until(
    'the sentinel begins the failover',
    () => askSentinel(sentinelPort, 'failover', group).catch(() => false),
    30_000,
  )
  await until(
    'the sentinel names the replica',
    async () => String(await askSentinel(sentinelPort, 'get-master-addr-by-name', group)).endsWith(`,${replica.port}`),
    30_000,
  )
}

export async function fillDatabase(node: TestNode, db: number, prefix: string, count: number): Promise<void> {
  await Promise.all([
    node.call('select', db),
    node.call('mset', ...Array.from({ length: count }, (_, at) => [`${prefix}${at}`, `in ${db}`]).flat()),
  ])
}

/** The keys of each database that has some, as the server itself counts them. */
export async function keyCounts(node: TestNode): Promise<Record<string, number>> {
  return Object.fromEntries(
    [...String(await askOnce(node.port, PASSWORDS.servers, 'info', 'keyspace')).matchAll(/^db(\d+):keys=(\d+)/gm)].map(
      ([, db, count]) => [db, Number(count)],
    ),
  )
}
