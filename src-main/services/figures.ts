import type { FigureAnswers } from '../contract/figures.ts'
import { Sampler } from '../figures/history/sampler.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

/** Calls about the figures of each node. A connection's history begins with the first call that needs it. */
export function figureCalls({ connections, log }: Grounds): CallTable<keyof FigureAnswers> {
  const samplers = new Map<string, Sampler>()

  const samplerOf = (connectionId: string): Sampler => {
    const connection = connections.get(connectionId)
    const known = samplers.get(connectionId)
    if (known !== undefined) return known
    const sampler = new Sampler(connection.reach, log)
    samplers.set(connectionId, sampler)
    connection.onClosed(() => {
      samplers.delete(connectionId)
      sampler.stop()
    })
    return sampler
  }

  return {
    'figures.glance': ({ connectionId }) => samplerOf(connectionId).glance(),
    'figures.history': ({ connectionId, fromMs }) => samplerOf(connectionId).history(fromMs),
  }
}
