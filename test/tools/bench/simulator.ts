import { fileURLToPath } from 'node:url'
import { measure } from './measured-job.ts'
import { keepTable } from './results.ts'

const SIMULATOR = fileURLToPath(new URL('../sim/main.ts', import.meta.url))
/** What the desktop app gives its simulator (src-main/gossip/player.ts). */
const HEAP_LIMITS = ['--max-old-space-size=3072', '--max-semi-space-size=128']

/** The largest cluster that the app simulates. It fails if that needs more heap than the desktop app has. */
export async function simulator(): Promise<void> {
  const { seconds, peakMb } = await measure({
    name: 'simulator',
    command: [process.execPath, ...HEAP_LIMITS, SIMULATOR, '--nodes', '1000', '--kill', '100'],
    expected: 'living nodes know all 100 as failed',
  })
  keepTable('simulator', '`npm run sim -- --nodes 1000 --kill 100` with the 3 GB of heap of the desktop app; one run', [
    ['what', 's', 'most resident MB'],
    ['1,000 nodes start, idle for 10 s, lose 100 primaries and replace them', seconds.toFixed(0), String(peakMb)],
  ])
}
