import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'
import { infoFields } from '../client/replies/info.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import { connectTo } from '../sandbox/connect.ts'
import { placeIn } from '../sandbox/places.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'

/** Nodes that take longer are replaced. A test may have left them paused, or in an endless script. */
const ANSWER_TIMEOUT_MS = 5000
const LOOK_EVERY_MS = 2

/** `run_id` is new at each start of a server, so it tells that this is still the very node that the sandbox started. */
const INFO_FIELDS = ['run_id', 'role', 'master_host', 'master_port', 'master_link_status', 'connected_slaves']
const WATCH_FIELDS = [
  'name',
  'ip',
  'port',
  'flags',
  'quorum',
  'num-slaves',
  'num-other-sentinels',
  'config-epoch',
  'down-after-milliseconds',
  'failover-timeout',
  'parallel-syncs',
]

interface NodeLook {
  readonly connection: NodeConnection
  /** `master`, `slave`, or undefined for a sentinel. */
  readonly role: string | undefined
  readonly setup: unknown
}

/** All that tests can change about the nodes except their data: who runs, in which role and with which slots, settings and users. */
export function setupOf(sandbox: Sandbox): Promise<string> {
  return withNodes(sandbox, async (looks) => setupIn(sandbox, looks))
}

/**
 * Removes all keys, scripts and functions, if the nodes are still set up as they were. It flushes over the connections on which it has seen
 * that, so it can't reach any other server.
 * @returns false if they have changed, or could not be flushed
 */
export async function flushIfUnchanged(sandbox: Sandbox, setup: string): Promise<boolean> {
  const { status, nodes } = sandbox.snapshot
  if (status !== 'ready' || nodes.some((node) => node.status !== 'running')) return false
  try {
    return await withNodes(
      sandbox,
      async (looks) =>
        setupIn(sandbox, looks) === setup && (await flush(looks.filter(({ role }) => role !== undefined))),
    )
  } catch (failure) {
    if (failure instanceof ConnectFailure) return false
    throw failure
  }
}

function setupIn(sandbox: Sandbox, looks: readonly NodeLook[]): string {
  return JSON.stringify([sandbox.snapshot.faults, looks.map(({ setup }) => setup)])
}

async function withNodes<T>(sandbox: Sandbox, use: (looks: readonly NodeLook[]) => Promise<T>): Promise<T> {
  const opened = await Promise.allSettled(
    sandbox.snapshot.nodes.map(async ({ port }) =>
      connectTo(placeIn(join(sandbox.folder!, `node-${port}`), port), ANSWER_TIMEOUT_MS),
    ),
  )
  try {
    return await use(
      await Promise.all(
        opened.map((one) => (one.status === 'fulfilled' ? lookAt(one.value) : Promise.reject(one.reason))),
      ),
    )
  } finally {
    for (const one of opened) if (one.status === 'fulfilled') one.value.close()
  }
}

/** A command that a node doesn't have in its mode gives an error, and so nothing to compare. */
async function lookAt(connection: NodeConnection): Promise<NodeLook> {
  const [info, config, users, members, watched] = await connection.pipeline([
    ['INFO'],
    ['CONFIG', 'GET', '*'],
    ['ACL', 'LIST'],
    ['CLUSTER', 'NODES'],
    ['SENTINEL', 'MASTERS'],
  ])
  const fields = infoFields(info)
  const setup = [
    INFO_FIELDS.map((name) => fields.get(name)),
    [...pairsOf(config)].sort(),
    replyItems(users)?.map(replyBytes),
    // Without the times, the epoch and the state of the link, which change by themselves.
    replyBytes(members)
      ?.split('\n')
      .map((line) => line.split(' ').toSpliced(4, 4).join(' '))
      .sort(),
    replyItems(watched)
      ?.map(pairsOf)
      .map((primary) => WATCH_FIELDS.map((name) => primary.get(name))),
  ]
  return { connection, role: fields.get('role'), setup }
}

function pairsOf(reply: RespValue | undefined): Map<string, string> {
  const words = (replyItems(reply) ?? []).map((word) => replyBytes(word) ?? '')
  return new Map(words.flatMap((word, index) => (index % 2 === 0 ? [[word, words[index + 1] ?? ''] as const] : [])))
}

async function flush(servers: readonly NodeLook[]): Promise<boolean> {
  const replies = await Promise.all(
    servers.map(({ connection, role }) =>
      connection.pipeline(
        role === 'master' ? [['FLUSHALL'], ['SCRIPT', 'FLUSH'], ['FUNCTION', 'FLUSH']] : [['SCRIPT', 'FLUSH']],
      ),
    ),
  )
  // Servers before Redis 7.0 have no functions.
  if (replies.flat().some((reply) => reply.type === 'error' && !reply.message.includes('unknown command'))) return false
  const streams = await Promise.all(
    servers.filter(({ role }) => role === 'master').map(({ connection }) => streamOf(connection)),
  )
  const offsets = new Map(streams.map(({ id, offset }) => [id, offset]))
  return (
    await Promise.all(
      servers.filter(({ role }) => role !== 'master').map(({ connection }) => catchesUp(connection, offsets)),
    )
  ).every(Boolean)
}

/** Tests may read from replicas. WAIT would not see those further down a chain. */
async function catchesUp(replica: NodeConnection, offsets: ReadonlyMap<string | undefined, number>): Promise<boolean> {
  for (
    const deadline = performance.now() + ANSWER_TIMEOUT_MS;
    performance.now() < deadline;
    await sleep(LOOK_EVERY_MS)
  ) {
    const { id, offset } = await streamOf(replica)
    if (offset >= (offsets.get(id) ?? Infinity)) return true
  }
  return false
}

async function streamOf(connection: NodeConnection): Promise<{ id: string | undefined; offset: number }> {
  const fields = infoFields(await connection.send(['INFO', 'replication']))
  return { id: fields.get('master_replid'), offset: Number(fields.get('master_repl_offset')) }
}
