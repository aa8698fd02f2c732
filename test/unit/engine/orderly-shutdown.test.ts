import { expect, it } from 'vitest'
import { ClientPause } from '../../../src-main/engine/client/client-pause.ts'
import { Config } from '../../../src-main/engine/config/config.ts'
import type { NodeServices } from '../../../src-main/engine/node-services.ts'
import { OrderlyShutdown } from '../../../src-main/engine/orderly-shutdown.ts'

const TIMEOUT_MS = 10_000

/** A node whose one replica lags and whose last save ends when the test says so. */
function laggingNode() {
  const logged: string[] = []
  const time = { ms: 0 }
  const clock = {
    nowMs: () => time.ms,
    monotonicMs: () => time.ms,
    setTimeout: () => () => undefined,
    setInterval: () => () => undefined,
  }
  const save = Promise.withResolvers<void>()
  const replica = { name: 'r:1', ackedOffset: 3, lagSeconds: 1, state: 'online', facts: { wantsSnapshotOnly: false } }
  const node = {
    clock,
    config: Config.of({ 'shutdown-timeout': String(TIMEOUT_MS / 1000) }),
    clientPause: new ClientPause(clock),
    isLoading: false,
    log: (_level: string, line: string) => void logged.push(line),
    replication: { offset: 10, replicas: [replica], replicaCount: 1, requestAcknowledgement: () => undefined },
    persistence: { hasSavePoints: true, cancelBackgroundSave: () => undefined, saveAndWait: () => save.promise },
    appendOnlyFile: { settleForShutdown: () => undefined },
  } as unknown as NodeServices
  const shutdown = new OrderlyShutdown(node, () => Promise.resolve())
  const outcome = shutdown.start({ mode: 'default' }).then(
    () => 'down',
    (error: Error) => error.message,
  )
  const waitForReplicas = (): void => {
    time.ms = TIMEOUT_MS
    for (let i = 0; i < 5; i++) shutdown.tick()
  }
  return { shutdown, save, outcome, logged, waitForReplicas }
}

const BEFORE_THE_SAVE = [
  'User requested shutdown...',
  'Waiting for replicas before shutting down.',
  'Lagging replica r:1 reported offset 7 behind master, lag=1, state=online.',
  '0 of 1 replicas are in sync when shutting down.',
  'Saving the final RDB snapshot before exiting.',
]

it('a shutdown tells once which replicas lag, however long the last save takes', async () => {
  const { save, outcome, logged, waitForReplicas } = laggingNode()
  waitForReplicas()
  save.resolve()
  expect(await outcome).toBe('down')
  expect(logged).toEqual([...BEFORE_THE_SAVE, 'Redis is now ready to exit, bye bye...'])
})

it('a shutdown tells once that the last save failed', async () => {
  const { save, outcome, logged, waitForReplicas } = laggingNode()
  waitForReplicas()
  save.reject(new Error('disk full'))
  expect(await outcome).toBe('disk full')
  expect(logged).toEqual([
    ...BEFORE_THE_SAVE,
    "Error trying to save the DB, can't exit.",
    'Errors trying to shut down the server. Check the logs for more information.',
  ])
})

it('whoever waits for a shutdown hears of its end when the node is stopped meanwhile', async () => {
  const { shutdown, save, outcome, waitForReplicas } = laggingNode()
  const stopped = shutdown.finish('default')
  waitForReplicas()
  save.resolve()
  await stopped
  expect(await outcome).toBe('down')
})
