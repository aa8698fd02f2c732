import type { MetricAnswers } from '../contract/metrics.ts'
import { metricAlerts } from '../doctor/watch/metric-alerts.ts'
import { bytesFromExact } from '../shared/quoting/exact-text.ts'
import { Sampler } from '../metrics/history/sampler.ts'
import { readClients } from '../metrics/tables/clients.ts'
import { readCommandCosts } from '../metrics/tables/command-costs.ts'
import { readBigCommands, readSlowLog } from '../metrics/tables/command-logs.ts'
import { csvPortion } from '../metrics/tables/csv-portion.ts'
import { differencesIn } from '../metrics/tables/differences.ts'
import { readInfoLines } from '../metrics/tables/info-lines.ts'
import { readLatencyEvents } from '../metrics/tables/latency-events.ts'
import { actOnNodes, killClient, resetSlowLog } from '../metrics/tables/node-actions.ts'
import { readSetup } from '../metrics/tables/node-setup.ts'
import { survey } from '../metrics/tables/survey.ts'
import type { CallTable } from './call-table.ts'
import type { ServiceContext } from './service-context.ts'

/** Calls about the metrics of each node. A connection's history begins with the first call that needs it. */
export function metricCalls({ connections, log }: ServiceContext): CallTable<keyof MetricAnswers> {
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
    'figures.glance': async ({ connectionId }) => {
      const { readings, ...figures } = await samplerOf(connectionId).glance()
      return { ...figures, alerts: metricAlerts(readings) }
    },
    'figures.history': ({ connectionId, fromMs }) => samplerOf(connectionId).history(fromMs),
    'figures.slowLog': ({ connectionId }) => survey(connections.get(connectionId).reach, readSlowLog),
    'figures.latency': ({ connectionId }) => survey(connections.get(connectionId).reach, readLatencyEvents),
    'figures.clients': ({ connectionId, filter }) =>
      survey(connections.get(connectionId).reach, (asker) => readClients(asker, bytesFromExact(filter))),
    'figures.info': ({ connectionId, filter }) =>
      survey(connections.get(connectionId).reach, (asker) => readInfoLines(asker, bytesFromExact(filter))),
    'figures.resetSlowLog': ({ connectionId, node }) =>
      actOnNodes(connections.get(connectionId).reach, resetSlowLog, node),
    'figures.killClient': ({ connectionId, node, clientId, clientAddress }) =>
      actOnNodes(
        connections.get(connectionId).reach,
        (asker) => killClient(asker, clientId, bytesFromExact(clientAddress)),
        node,
      ),
    'figures.commands': ({ connectionId }) => survey(connections.get(connectionId).reach, readCommandCosts),
    'figures.bigCommands': ({ connectionId }) => survey(connections.get(connectionId).reach, readBigCommands),
    'figures.differences': async ({ connectionId }) =>
      differencesIn(await survey(connections.get(connectionId).reach, readSetup)),
    'figures.csv': ({ rows, isFirst }) => csvPortion(rows, isFirst),
  }
}
