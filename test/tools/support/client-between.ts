import { Socket } from 'node:net'
import { isMainThread, Worker } from 'node:worker_threads'

/**
 * Preloaded into a process under test (`node --import`): whenever it is about to send a command to a server, a client of the cluster comes
 * first. That is `between-thread.ts`, and the process stands still meanwhile.
 */
const write = Socket.prototype.write as (this: Socket, ...args: unknown[]) => boolean
/** 1 while the client is at work. */
const turn = new Int32Array(new SharedArrayBuffer(4))
let client: Worker | undefined
let hasCome = false
let latest = ''

function writeAfterClient(this: Socket, ...args: unknown[]): boolean {
  if (typeof args[0] === 'string' && /^\*\d+\r\n\$/.test(args[0]) && !hasCome) {
    hasCome = true
    // What is sent in one turn leaves together.
    setImmediate(() => (hasCome = false))
    // Questions that come by the thousand change nothing: once for each kind is enough.
    const name = args[0].split('\r\n').slice(2, 5).join()
    if (name !== latest || !/COUNTKEYSINSLOT|GETKEYSINSLOT/.test(name)) comeBetween(args[0])
    latest = name
  }
  return write.apply(this, args)
}

function comeBetween(command: string): void {
  client ??= new Worker(new URL('./between-thread.ts', import.meta.url), { workerData: turn })
  Atomics.store(turn, 0, 1)
  client.postMessage(command)
  while (Atomics.load(turn, 0) === 1) Atomics.wait(turn, 0, 1)
}

if (isMainThread) Socket.prototype.write = writeAfterClient as Socket['write']
