import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { planOf } from '../../../src-main/gossip/plan.ts'
import { type ScenarioRefusal, readScenario } from '../../../src-main/gossip/scenario-file.ts'
import { scenarioFor } from '../../../src-main/gossip/wanted-scenario.ts'
import { renderZh } from '../../../src-renderer/i18n/messages/zh.ts'
import { readScenarios } from '../../tools/sim/scenario.ts'
import { sixNodes } from './played.ts'

const json = JSON.stringify

it('reads the scenarios of the tests, also with a byte-order mark and CRLF', () => {
  for (const [name, scenario] of readScenarios()) {
    const text = readFileSync(new URL(`../../tools/sim/scenarios/${name}.json`, import.meta.url), 'utf8')
    expect(readScenario(`\ufeff${text.replaceAll('\n', '\r\n')}`)).toEqual(scenario)
  }
})

it('reads whatever it has saved', () => {
  const seeds = Array.from({ length: 300 }, (_, seed) => scenarioFor({ from: 'seed', seed }))
  const largest = [
    scenarioFor({ from: 'seed', seed: 1, nodes: 1000 }),
    scenarioFor({ from: 'large', seed: 1, nodes: 1000, kill: 100, nodeTimeoutMs: 15_000 }),
  ]
  for (const scenario of [...seeds, ...largest]) expect(readScenario(planOf(scenario).scenario)).toEqual(scenario)
})

it.each([
  ['', 'it is not JSON'],
  ['null', 'neither "schedule" nor "large"'],
  ['{"schedule": 3}', 'schedule must be an object'],
  ['{"schedule": {}}', 'schedule.seed is missing'],
  [json(sixNodes([], { nodes: 1001 })), 'schedule.nodes must be a whole number from 2 to 1000'],
  [json(sixNodes([], { primaries: 7 })), 'schedule.primaries must not be more than the nodes'],
  [json(sixNodes([{}, { kind: 'flood' as never }])), 'schedule.faults.1.kind must be one of kill, stop'],
  [json(sixNodes([{ atMs: -1 }])), 'schedule.faults.0.atMs must be a number from 0 to 3600000'],
  [json(sixNodes([{ kind: 'clock-drift', amount: -100 }])), 'amount must be a number from -50 to 50'],
  [json(sixNodes([{ kind: 'slow', amount: -1 }])), 'amount must not be negative'],
  [json({ large: { nodes: 20, kill: 5, nodeTimeoutMs: 1000, seed: 1 } }), 'Of 10 primaries at most 4 can be lost'],
])('refuses a bad one and says why, in Chinese too: %#', (text, words) => {
  expect(() => readScenario(text)).toThrow(
    expect.toSatisfy(
      ({ message, text }: ScenarioRefusal) =>
        message.includes(words) && !/must|is missing|This is/.test(renderZh(text)),
    ),
  )
})
