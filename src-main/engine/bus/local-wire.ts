import type { Bytes } from '../../shared/bytes.ts'
import type { Wire, WireEvents } from './wire.ts'

/** The bus ports that nodes of this thread listen on, by `host:port`. */
const ports = new Map<string, (wire: Wire) => void>()

/** Lets nodes of this thread connect to a bus port without a socket. Returns a function that closes the port again. */
export function openLocalPort(host: string, port: number, accept: (wire: Wire) => void): () => void {
  const name = `${host}:${port}`
  ports.set(name, accept)
  return () => {
    if (ports.get(name) === accept) ports.delete(name)
  }
}

/**
 * Connects to a node in this thread; undefined if none listens at that address. The bus is a mesh with two connections between
 * any two nodes: with sockets, a hundred nodes would take 19 800 file descriptors, and an idle cluster would spend most of its
 * time in system calls. The bytes are the same; they just don't pass through the kernel.
 */
export function dialLocal(host: string, port: number): Wire | undefined {
  const name = `${host}:${port}`
  if (!ports.has(name)) return undefined
  const near = new LocalWire(host, false)
  const far = new LocalWire(host, true)
  near.join(far)
  far.join(near)
  setImmediate(() => {
    const accept = ports.get(name)
    if (accept === undefined) return near.end('refused')
    accept(far)
    near.open()
  })
  return near
}

/**
 * A message and its answer arrive before any other timer or socket has its turn. If they waited for the next turn, the heartbeats of
 * all nodes would be in memory at once, and 150 nodes would spend half of their time collecting garbage. What follows from an answer
 * does wait, so that an endless exchange can't hold up the thread.
 */
const MAX_PROMPT_HOPS = 2

/** The number of deliveries that have led to the code that is running, in this turn of the event loop. */
let hopCount = 0

/** One end of a pair. Nothing arrives while the writer's own code is running. */
class LocalWire implements Wire {
  readonly localIp: string
  readonly remoteIp: string
  #other: LocalWire | undefined
  #events: WireEvents | undefined
  #waiting: Bytes = ''
  /** Until then the other end has no listener. */
  #isOpen: boolean
  #isOver = false

  constructor(host: string, isOpen: boolean) {
    this.#isOpen = isOpen
    this.localIp = host
    this.remoteIp = host
  }

  get waitingSizeBytes(): number {
    return this.#waiting.length
  }

  join(other: LocalWire): void {
    this.#other = other
  }

  watch(events: WireEvents): void {
    this.#events = events
  }

  open(): void {
    this.#isOpen = true
    if (!this.#isOver) this.#events?.up()
  }

  write(bytes: Bytes): void {
    if (this.#isOver) return
    if (this.#waiting === '') this.#planDelivery(hopCount + 1)
    this.#waiting += bytes
  }

  /** Bytes written before still arrive, as with a socket that is closed properly. */
  destroy(): void {
    if (this.#isOver) return
    this.#isOver = true
    setImmediate(() => {
      this.#deliver(1)
      this.#other?.end('ended')
    })
  }

  arrive(bytes: Bytes): void {
    if (!this.#isOver) this.#events?.bytes(bytes)
  }

  end(why: 'refused' | 'ended'): void {
    if (this.#isOver) return
    this.#isOver = true
    this.#events?.ended(why)
  }

  #planDelivery(hop: number): void {
    if (this.#isOpen && hop <= MAX_PROMPT_HOPS) queueMicrotask(() => this.#deliver(hop))
    else setImmediate(() => this.#deliver(1))
  }

  #deliver(hop: number): void {
    const bytes = this.#waiting
    this.#waiting = ''
    if (bytes === '') return
    hopCount = hop
    try {
      this.#other?.arrive(bytes)
    } finally {
      hopCount = 0
    }
  }
}
