import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { connect, createServer, type Server } from 'node:net'
import { isStillAlive } from '../shared/system/living-process.ts'
import type { Lending } from './lending.ts'

/*
 * The process that has the sandboxes of one test run, and lends them to its files. The first file that needs one starts it, with the path to
 * listen on and the runner's pid. It ends with the runner, however that ends, and leaves nothing behind.
 */

const LOOK_EVERY_MS = 20
/** A runner that watches files lives for hours. */
const IDLE_MS = 30_000

const [path = '', runner = ''] = process.argv.slice(2)
/** Loaded late: several files may each start a lender, and all but one end at once. */
let lending: Promise<Lending> | undefined
let connections = 0
let idleSinceMs = performance.now()
let isEnding = false

const server = createServer({ pauseOnConnect: true }, (socket) => {
  connections++
  socket.on('error', () => socket.destroy())
  socket.once('close', () => {
    connections--
    idleSinceMs = performance.now()
  })
  lending ??= import('./lending.ts').then(({ Lending }) => new Lending(() => void end()))
  void lending.then((loaded) => loaded.serve(socket))
})

async function end(): Promise<void> {
  if (isEnding) return
  isEnding = true
  server.close()
  try {
    await (await lending)?.stop()
  } finally {
    process.exit()
  }
}

/** @returns false if another lender was faster */
async function listen(on: Server): Promise<boolean> {
  // Only this user may connect.
  const mask = process.umask(0o077)
  const failure = await once(on.listen(path), 'listening').then(
    () => undefined,
    (error: NodeJS.ErrnoException) => error,
  )
  process.umask(mask)
  if (failure === undefined) return true
  if (failure.code !== 'EADDRINUSE') throw failure
  if (await isAnswered()) return false
  // A lender that was killed has left it.
  rmSync(path, { force: true })
  return listen(on)
}

/** Asks twice, because the file is there an instant before its lender listens. */
async function isAnswered(): Promise<boolean> {
  for (let attempt = 1; attempt <= 2; attempt++) {
    const socket = connect(path)
    const isThere = await once(socket, 'connect').then(
      () => true,
      () => false,
    )
    socket.destroy()
    if (isThere) return true
    await new Promise((resolve) => setTimeout(resolve, 100))
  }
  return false
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => void end())
// Who started us stops reading, and may be gone before that.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined)
if (await listen(server)) {
  process.stdout.write('listening\n')
  setInterval(() => {
    if (!isStillAlive({ pid: Number(runner) }) || (connections === 0 && performance.now() - idleSinceMs > IDLE_MS))
      void end()
  }, LOOK_EVERY_MS)
}
