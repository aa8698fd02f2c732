import { setTimeout as sleep } from 'node:timers/promises'
import { isLoadable, reversed } from '../support/kind-data.ts'
import { hiddenKeyCount } from '../support/own-state.ts'
import { type Finished, run } from '../support/program.ts'
import type { Difference } from '../support/people-data/compare-keys.ts'
import { cliProgram } from '../support/server-kinds.ts'
import { until } from '../support/until.ts'
import type { Draw } from './draw.ts'
import type { DrawnCluster } from './drawn-cluster.ts'

const REST_MS = 15_000
/** Each look starts a program. */
const BETWEEN_CHECKS_MS = 700
const CANNOT_FOLLOW = /^\[WARNING\] (The link of replica|Replica \S+ (does not have the data|has failed to run))/

/** What is wrong once an operation has ended; nothing where all is well. */
export interface Verdict {
  readonly differences: readonly Difference[]
  readonly openSlots: readonly string[]
  readonly downs: readonly string[]
  /** What else somebody would complain about. */
  readonly complaints: readonly string[]
}

export function isWell({ differences, openSlots, downs, complaints }: Verdict): boolean {
  return differences.length + openSlots.length + downs.length + complaints.length === 0
}

/** Slots that a node calls open, `node 7000: [12->-…]`. */
export async function findOpenSlots(cluster: DrawnCluster): Promise<string[]> {
  const open: string[] = []
  for (const node of cluster.living()) {
    if (node === cluster.standalone) continue
    const own = (await until(`node ${node.port} has loaded its data`, () => node.text('cluster', 'nodes')))
      .split('\n')
      .find((line) => line.includes('myself'))
    for (const [slot] of own?.matchAll(/\[\d+-[<>]-\w+\]/g) ?? []) open.push(`node ${node.port}: ${slot}`)
  }
  return open
}

/** Keys that no scan shows, once a source has had its time to remove what it gave away as a whole. */
export async function findHiddenKeys(cluster: DrawnCluster): Promise<string[]> {
  const found = await Promise.all(
    (await cluster.primaries()).map(async (node) => {
      const isClean = await until('it hides no keys', async () => (await hiddenKeyCount(node)) === 0, REST_MS).catch(
        () => false,
      )
      return isClean ? [] : [`node ${node.port} hides ${await hiddenKeyCount(node)} keys of slots that are not its own`]
    }),
  )
  return found.flat()
}

/** What the server's own tool and `trib check` find wrong, once gossip has had its time. */
export async function disagreements(
  { versions }: Draw,
  cluster: DrawnCluster,
  check: (address: string) => Promise<Finished>,
): Promise<string[]> {
  const address = cluster.places.addresses[1]!
  // A node that has become the replica of one whose data it can't load is rightly named.
  const mayNotFollow = !isLoadable(versions) || !isLoadable(reversed(versions))
  const tools: readonly [string, () => Promise<Finished>][] = [
    [
      `${cliProgram(versions.to).split('/').at(-1)!} --cluster check`,
      () => run(cliProgram(versions.to), ['--cluster', 'check', address]),
    ],
    ['trib check', () => check(address)],
  ]
  const found: string[] = []
  for (const [name, ask] of tools) {
    let last = ''
    const agrees = await until(
      name,
      async () => {
        if (last !== '') await sleep(BETWEEN_CHECKS_MS)
        const { code, stdout, stderr } = await ask()
        last = stdout + stderr
        const findings = last.split('\n').filter((line) => /\[(ERR|WARNING)\]/.test(line))
        return findings.length === 0 ? code === 0 : mayNotFollow && findings.every((line) => CANNOT_FOLLOW.test(line))
      },
      REST_MS,
    ).catch(() => false)
    if (!agrees)
      found.push(
        `${name}: ${
          last
            .split('\n')
            .filter((line) => /\[(ERR|WARNING)\]|\*\*\*/.test(line))
            .join(' / ') || last.slice(-500)
        }`,
      )
  }
  return found
}
