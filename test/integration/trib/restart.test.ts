import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { Cluster } from 'ioredis'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { Sandbox } from '../../../src-main/sandbox/sandbox.ts'
import { restartNodes, type TribEvent } from '../../../src-main/trib/api.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { variants } from '../../tools/support/tier.ts'
import { ask } from '../sandbox/ask.ts'
import { isKindMissing, KIND_NAMES, serverProgram, type ServerKind } from '../../tools/support/server-kinds.ts'

/** Without it the writer takes a whole core. */
const PAUSE_MS = 5

let folder: string
let sandbox: Sandbox
const { PATH } = process.env

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-restart-'))
})

afterEach(async () => {
  await sandbox.stop()
  process.env['PATH'] = PATH
  rmSync(folder, { recursive: true, force: true })
})

/** A sandbox of that kind of server. Newer ones have names of their own on this machine. */
async function start(kind: ServerKind): Promise<void> {
  const engine = kind === 'slotscope' ? 'embedded' : kind === 'redis-server' ? kind : 'valkey-server'
  if (kind !== 'slotscope' && kind !== engine) {
    symlinkSync(serverProgram(kind), join(folder, engine))
    process.env['PATH'] = `${folder}${delimiter}${PATH}`
  }
  sandbox = new Sandbox({ folder: join(folder, 'sandboxes'), engine })
  await sandbox.start()
}

/** An application that writes all the time, and reads back what it wrote. */
class Writer {
  readonly failures: string[] = []
  count = 0
  readonly #client: Cluster
  readonly #ended: Promise<unknown>
  #isEnding = false

  constructor() {
    this.#client = new Cluster(sandbox.snapshot.nodes.map(({ host, port }) => ({ host, port })))
    this.#client.on('error', () => undefined) // Lost connections; an operation that fails for it is counted.
    this.#ended = Promise.all([0, 1, 2, 3].map((lane) => this.#write(lane)))
  }

  async end(): Promise<void> {
    this.#isEnding = true
    await this.#ended
    this.#client.disconnect()
  }

  async #write(lane: number): Promise<void> {
    for (let i = 0; !this.#isEnding; i++) {
      const key = `key:${lane}:${i % 1000}`
      try {
        await this.#client.set(key, i)
        if ((await this.#client.get(key)) !== String(i)) this.failures.push(`${key} was lost`)
      } catch (failure) {
        this.failures.push(String(failure))
      }
      this.count++
      await delay(PAUSE_MS)
    }
  }
}

const runIds = (): Promise<(string | undefined)[]> =>
  Promise.all(
    sandbox.snapshot.nodes.map(async ({ port }) => /run_id:(\w+)/.exec(await ask(port, 'INFO', 'server'))?.[1]),
  )

describe.each(variants(['slotscope', 'redis-server', 'valkey-9'], 'slotscope', 'valkey-9'))(
  'a rolling restart of %s',
  (kind) => {
    it.skipIf(isKindMissing(kind, 'rolling restarts'))(
      `restarts each node of ${KIND_NAMES[kind]}, and no operation of a client that writes all the time fails`,
      { timeout: 240_000 },
      async () => {
        await start(kind)
        const before = await runIds()
        const events: TribEvent[] = []
        const writer = new Writer()
        const [seed] = sandbox.snapshot.nodes
        const restart = async (port: number): Promise<true> => {
          await sandbox.restart(port)
          return true
        }
        // Built-in nodes are restarted as a user does it who is told to: trib notices when a node is back.
        const byHand = (event: TribEvent): void => {
          const port = event.kind === 'request' ? /^Restart \S+:(\d+) now/.exec(inEnglish(event.text))?.[1] : undefined
          if (port !== undefined) void restart(Number(port))
        }
        await restartNodes({
          seed: seed!,
          journalFolder: join(folder, 'journals'),
          restartNode: kind === 'slotscope' ? undefined : ({ port }) => restart(port),
          onEvent: (event) => {
            events.push(event)
            byHand(event)
          },
        })
        await writer.end()
        expect(writer.failures).toEqual([])
        expect(writer.count).toBeGreaterThan(100)
        const after = await runIds()
        expect(new Set([...before, ...after]).size).toBe(12)
        const steps = events.flatMap((event) => (event.kind === 'step-done' ? [event.step.do] : []))
        expect(steps).toEqual([
          'restart',
          'restart',
          'restart',
          ...[1, 2, 3].flatMap(() => ['failover', 'agreed', 'restart']),
        ])
      },
    )
  },
)
