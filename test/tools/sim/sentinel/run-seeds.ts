import { simulateSentinels } from './simulate.ts'

/** Runs groups of sentinels, one for each seed, and prints what was violated. @returns whether nothing was */
export function runSentinelSeeds(seeds: readonly number[], isStory: boolean): boolean {
  const say = (line: string): void => void process.stdout.write(`${line}\n`)
  let [failed, leaders, twoPrimariesMs] = [0, 0, 0]
  for (const seed of seeds) {
    const run = simulateSentinels(seed)
    leaders += run.leaders
    twoPrimariesMs = Math.max(twoPrimariesMs, run.twoPrimariesMs)
    if (isStory) {
      for (const fault of run.faults)
        say(
          `at ${fault.atMs} ms for ${fault.lastsMs} ms: ${fault.kind} ${fault.one}${fault.kind === 'cut' ? ` from ${fault.other}` : ''}`,
        )
      for (const [port, events] of run.told) for (const event of events) say(`${port} ${event}`)
    }
    for (const { family, atMs, message } of run.violations.slice(0, 3))
      say(`seed ${seed} ${family} at ${atMs} ms: ${message}`)
    if (run.violations.length > 0) failed++
  }
  say(`a replaced primary that sentinels could reach accepted writes for ${twoPrimariesMs} ms at most`)
  say(`${seeds.length} groups of sentinels, ${leaders} leaders elected, ${failed} groups with violations`)
  return failed === 0
}
