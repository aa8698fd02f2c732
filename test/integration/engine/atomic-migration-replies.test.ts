import { randomBytes } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { tagOfSlot } from '../../tools/support/people-data/slot-tags.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

const KINDS = variants(['redis-8.6', 'redis-8.8'], 'redis-8.8').filter(
  (kind) => !isKindMissing(kind, 'CLUSTER MIGRATION of built-in nodes, compared with a real server'),
)
const KEY = `{${tagOfSlot(1)}}:key`
const REFUSED = [
  'import',
  'import 1',
  'import 1 2 3',
  'import x 1',
  'import 1 16384',
  'import -1 1',
  'import 2 1',
  'import 1 5 3 7',
  'import 1 1 1 1',
  'import 1 1 16000 16000',
  'import 6000 6000',
  'status',
  'status id',
  'status all x',
  'status id x',
  'status x',
  'status x y z',
  'status all',
  'cancel all',
  'cancel id x',
  'cancel id',
  'cancel x',
  'what ever',
]

type Task = Record<string, string | number>

/** Asks a cluster of one kind, and writes down its answers without what differs from run to run: ids, times, and how far a task had come. */
class Interview {
  readonly answers: string[] = []
  private readonly cluster: TribCluster
  private readonly source: TestNode
  private readonly target: TestNode

  constructor(cluster: TribCluster) {
    this.cluster = cluster
    this.source = cluster.nodes[0]!
    this.target = cluster.nodes[1]!
  }

  async all(): Promise<string[]> {
    await this.source.call('set', KEY, 'value')
    // A real source notices that the target has gone when it next sends something.
    await Promise.all(
      Array.from({ length: 300 }, (_, i) =>
        this.source.call('set', `${KEY}:${i}`, randomBytes(15_000).toString('hex')),
      ),
    )
    for (const words of REFUSED) await this.ask(this.target, `cluster migration ${words}`)
    await this.ask(this.target, `cluster setslot 9 importing ${this.cluster.ids[0]!}`)
    await this.ask(this.target, 'cluster migration import 1 1')
    await this.ask(this.target, 'cluster setslot 9 stable')
    await this.whileSourceIsSilent()
    await this.cancelledAtTarget()
    for (const command of ['flushall', 'flushdb']) await this.flushed(command)
    await this.cancelledAtSource()
    return this.answers
  }

  private async whileSourceIsSilent(): Promise<void> {
    const { source, target } = this
    source.process.child.kill('SIGSTOP')
    const id = await target.text('cluster', 'migration', 'import', 7, 7, 1, 2, 3, 4)
    for (const words of [
      'migration import 2 9',
      'migration import 20 20',
      'setslot 1 stable',
      'setslot 20 stable',
      'countkeysinslot 1',
    ])
      await this.ask(target, `cluster ${words}`)
    await this.note('importing', target)
    await this.ask(target, `cluster migration cancel id ${id}`)
    await this.ask(target, `cluster migration cancel id ${id}`)
    await this.note('cancelled early', target, id)
    await this.wakeSource()
  }

  /** A built-in source still finds the request of a task that has ended meanwhile. */
  private async wakeSource(): Promise<void> {
    const { source } = this
    source.process.child.kill('SIGCONT')
    for (let turn = 0; turn < 3; turn++) await source.call('ping')
    await until(
      'the source has no task',
      async () => (await source.call('cluster', 'migration', 'cancel', 'all')) === 0,
    )
  }

  private async flushed(command: string): Promise<void> {
    const { source, target } = this
    source.process.child.kill('SIGSTOP')
    const id = await target.text('cluster', 'migration', 'import', 1, 1)
    await this.ask(target, command)
    await this.note('flushed', target, id)
    await this.wakeSource()
  }

  private async cancelledAtTarget(): Promise<void> {
    const { source, target } = this
    const id = await this.held()
    for (const words of ['setslot 1 stable', 'setslot 20 stable', 'migration import 6000 6000'])
      await this.ask(source, `cluster ${words}`)
    await this.note('exporting', source)
    const cancelled = this.ask(target, `cluster migration cancel id ${id}`)
    await this.release()
    await cancelled
    await this.reaches(source, id, 'failed')
    await this.note('cancelled at the target', source, id)
    await this.ask(source, `cluster setslot 1 migrating ${this.cluster.ids[1]!}`)
    await this.ask(source, `cluster migration cancel id ${id}`)
    await this.note('cancelled at both', source, id)
    await this.ask(source, 'cluster setslot 1 stable')
  }

  private async cancelledAtSource(): Promise<void> {
    const { source, target } = this
    const id = await this.held()
    await this.ask(source, 'cluster migration cancel all')
    await this.note('cancelled at the source', source, id)
    await this.release()
    for (const node of [target, source]) {
      await this.reaches(node, id, 'completed')
      await this.note('tried again', node, id)
      await this.ask(node, `get ${KEY}`)
    }
  }

  /** Begins a migration that the source knows of, and that doesn't end before `release`. */
  private async held(): Promise<string> {
    const { source, target } = this
    const isBuiltIn = source.kind === 'slotscope'
    if (isBuiltIn) source.process.child.kill('SIGSTOP')
    else await source.call('config', 'set', 'rdb-key-save-delay', 100_000)
    const id = await target.text('cluster', 'migration', 'import', 1, 1)
    if (isBuiltIn) {
      await this.reaches(target, id, 'syncslots-reply')
      target.process.child.kill('SIGSTOP')
      source.process.child.kill('SIGCONT')
    }
    await this.reaches(source, id, isBuiltIn ? 'send-stream' : 'send-bulk-and-stream')
    return id
  }

  private async release(): Promise<void> {
    if (this.source.kind === 'slotscope') this.target.process.child.kill('SIGCONT')
    else await this.source.call('config', 'set', 'rdb-key-save-delay', 0)
  }

  private async task(node: TestNode, id: string): Promise<Task> {
    const [fields = []] = (await node.call('cluster', 'migration', 'status', 'id', id)) as (string | number)[][]
    return Object.fromEntries(fields.flatMap((name, i) => (i % 2 === 0 ? [[name, fields[i + 1]!] as const] : [])))
  }

  private async reaches(node: TestNode, id: string, state: string): Promise<void> {
    await until(`the task is in the state ${state}`, async () => (await this.task(node, id))['state'] === state)
  }

  private async ask(node: TestNode, command: string): Promise<void> {
    this.write(
      node,
      `${command}: ${await node.call(...command.split(' ')).then((reply) => JSON.stringify(reply), String)}`,
    )
  }

  private async note(when: string, node: TestNode, id?: string): Promise<void> {
    this.write(
      node,
      `${when}: ${(await node.text('cluster', 'info')).match(/cluster_slot_migration_active_tasks:\d+/)?.[0] ?? ''}`,
    )
    if (id === undefined) return
    for (const [name, value] of Object.entries(await this.task(node, id))) {
      // When a task begins, and how long it holds writes, depends on the machine.
      const shown =
        name === 'start_time' || name === 'write_pause_ms'
          ? typeof value
          : name.endsWith('_time')
            ? Math.sign(Number(value))
            : value
      this.write(
        node,
        `${when}: ${name} ${String(shown)
          .replace(/\(state: [\w-]+, rdb_channel_state: [\w-]+\)/, '(states)')
          .replace(/^(RDB|Main) channel - /, 'A channel - ')}`,
      )
    }
  }

  private write(node: TestNode, line: string): void {
    const named = line
      .replace(/[0-9a-f]{40}/g, (id) => `id${this.cluster.ids.indexOf(id)}`)
      .replace(/127\.0\.0\.1:\d+/, 'address')
    this.answers.push(`${node === this.source ? 'source' : 'target'}, ${named}`)
  }
}

async function answersOf(kind: ServerKind): Promise<string[]> {
  const cluster = await TribCluster.start(kind, {
    primaries: 3,
    extra: ['--cluster-node-timeout', '30000', ...(kind === 'slotscope' ? ['--atomic-slot-migration', 'redis'] : [])],
  })
  try {
    return await new Interview(cluster).all()
  } finally {
    for (const node of cluster.nodes) node.process.child.kill('SIGCONT')
    await cluster.stop()
  }
}

describe.skipIf(KINDS.length === 0)('CLUSTER MIGRATION of built-in nodes', () => {
  it('answers as real servers do: refusals, tasks, and a cancel at either end', async () => {
    const [builtIn, ...real] = await Promise.all((['slotscope', ...KINDS] as const).map(answersOf))
    for (const answers of real) expect(builtIn).toEqual(answers)
  })
})
