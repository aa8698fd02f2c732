import { mkdirSync } from 'node:fs'
import { parentPort } from 'node:worker_threads'
import { BusBatches } from './bus-batches.ts'
import type { AdminReply, FoundingMember } from './cluster/admin/command.ts'
import { ConfigError } from './config/config-error.ts'
import type { EmbeddedNode } from './embedded-node.ts'
import { FaultyMachine } from './faults/faulty-machine.ts'
import { FaultyNetwork } from './faults/faulty-network.ts'
import { NO_FAULTS, type StandingFaults } from './faults/standing-faults.ts'
import { startNode } from './node.ts'
import { systemClock } from './ports/system-clock.ts'
import { systemRandom } from './ports/system-random.ts'
import { RedirectBatches } from './redirect-batches.ts'
import { textFromBytes } from '../shared/text.ts'
import type { WorkerReport, WorkerRequest } from './worker-messages.ts'

/*
 * A worker thread that runs several embedded nodes. They share its event loop and nothing else. An error inside one node only stops that node. An
 * error that can't be attributed to one of them stops all nodes of the thread.
 */

const nodes = new Map<string, EmbeddedNode>()
const redirects = new RedirectBatches((reports, dropped) => report({ kind: 'redirects', reports, dropped }))
const bus = new BusBatches((heard, members) => report({ kind: 'bus', heard, members }))
const network = new FaultyNetwork(systemClock, systemRandom)
const machines = new Map<string, FaultyMachine>()
let faults = NO_FAULTS
let isObserved = false
let isBusWatched = false

function report(message: WorkerReport): void {
  parentPort!.postMessage(message)
}

async function start(request: Extract<WorkerRequest, { kind: 'start' }>): Promise<void> {
  const { key } = request
  const machine = new FaultyMachine(Number(key), network)
  machine.impose(faults)
  machines.set(key, machine)
  try {
    mkdirSync(request.folder, { recursive: true })
    const node = await startNode({
      argv: [...request.argv, '--dir', request.folder],
      surroundings: machine,
      clock: machine.clock,
      disk: machine.disk,
      log: (level, message) => report({ kind: 'log', key, level, message: textFromBytes(message) }),
      onListening: (node) => {
        nodes.set(key, node)
        tapBus(key, node)
      },
      onCrash: (reason) => crashed(key, reason),
      onShutdown: () => {
        nodes.delete(key)
        report({ kind: 'stopped', key })
      },
    })
    if (isObserved) node.observe(redirects.tapFor(key))
    report({ kind: 'started', key, port: node.port, busPort: node.busPort, nodeId: node.nodeId })
  } catch (error) {
    nodes.delete(key)
    report({
      kind: 'failed',
      key,
      code: failureCode(error),
      reason: error instanceof Error ? error.message : String(error),
    })
  }
}

function failureCode(error: unknown): string {
  if (error instanceof ConfigError) return 'CONFIG'
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : 'INTERNAL'
}

function found(members: readonly FoundingMember[]): void {
  const replies = [...nodes.values()].map(
    (node): AdminReply =>
      node.services.cluster?.admin({ kind: 'found', members }) ?? { ok: false, error: 'ERR cluster support is off' },
  )
  report({
    kind: 'founded',
    refusal: replies.map((reply) => (reply.ok ? undefined : reply.error)).find((error) => error !== undefined),
  })
}

function observe(on: boolean): void {
  isObserved = on
  for (const [key, node] of nodes) node.observe(on ? redirects.tapFor(key) : undefined)
  if (!on) redirects.stop()
}

function watchBus(on: boolean): void {
  isBusWatched = on
  for (const [key, node] of nodes) tapBus(key, node)
  if (!on) bus.stop()
}

function tapBus(key: string, node: EmbeddedNode): void {
  node.services.cluster?.watch(isBusWatched ? bus.tapFor(Number(key)) : undefined)
}

function impose(standing: StandingFaults): void {
  faults = standing
  network.impose(standing.links)
  for (const machine of machines.values()) machine.impose(standing)
  report({ kind: 'done' })
}

function pause(key: string, on: boolean): void {
  if (on) machines.get(key)?.pause.start()
  else machines.get(key)?.pause.end()
  report({ kind: 'done' })
}

async function stop(key: string): Promise<void> {
  const node = nodes.get(key)
  if (node === undefined) return report({ kind: 'stopped', key })
  machines.get(key)?.pause.end()
  await node.stop()
}

async function kill(key: string): Promise<void> {
  const node = nodes.get(key)
  nodes.delete(key)
  machines.get(key)?.pause.drop()
  await node?.kill()
  report({ kind: 'stopped', key })
}

function crashed(key: string, reason: string): void {
  const node = nodes.get(key)
  nodes.delete(key)
  machines.get(key)?.pause.drop()
  void node?.kill()
  report({ kind: 'crashed', key, reason })
}

parentPort?.on('message', (request: WorkerRequest) => {
  if (request.kind === 'start') void start(request)
  else if (request.kind === 'found') found(request.members)
  else if (request.kind === 'stop')
    void stop(request.key).catch((error: unknown) => crashed(request.key, String(error)))
  else if (request.kind === 'pause') pause(request.key, request.on)
  else if (request.kind === 'impose') impose(request.faults)
  else if (request.kind === 'observe') observe(request.on)
  else if (request.kind === 'redirects-taken') redirects.taken()
  else if (request.kind === 'watch-bus') watchBus(request.on)
  else if (request.kind === 'bus-taken') bus.taken()
  else void kill(request.key)
})

process.on('uncaughtException', (error) => {
  for (const key of [...nodes.keys()]) crashed(key, error.stack ?? error.message)
})
