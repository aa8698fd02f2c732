import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { DrillStep, Run } from '../../../src-main/contract/model.ts'
import { until } from '../../tools/support/until.ts'
import { WorkbenchLab } from './workbench-lab.ts'

const EVERY_FAULT = `title: All of them
cluster: { nodeTimeout: 60s }
steps:
  - { do: pause, nodes: A1 }
  - { do: resume, nodes: A1 }
  - { do: cut, nodes: A1, from: B, oneWay: true }
  - { do: slow, nodes: B1, delay: 20 }
  - { do: lossy, nodes: C1, loss: 5 }
  - { do: clock-jump, nodes: C1, by: 1s }
  - { do: disk-full, nodes: C1 }
  - { do: heal }
  - { do: kill, nodes: [A1, B1] }
  - { do: restart, nodes: [A1, B1] }
  - { do: restart-empty, nodes: C1, expect: [{ that: healthy }] }
  - { do: failover, node: A1, expect: [{ that: replica, node: A }, { that: lost-writes, atMost: 0 }] }
`
/** Longer than a drill takes to notice a step and to tell the page. */
const NOTICING_MS = 450
let lab: WorkbenchLab

beforeAll(async () => void (lab = await WorkbenchLab.open({ name: 'own', replicas: 0 })))
afterAll(() => lab.close(), 60_000)

const latest = (): Run => lab.page.events('drill.changed').at(-1)!
const stepsOf = ({ report }: Run): readonly DrillStep[] => (report?.kind === 'drill' ? report.steps : [])
const untilDue = (index: number): Promise<DrillStep> =>
  until(`step ${index + 1} is due`, () => stepsOf(latest())[index]?.status === 'due' && stepsOf(latest())[index])
const sandboxNames = async (): Promise<string[]> =>
  (await lab.page.value('sandbox.list', {})).map(({ name }) => name.replace(/-.*/, ''))

it('a guided drill waits at each step, and notices when the user has done it', async () => {
  const { runId } = await lab.page.value('drill.start', {
    kind: 'drill',
    engine: 'embedded',
    yaml: EVERY_FAULT,
    isGuided: true,
  })
  for (let index = 0; index < 12; index++) {
    const { action } = await untilDue(index)
    await sleep(NOTICING_MS)
    expect(stepsOf(latest())[index]!.status).toBe('due')
    if (action!.kind === 'failover') await lab.page.value('drill.act', { runId })
    else
      await lab.page.value('sandbox.fault', {
        sandboxId: latest().sandboxId!,
        fault: action as CallArgument<'sandbox.fault'>['fault'],
      })
  }
  await until('it has ended', () => latest().status !== 'running')
  expect(latest()).toMatchObject({ status: 'done', report: { metCount: 3, checkCount: 3 } })
  expect(await sandboxNames()).toEqual(['own', 'drill'])
}, 120_000)

it('one runs at a time, and ends with its sandbox', async () => {
  const settings = { kind: 'drill', engine: 'embedded', yaml: EVERY_FAULT, isGuided: true } as const
  expect(await lab.page.call('drill.start', { ...settings, yaml: 'title: Mine' })).toMatchObject({
    ok: false,
    code: 'BAD_REQUEST',
    message: 'Line 1: "steps" is missing.',
  })
  const first = await lab.page.value('drill.start', settings)
  expect(await lab.page.call('drill.start', settings)).toMatchObject({ ok: false, code: 'REFUSED' })
  await lab.page.value('drill.end', { runId: first.runId })
  expect(await sandboxNames()).toEqual(['own'])
  const second = await lab.page.value('drill.start', settings)
  await until('the second has begun', () => latest().runId === second.runId)
  await untilDue(0)
  await lab.page.value('sandbox.stop', { sandboxId: latest().sandboxId! })
  await until('it has ended', () => latest().status !== 'running')
  expect((await lab.page.value('drill.runs', {})).slice(-2)).toMatchObject([
    { status: 'cancelled' },
    { status: 'cancelled' },
  ])
  expect([latest().sandboxId, await sandboxNames()]).toEqual([undefined, ['own']])
}, 120_000)
