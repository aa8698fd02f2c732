import { replyBytes } from '../../resp/reply-value.ts'
import { shortText } from '../asking.ts'
import { itemsOf, numberOf, timeOf, type Asker } from './survey.ts'
import type { LatencyEvents, LatencySpike } from './table-data.ts'

/** Servers know some twenty kinds of events. */
const MAX_EVENTS = 64

/** The newest spikes of each event, so that a frequent one doesn't push out a rare one. */
export async function readLatencyEvents(asker: Asker): Promise<LatencyEvents | undefined> {
  const latest = await asker.ask('LATENCY', 'LATEST')
  if (latest === undefined) return undefined
  const events = itemsOf(latest).slice(0, MAX_EVENTS).map(itemsOf)
  const spikes = await Promise.all(
    events.map(async ([name, time, duration, worst]): Promise<LatencySpike[]> => {
      const event = replyBytes(name) ?? ''
      const history = itemsOf(await asker.ask('LATENCY', 'HISTORY', event)).map(itemsOf)
      const about = { event: shortText(event), worstMs: numberOf(worst) }
      return (history.length > 0 ? history : [[time, duration]]).map(([at, took]) => ({
        ...about,
        atMs: timeOf(at),
        durationMs: numberOf(took),
      }))
    }),
  )
  return {
    rows: spikes.flatMap((ofEvent) => ofEvent.slice(-Math.ceil(asker.mostRows / events.length)).reverse()),
    totalCount: spikes.reduce((count, ofEvent) => count + ofEvent.length, 0),
    thresholdMs: await asker.setting('latency-monitor-threshold'),
  }
}
