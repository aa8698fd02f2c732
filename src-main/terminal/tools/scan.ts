import { quoted } from '../../shared/quoting/quoted.ts'
import { KeyWalk } from './key-walk.ts'
import type { ToolRun } from './tool.ts'

/** A server takes about a millisecond for such a page. */
const QUICK_COUNT = 1000
/** Who asks for pauses wants the load that redis-cli makes with them. */
const GENTLE_COUNT = 10

/** --scan */
export async function scan(run: ToolRun): Promise<number> {
  const walk = await KeyWalk.open(run)
  for await (const { keys } of walk.pages(run.options.intervalMs > 0 ? GENTLE_COUNT : QUICK_COUNT, 1)) {
    if (keys.length > 0) run.print(`${(run.mode === 'standard' ? keys.map(quoted) : keys).join('\n')}\n`)
  }
  return 0
}
