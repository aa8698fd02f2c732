import { isFailed } from '../../../src-main/engine/cluster/node.ts'
import {
  type LargeCluster,
  largeSchedule,
  losePrimaries,
  REPLACED_WITHIN_TIMEOUTS,
} from '../../../src-main/simulator/large.ts'
import { World } from '../../../src-main/simulator/world.ts'
import { checkVotes } from './invariants/s1-votes.ts'
import { checkEpochs } from './invariants/s2-epochs.ts'
import { checkPromotions } from './invariants/s3-promotions.ts'

export interface LargeRun extends LargeCluster {
  /** Virtual time that passes between forming and losing them. */
  readonly idleMs: number
  readonly onLine: (line: string) => void
}

/**
 * One large cluster: starts it, lets it idle, and takes many primaries away at once. Votes, epochs and
 * promotions are checked after every event. Answers whether every living node saw each of them replaced.
 */
export function runLarge(options: LargeRun): boolean {
  const world = new World(largeSchedule(options))
  for (const checker of [checkVotes(world), checkEpochs(world), checkPromotions(world)]) world.observers.add(checker)
  measure(world, options, `${options.nodes} nodes formed`, () => world.boot())
  if (!world.failed) measure(world, options, 'idle', () => world.run(options.idleMs))
  const living = world.nodes.slice(options.kill)
  let replaced = false
  if (!world.failed) {
    measure(world, options, `${options.kill} primaries lost and replaced`, () => {
      replaced = losePrimaries(world, options.kill)
    })
    const knowing = living.filter((node) => [...node.core.nodes].filter(isFailed).length === options.kill)
    options.onLine(`${knowing.length} of ${living.length} living nodes know all ${options.kill} as failed`)
  }
  for (const { family, message } of world.violations.slice(0, 3)) options.onLine(`${family}: ${message}`)
  if (!replaced && !world.failed)
    options.onLine(`not all were replaced within ${REPLACED_WITHIN_TIMEOUTS} node timeouts`)
  return replaced && !world.failed
}

/** CPU time is told beside the clock's: what else the machine does is no property of ours. */
function measure(world: World, { onLine }: LargeRun, what: string, run: () => void): void {
  const [startedMs, startedCpu, virtualMs, events] = [
    performance.now(),
    process.cpuUsage(),
    world.timeline.nowMs,
    world.timeline.ran,
  ]
  run()
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(1)
  const { user, system } = process.cpuUsage(startedCpu)
  const megabytes = Math.round(process.memoryUsage().heapUsed / 2 ** 20)
  const virtualSeconds = ((world.timeline.nowMs - virtualMs) / 1000).toFixed(1)
  onLine(
    `${what}: ${virtualSeconds} s of virtual time, ${world.timeline.ran - events} events, ${seconds} s (${((user + system) / 1e6).toFixed(1)} s of CPU), ${megabytes} MB`,
  )
}
