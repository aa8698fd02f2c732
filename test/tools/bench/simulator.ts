import { fileURLToPath } from 'node:url'
import { measure, type Measured } from './measured-job.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const SIMULATOR = fileURLToPath(new URL('../sim/main.ts', import.meta.url))
/** What the desktop app gives its simulator (src-main/gossip/player.ts). */
const HEAP_LIMITS = ['--max-old-space-size=3072', '--max-semi-space-size=128']
const RUNS = 5

/** The largest cluster that the app simulates. It fails if that needs more heap than the desktop app has. */
export async function simulator(): Promise<void> {
  const job = {
    name: 'simulator',
    command: [process.execPath, ...HEAP_LIMITS, SIMULATOR, '--nodes', '1000', '--kill', '100'],
    expected: 'living nodes know all 100 as failed',
  }
  const runs: Measured[] = []
  while (runs.length < RUNS) runs.push(await measure(job))
  const seconds = runs.map((run) => Math.round(run.seconds))
  keepTable(
    'simulator',
    `\`npm run sim -- --nodes 1000 --kill 100\` with the 3 GB of heap of the desktop app; medians of ${RUNS} runs`,
    [
      ['what', 's', 'fastest to slowest, s', 'most resident MB'],
      [
        '1,000 nodes start, idle for 10 s, lose 100 primaries and replace them',
        String(median(seconds)),
        `${Math.min(...seconds)} to ${Math.max(...seconds)}`,
        String(median(runs.map((run) => run.peakMb))),
      ],
    ],
  )
}
