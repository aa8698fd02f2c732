import { createHash } from 'node:crypto'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'

/** What is kept beside the text of a script. */
const ENTRY_BYTES = 200

/**
 * The scripts that applications have sent. An application believes in one server, which keeps them. But the next node, or the replica that
 * takes over, has never seen them.
 */
export class KnownScripts {
  /** By SHA-1, the oldest first. */
  readonly #bodies = new Map<string, Bytes>()
  readonly #known = new Set<Bytes>()
  readonly #mostBytes: number
  #sizeBytes = 0

  constructor(mostBytes: number) {
    this.#mostBytes = mostBytes
  }

  has(sha: Bytes): boolean {
    return this.#bodies.has(asciiLower(sha))
  }

  keep(body: Bytes): void {
    if (this.#known.has(body) || body.length > this.#mostBytes / 4) return
    this.#known.add(body)
    this.#bodies.set(createHash('sha1').update(body, 'latin1').digest('hex'), body)
    this.#sizeBytes += body.length + ENTRY_BYTES
    for (const [sha, oldest] of this.#bodies) {
      if (this.#sizeBytes <= this.#mostBytes) return
      this.#bodies.delete(sha)
      this.#known.delete(oldest)
      this.#sizeBytes -= oldest.length + ENTRY_BYTES
    }
  }

  /** Keeps the script of an EVAL, unless the reply says that the node didn't keep it. */
  noteReply(name: string, args: readonly Bytes[], reply: Bytes): void {
    if ((name === 'eval' || name === 'eval_ro') && (reply[0] !== '-' || / script: [0-9a-f]{40}/.test(reply)))
      this.keep(args[1]!)
  }

  /** EVALSHA as EVAL; undefined for other commands and for scripts that are not known. */
  spelledOut(name: string, args: readonly Bytes[]): Bytes[] | undefined {
    const body = name === 'evalsha' || name === 'evalsha_ro' ? this.#bodies.get(asciiLower(args[1] ?? '')) : undefined
    return body === undefined ? undefined : [name === 'evalsha' ? 'EVAL' : 'EVAL_RO', body, ...args.slice(2)]
  }

  clear(): void {
    this.#bodies.clear()
    this.#known.clear()
    this.#sizeBytes = 0
  }
}
