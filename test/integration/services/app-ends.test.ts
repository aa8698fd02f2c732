import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest'
import type { Events } from '../../../src-main/contract/contract.ts'
import type { Emit } from '../../../src-main/contract/session.ts'
import type { CallerScope } from '../../../src-main/services/call-table.ts'
import { changeCalls, Changes } from '../../../src-main/services/changes.ts'
import { Connections } from '../../../src-main/services/connections.ts'
import { LabBenches, labCalls } from '../../../src-main/services/lab.ts'
import { Seeded } from '../../tools/fuzz/seeded.ts'
import {
  asExpected,
  compareKeys,
  type ExpectedKeys,
  readServers,
} from '../../tools/support/people-data/compare-keys.ts'
import { drawPeopleKeys } from '../../tools/support/people-data/people-keys.ts'
import { ServerData } from '../../tools/support/people-data/server-data.ts'
import { QuickCluster } from '../../tools/support/quick-cluster.ts'

const SLOTS = [0, 1, 2]
const caller: CallerScope = { sessionId: 'page', emit: () => undefined }

let cluster: QuickCluster
let data: readonly ServerData[]
let expected: ExpectedKeys
let journalFolder: string
let connections: Connections
let connectionId: string

beforeAll(async () => {
  cluster = await QuickCluster.start(2)
  data = cluster.nodes.map(({ port }) => new ServerData(port))
  const keys = drawPeopleKeys(new Seeded(7), {
    slots: SLOTS,
    databases: 1,
    hasFieldExpiry: false,
    nowMs: Date.now() + 3_600_000,
    keyCount: 600,
  })
  await data[0]!.write(keys.filter(({ slot }) => SLOTS.includes(slot)))
  expected = asExpected(await readServers(data))
})

beforeEach(async () => {
  journalFolder = mkdtempSync(join(tmpdir(), 'slotscope-app-ends-'))
  connections = new Connections(() => undefined)
  const profile = {
    seeds: [{ host: '127.0.0.1', port: cluster.nodes[0]!.port }],
    environment: 'none',
    readOnly: false,
    trustsAnnounced: false,
    natMap: [],
  } as const
  ;({ connectionId } = await connections.open({ profile, secrets: {}, sandboxId: 'sandbox' }))
})

afterEach(async () => {
  await connections.closeAll()
  rmSync(journalFolder, { recursive: true, force: true })
})

afterAll(async () => {
  for (const server of data) server.close()
  await cluster.stop()
})

/** Slots that a node says are on their way. */
async function openSlots(): Promise<string[]> {
  const views = await Promise.all(cluster.nodes.map(async ({ redis }) => String(await redis.cluster('NODES'))))
  return views.flatMap((view) => view.match(/\[\d+-[<>]-\w+\]/g) ?? [])
}

it('a slot that the lab has on its way is home again, with its keys, when the app ends', async () => {
  const calls = labCalls(new LabBenches(connections, (line) => expect.unreachable(line)), connections)
  await calls['lab.migration.plan']({ connectionId, slot: SLOTS[0]!, toNodeId: cluster.nodes[1]!.nodeId }, caller)
  await calls['lab.migration.step']({ connectionId, step: 'open' }, caller)
  expect(await calls['lab.migration.step']({ connectionId, step: 'move-one' }, caller)).toMatchObject({
    keysAtTarget: 1,
  })
  expect(await openSlots()).toHaveLength(2)
  await connections.closeAll()
  expect(await openSlots()).toEqual([])
  expect(compareKeys(expected, await readServers(data))).toEqual([])
})

it('a change that runs when the app ends stops at a safe point, and can be taken up again', async () => {
  const begun = Promise.withResolvers<void>()
  const hear: Emit = (event, payload) => {
    if (event === 'trib.changed' && (payload as Events['trib.changed']).step !== undefined) begun.resolve()
  }
  const running = new Changes(connections, hear, { journalFolder })
  const calls = changeCalls(running)
  const [from, to] = cluster.nodes.map(({ nodeId }) => nodeId)
  const { planId } = await calls['trib.plan'](
    { connectionId, wanted: { kind: 'reshard', slotCount: 100, from: [from!], to: to! } },
    caller,
  )
  await calls['trib.execute']({ planId }, caller)
  await begun.promise
  await running.close()
  const { changes, unfinished } = await calls['trib.changes']({ connectionId }, caller)
  expect(changes).toMatchObject([{ status: 'stopped', isUnfinished: true }])
  expect(unfinished).toMatchObject([{ operationId: changes[0]!.operationId, stepCount: 1, stepsDone: 0 }])
  expect(await openSlots()).toEqual([])
  expect(compareKeys(expected, await readServers(data))).toEqual([])
})
