import type { LargeCluster } from '../simulator/large.ts'
import { drawSchedule } from '../simulator/schedule.ts'
import { checkLarge, readScenario, type Scenario } from './scenario-file.ts'

export type WantedScenario =
  | { readonly from: 'seed'; readonly seed: number; readonly nodes?: number | undefined }
  | ({ readonly from: 'large' } & LargeCluster)
  | { readonly from: 'scenario'; readonly text: string }

/** @throws ScenarioRefusal */
export function scenarioFor(wanted: WantedScenario): Scenario {
  if (wanted.from === 'scenario') return readScenario(wanted.text)
  const { seed, nodes } = wanted
  if (wanted.from === 'seed')
    return { about: '', family: '', schedule: drawSchedule({ seed, ...(nodes === undefined ? {} : { nodes }) }) }
  const large = { nodes: wanted.nodes, kill: wanted.kill, nodeTimeoutMs: wanted.nodeTimeoutMs, seed }
  checkLarge(large)
  return { about: '', large }
}
