import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { SLOT_COUNT } from '../../../../src-main/shared/key-slot.ts'
import type { TribConsole } from '../../../../src-main/trib/command-line/console.ts'
import { runTrib } from '../../../../src-main/trib/command-line/run.ts'
import type { OperationPlan } from '../../../../src-main/trib/plan/operation-plan.ts'
import { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

/**
 * A healthy cluster: its primaries share all slots in order.
 * @param firsts the first slot of each; a node without one has no slots
 */
export function healthyCluster(firsts: readonly (number | undefined)[] = [0, 5462, 10923]): PaperCluster {
  const cluster = new PaperCluster(firsts.length)
  let owner = cluster.nodes[0]!
  for (const node of cluster.nodes) {
    node.slots.clear()
    node.next(/^CLUSTER NODES$/, () => nodesText(node), Infinity)
  }
  for (let slot = 0; slot < SLOT_COUNT; slot++) {
    owner = cluster.nodes[firsts.indexOf(slot)] ?? owner
    owner.slots.add(slot)
  }
  return cluster
}

/** Three primaries at ports 7001 to 7003, the first with four slots; a replica of it at 7004, and a node at 7005 that has met nobody. */
export function mixedCluster(): PaperCluster {
  const cluster = healthyCluster([0, 4, 8194, undefined, undefined])
  const [first, , , replica, stranger] = cluster.nodes
  replica!.primaryId = first!.nodeId
  for (const { knows } of cluster.nodes) knows.delete(stranger!.nodeId)
  stranger!.knows.clear()
  return cluster
}

/** CLUSTER NODES as the node itself says it, but soon enough for 16384 slots. */
function nodesText(node: PaperNode): string {
  const { cluster, knows } = node
  const known = [node.nodeId, ...knows]
  // Who is on place 0 serves a slot for certain; -1 is nobody.
  const owners = new Int16Array(SLOT_COUNT).fill(-1)
  for (const other of cluster.nodes) {
    const place = known.indexOf(other.nodeId, 1)
    if (place !== -1) for (const slot of other.slots) if (owners[slot] === -1) owners[slot] = place
  }
  for (const [slot, nodeId] of node.beliefs) owners[slot] = known.indexOf(nodeId)
  for (const slot of node.slots) owners[slot] = 0
  const ranges = new Map(known.map((nodeId): [string, [number, number][]] => [nodeId, []]))
  for (let first = 0; first < SLOT_COUNT;) {
    let next = first + 1
    while (owners[next] === owners[first]) next++
    ranges.get(known[owners[first]!] ?? '')?.push([first, next - 1])
    first = next
  }
  return [...ranges]
    .map(([nodeId, own]) => {
      const { name, port, primaryId, epoch, isDown } = cluster.find(nodeId)!
      const isMyself = nodeId === node.nodeId
      const open = isMyself
        ? [
            ...[...node.migrating].map(([slot, to]) => `[${slot}->-${to}]`),
            ...[...node.importing].map(([slot, from]) => `[${slot}-<-${from}]`),
          ]
        : []
      return [
        nodeId,
        `${name}@${port + 10000}`,
        `${isMyself ? 'myself,' : ''}${primaryId === undefined ? 'master' : 'slave'}`,
        primaryId ?? '-',
        0,
        0,
        epoch,
        isDown ? 'disconnected' : 'connected',
        ...own.map((range) => range.join('-')),
        ...open,
      ].join(' ')
    })
    .join('\n')
}

export interface TribRun {
  readonly exitCode: number
  readonly lines: readonly string[]
  readonly problems: readonly string[]
  readonly questions: readonly string[]
}

/** Runs `trib` as typed at a prompt. Journals go to a folder that is gone after the test. */
export async function trib(
  cluster: PaperCluster | Required<Pick<TribConsole, 'access'>>,
  line: string,
  answers: readonly string[] = [],
  own: Partial<TribConsole> = {},
): Promise<TribRun> {
  const folder = temporaryFolder()
  const [lines, problems, questions]: string[][] = [[], [], []]
  const left = [...answers]
  const exitCode = await runTrib(line.split(' '), {
    print: (text) => void lines!.push(text),
    problem: (text) => void problems!.push(text),
    paint: (text) => text,
    ask: async (question) => {
      questions!.push(question)
      return left.shift()
    },
    onStop: () => () => undefined,
    env: { SLOTSCOPE_HOME: folder, XDG_DATA_HOME: folder },
    access: 'access' in cluster ? cluster.access : cluster.context().access,
    ...own,
  })
  return { exitCode, lines: lines!, problems: problems!, questions: questions! }
}

/** What a command would do, and does not. */
export async function plannedBy(
  cluster: PaperCluster,
  line: string,
): Promise<TribRun & { readonly plan: OperationPlan }> {
  const path = join(temporaryFolder(), 'plan.json')
  const run = await trib(cluster, `${line} --dry-run --plan-out ${path}`)
  return { ...run, plan: JSON.parse(readFileSync(path, 'utf8')) as OperationPlan }
}

/** Gone after the test. */
export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-trib-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}
