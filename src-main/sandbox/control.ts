import { existsSync, mkdtempSync, readdirSync, rmdirSync, rmSync } from 'node:fs'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import type { NodeAddress } from '../shared/address.ts'
import { listSandboxes, type SandboxDescription, type SandboxListing } from './data-folder.ts'
import type { Fault } from './faults/fault-data.ts'
import { sandboxMessages } from './messages.ts'
import { asRefusal, SandboxRefusal } from './refusal.ts'

/*
 * How another process of the same user controls a running sandbox: one JSON line in, one out, over a Unix socket in the sandbox's own
 * folder, which only that user can enter (on Windows, a named pipe).
 */

/** What can be done to a single node. */
export const NODE_ACTIONS = ['kill', 'shutdown', 'restart', 'pause', 'resume', 'remove'] as const
export type NodeAction = (typeof NODE_ACTIONS)[number]

export const CONTROL_VERBS = [...NODE_ACTIONS, 'fault', 'add-nodes', 'stop'] as const
export type ControlVerb = (typeof CONTROL_VERBS)[number]

export interface ControlRequest {
  readonly verb: ControlVerb
  /** For actions on a node: its client port, host:port, or the beginning of its id. */
  readonly node?: string | undefined
  /** For `fault`: which. */
  readonly fault?: Fault | undefined
  /** For `add-nodes`: how many. */
  readonly count?: number | undefined
}

type ControlAnswer =
  | { readonly ok: true; readonly nodes?: readonly NodeAddress[] | undefined }
  | { readonly ok: false; readonly message: string }

/** Carries out a request. The answer has the nodes that it added. */
export type Obey = (request: ControlRequest) => Promise<readonly NodeAddress[] | void>

/** What every version answers to a verb that it doesn't know. */
const NO_REQUEST = 'not a control request'

export interface ControlSocket {
  readonly path: string
  close(): void
}

/** Unix socket paths may have 104 bytes on macOS and 108 on Linux (unix(7)), including the closing NUL. */
const MAX_SOCKET_PATH = 103
/** A fault may name every node of a large sandbox. */
const MAX_LINE_CHARS = 65_536
const ANSWER_TIMEOUT_MS = 30_000

/** Listens for requests and passes them to `obey`. If `obey` throws, its message becomes the answer. */
export async function openControl(folder: string, sandboxId: string, obey: Obey): Promise<ControlSocket> {
  const { path, dispose } = socketPlace(folder, sandboxId)
  const sockets = new Set<Socket>()
  const server = createServer((socket) => {
    sockets.add(socket.on('close', () => sockets.delete(socket)))
    socket.on('error', () => socket.destroy())
    void firstLine(socket).then(async (line) => socket.end(`${JSON.stringify(await answer(line, obey))}\n`))
  })
  await listen(server, path)
  return {
    path,
    close() {
      server.close()
      // Whoever asked for the stop is still waiting for an answer. So the sockets stay open, but no longer keep this process alive.
      for (const socket of sockets) socket.unref()
      dispose()
    },
  }
}

/**
 * Sends one request to the running sandbox of that name.
 * @returns the nodes that it has added
 * @throws SandboxRefusal NOT_FOUND, NODE_FAILED if it can't be reached, UNSUPPORTED with the sandbox's own words if it refuses
 */
export async function controlSandbox(
  name: string,
  request: ControlRequest,
  root?: string,
): Promise<readonly NodeAddress[]> {
  const socket = connect(runningSandbox(name, root).control)
  socket.setTimeout(ANSWER_TIMEOUT_MS, () =>
    socket.destroy(new Error(`it did not answer within ${ANSWER_TIMEOUT_MS} ms`)),
  )
  const failed = new Promise<never>((_resolve, reject) => {
    socket.once('error', (failure) =>
      reject(new SandboxRefusal('NODE_FAILED', sandboxMessages.unreachable(name, failure.message))),
    )
  })
  socket.write(`${JSON.stringify(request)}\n`)
  const line = await Promise.race([firstLine(socket), failed])
  socket.destroy()
  const reply = parse(line) as ControlAnswer | undefined
  if (reply?.ok === true) return reply.nodes ?? []
  if (reply?.message === NO_REQUEST) throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.otherVersion(name))
  throw new SandboxRefusal('UNSUPPORTED', reply?.message ?? sandboxMessages.endedSilently(name))
}

/** What the sandbox of that name says of itself. @throws SandboxRefusal NOT_FOUND unless it runs and is ready */
export function runningSandbox(name: string, root?: string): SandboxDescription & { readonly control: string } {
  const description = listSandboxes(root).find(
    (listing) => listing.name === name && listing.pid !== undefined,
  )?.description
  if (description?.control === undefined) throw new SandboxRefusal('NOT_FOUND', unknownName(name, listSandboxes(root)))
  return { ...description, control: description.control }
}

function unknownName(name: string, all: readonly SandboxListing[]): string {
  const running = all.filter((listing) => listing.pid !== undefined).map((listing) => `"${listing.name}"`)
  return `no sandbox called "${name}" is running; ${running.length === 0 ? 'none is' : `running: ${running.join(', ')}`}`
}

async function answer(line: string, obey: Obey): Promise<ControlAnswer> {
  const request = parse(line) as Partial<ControlRequest> | undefined
  if (request === undefined || !CONTROL_VERBS.some((verb) => verb === request.verb))
    return { ok: false, message: NO_REQUEST }
  try {
    return { ok: true, nodes: (await obey(request as ControlRequest)) ?? undefined }
  } catch (failure) {
    return { ok: false, message: asRefusal(failure).message }
  }
}

/** The text up to the first line feed, or everything received if the peer closed the connection or sent too much. */
function firstLine(socket: Socket): Promise<string> {
  return new Promise((resolve) => {
    let text = ''
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk
      if (text.includes('\n') || text.length > MAX_LINE_CHARS) resolve(text.split('\n', 1)[0] ?? '')
    })
    socket.once('close', () => resolve(text))
  })
}

function parse(line: string): unknown {
  try {
    const read: unknown = JSON.parse(line)
    return typeof read === 'object' && read !== null ? read : undefined
  } catch {
    return undefined
  }
}

function socketPlace(folder: string, sandboxId: string): { path: string; dispose: () => void } {
  if (process.platform === 'win32') return { path: `\\\\.\\pipe\\slotscope-${sandboxId}`, dispose: () => undefined }
  const path = join(folder, 'control.sock')
  if (Buffer.byteLength(path) <= MAX_SOCKET_PATH) return { path, dispose: () => rmSync(path, { force: true }) }
  const short = mkdtempSync(join(tmpdir(), 'slotscope-'))
  return { path: join(short, 'control.sock'), dispose: () => rmSync(short, { recursive: true, force: true }) }
}

/** Those of these control sockets at which a sandbox still listens. */
export async function liveAmong(paths: readonly string[]): Promise<string[]> {
  const isLive = (path: string): Promise<boolean> =>
    new Promise((resolve) => {
      const socket = connect(path, () => {
        socket.destroy()
        resolve(true)
      }).once('error', () => resolve(false))
    })
  const answers = await Promise.all(paths.map(isLive))
  return paths.filter((_, at) => answers[at])
}

/** Removes the socket of a sandbox that has crashed, if it had a temporary folder of its own. */
export function removeLeftControl(path: string): void {
  const folder = dirname(path)
  if (!/^slotscope-\w{6}$/.test(basename(folder)) || !existsSync(folder)) return
  rmSync(join(folder, 'control.sock'), { force: true })
  if (readdirSync(folder).length === 0) rmdirSync(folder)
}

async function listen(server: Server, path: string): Promise<void> {
  if (process.platform !== 'win32') rmSync(path, { force: true })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(path, () => resolve())
  })
  server.unref()
}
