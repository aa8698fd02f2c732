import { PassThrough } from 'node:stream'
import { primaryNameOf } from '../sandbox/modes/modes.ts'
import type { SandboxSnapshot } from '../sandbox/snapshot.ts'
import { greatest, least } from '../shared/extremes.ts'
import { isStillAlive, markOf, type ProcessMark } from '../shared/system/living-process.ts'
import { reportToStarter, startDaemon } from './daemon.ts'
import type { CliIo } from './io.ts'
import { type AccessFacts, accessFacts, connectingLines, shellWord } from './sandbox-access.ts'
import { refusedStart, sandboxOf, type StartOptions } from './sandbox-options.ts'
import { nodesInWords } from './sandbox-words.ts'
import { untilSignalled } from './until-signalled.ts'
import { openGuard } from './user-command.ts'

const PARENT_POLL_MS = 250

export interface UpOptions extends StartOptions {
  readonly json: boolean
  readonly detach?: boolean
  /** A pid, or true for the parent's. */
  readonly endWithParent?: number | true
}

/** What the process in the background is started with. */
export interface UpOrder {
  readonly options: UpOptions
  readonly parent: ProcessMark | undefined
}

/** `slotscope sandbox up`. @returns the exit code */
export async function bringUp(options: UpOptions, io: CliIo): Promise<number> {
  const { endWithParent } = options
  const parent = endWithParent === undefined ? undefined : markOf(endWithParent === true ? process.ppid : endWithParent)
  if (parent !== undefined && !isStillAlive(parent)) {
    io.stderr.write(`slotscope sandbox: there is no process ${parent.pid}\n`)
    return 2
  }
  const order: UpOrder = { options, parent }
  return options.detach
    ? startDaemon(['sandbox', 'up'], order, io)
    : runUntilStopped(order, io, (text) => void io.stdout.write(text))
}

/** In the background, where the process that has started this one prints for it. */
export async function bringUpDetached(order: UpOrder, io: CliIo): Promise<number> {
  const stderr = new PassThrough({ encoding: 'utf8' })
  const guard = openGuard()
  // Nobody would know of a sandbox whose start was interrupted.
  const interrupt = (): void => void process.emit('SIGTERM', 'SIGTERM')
  process.once('disconnect', interrupt)
  const exitCode = await runUntilStopped(order, { ...io, stderr }, (output) => {
    process.off('disconnect', interrupt)
    void reportToStarter({ output })
  })
  guard.close()
  await reportToStarter({
    failure:
      (stderr.read() as string | null)?.replace(/\n$/, '') ?? 'slotscope sandbox: it was stopped while it started',
    exitCode,
  })
  return exitCode
}

async function runUntilStopped(
  { options, parent }: UpOrder,
  io: CliIo,
  onReady: (text: string) => void,
): Promise<number> {
  const { signalled, cancel } = untilSignalled()
  const sandbox = sandboxOf(options, io, cancel)
  const timer = parent && setInterval(() => isStillAlive(parent) || cancel(), PARENT_POLL_MS)
  void signalled.then(() => sandbox.stop())
  try {
    const ready = await sandbox.start()
    const access = accessFacts(sandbox.folder)
    const lines = options.json
      ? [readyJson(ready, access)]
      : [readyLine(ready, options.detach === true), ...(access === undefined ? [] : connectingLines(access, ready))]
    onReady(`${lines.join('\n')}\n`)
    await signalled
  } catch (failure) {
    cancel()
    return refusedStart(failure, io)
  } finally {
    clearInterval(timer)
  }
  await sandbox.stop()
  return 0
}

function readyLine({ name, engine, mode, nodes, readyMs }: SandboxSnapshot, isDetached: boolean): string {
  const ports = nodes.map((node) => node.port)
  const where = `${nodes[0]?.host}:${least(ports)}-${greatest(ports)}`
  const stop = isDetached ? `slotscope sandbox stop ${shellWord(name)}` : 'Ctrl-C'
  return `Sandbox "${name}" is ready in ${readyMs} ms: ${nodesInWords(nodes, mode)} (${engine}) on ${where}. ${stop} stops it.`
}

function readyJson(
  { sandboxId, name, engine, mode, readyMs, nodes }: SandboxSnapshot,
  access: AccessFacts | undefined,
): string {
  return JSON.stringify({
    event: 'ready',
    sandboxId,
    name,
    engine,
    mode,
    primaryName: primaryNameOf(mode),
    ms: readyMs,
    pid: process.pid,
    ...access,
    nodes: nodes.map(({ nodeId, role, host, port }) => ({ id: nodeId, role, host, port })),
  })
}
