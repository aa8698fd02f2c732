import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { type Request, SlotPipeline } from '../../client/router/slot-pipeline.ts'
import { type ToolRun, twoPlaces, unlessError } from './tool.ts'
import { toolNodes } from './tool-nodes.ts'

const BATCH_KEYS = 250
const ROW_MS = 1000
/** With it, a fifth of the keys gets four fifths of the requests. */
const POWER = 7.2

type Sender = (commands: readonly (readonly Bytes[])[]) => Promise<RespValue[]>

/** --lru-test */
export async function lruTest(run: ToolRun): Promise<number> {
  const send = await senderFor(run)
  const someKeys = (): Bytes[] =>
    Array.from(
      { length: BATCH_KEYS },
      () => `lru:${Math.ceil(run.options.lruKeyCount * (1 - Math.random() ** (1 / POWER)))}`,
    )
  while (!run.signal.aborted) {
    let gets = 0
    let misses = 0
    for (const startMs = performance.now(); performance.now() - startMs < ROW_MS; gets += BATCH_KEYS) {
      if (run.signal.aborted) return 0
      // A full server may refuse to write, which shows as misses.
      await send(someKeys().map((key) => ['SET', key, 'value']))
      misses += (await send(someKeys().map((key) => ['GET', key]))).filter(
        (reply) => unlessError(reply, 'Error').type === 'nil',
      ).length
    }
    const share = (count: number): string => `${count} (${twoPlaces((100 * count) / gets)}%)`
    run.print(`${gets} Gets/sec | Hits: ${share(gets - misses)} | Misses: ${share(misses)}\n`)
  }
  return 0
}

async function senderFor(run: ToolRun): Promise<Sender> {
  const { client } = run
  if ((await toolNodes(run)).layout === undefined)
    return async (commands) => (await client.currentConnection()).pipeline(commands)
  await client.host.refreshSlots()
  const pipeline = new SlotPipeline(client.host, { seed: client.current, retryTimeoutMs: 0 })
  return async (commands) => {
    const requests = commands.map((args): Request => ({ commands: [args], slot: keySlot(args[1]!), mayBundle: true }))
    await pipeline.send(requests)
    return requests.map(({ outcome }) => {
      if (outcome!.kind !== 'answered') throw outcome!.failure
      return outcome!.replies[0]!
    })
  }
}
