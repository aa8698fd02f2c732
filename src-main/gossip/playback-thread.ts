import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads'
import { Playback, type PlaybackOrder, type PlaybackRequest } from './playback.ts'

/* The thread of one playback. Its event loop stands still while it plays, so it learns of requests from a shared counter. */

export interface PlaybackThreadData {
  readonly order: PlaybackOrder
  /** How many requests were posted. */
  readonly posted: Int32Array
}

const { order, posted } = workerData as PlaybackThreadData
const port = parentPort!
let taken = 0

function nextRequest(waitMs: number): PlaybackRequest | undefined {
  if (waitMs > 0) Atomics.wait(posted, 0, taken, waitMs)
  if (Atomics.load(posted, 0) === taken) return undefined
  taken++
  return receiveMessageOnPort(port)!.message as PlaybackRequest
}

const playback = new Playback(order, {
  realMs: () => performance.now(),
  nextRequest,
  answer: (answer) => port.postMessage(answer),
})
playback.play()
port.on('message', (request: PlaybackRequest) => port.postMessage(playback.answer(request)))
