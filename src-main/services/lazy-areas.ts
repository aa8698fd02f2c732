import { bulkSchemas } from '../contract/bulk.ts'
import { commandSchemas } from '../contract/commands.ts'
import { compareSchemas } from '../contract/compare.ts'
import { doctorSchemas } from '../contract/doctor.ts'
import { evidenceSchemas } from '../contract/evidence.ts'
import { gossipSchemas } from '../contract/gossip.ts'
import { keySchemas } from '../contract/keys.ts'
import { kubeSchemas } from '../contract/kube.ts'
import { listeningSchemas } from '../contract/listening.ts'
import { metricSchemas } from '../contract/metrics.ts'
import { sizeSchemas } from '../contract/sizes.ts'
import { terminalSchemas } from '../contract/terminal.ts'
import { tribSchemas } from '../contract/trib.ts'
import { valueSchemas } from '../contract/values.ts'
import { journalPlace } from '../trib/operation/data-folder.ts'
import { lazyCalls } from './lazy-calls.ts'
import type { Profiles } from './profiles.ts'
import type { ServiceContext } from './service-context.ts'
import type { TerminalMeans } from './terminal.ts'
import type { Parts } from './work-under-way.ts'

/** The calls of the large areas. One whose work must be stopped at the app's end adds itself to `parts` when it is loaded. */
export function lazyAreaCalls(
  context: ServiceContext,
  parts: Parts,
  profiles: Profiles,
  means: TerminalMeans | undefined,
) {
  const { connections, broadcast } = context
  const place = journalPlace(process.env)
  return {
    ...lazyCalls(terminalSchemas, async () => {
      const { terminalCalls, Terminals } = await import('./terminal.ts')
      parts.terminals = new Terminals(connections, means)
      context.onPageClosed((sessionId) => parts.terminals?.closeOf(sessionId))
      return terminalCalls(parts.terminals)
    }),
    ...lazyCalls(tribSchemas, async () => {
      const { changeCalls, Changes } = await import('./changes.ts')
      const { tribCalls } = await import('./trib.ts')
      parts.changes = new Changes(connections, broadcast, place, profiles)
      return { ...changeCalls(parts.changes), ...tribCalls(connections) }
    }),
    ...lazyCalls(bulkSchemas, async () => {
      const { bulkCalls, BulkJobs } = await import('./bulk.ts')
      const { bulkMemoryCalls } = await import('./bulk-memory.ts')
      parts.bulk = new BulkJobs(context)
      return { ...bulkCalls(parts.bulk), ...bulkMemoryCalls(context) }
    }),
    ...lazyCalls({ ...doctorSchemas, ...evidenceSchemas }, async () => {
      const { Diagnoses, doctorCalls } = await import('./doctor.ts')
      const { evidenceCalls } = await import('./evidence.ts')
      const diagnoses = new Diagnoses(context)
      return { ...doctorCalls(diagnoses), ...evidenceCalls(context, diagnoses) }
    }),
    ...lazyCalls(gossipSchemas, async () => {
      const { gossipCalls, GossipWatches } = await import('./gossip.ts')
      const watches = new GossipWatches(connections, parts.sandboxes)
      context.onPageClosed((sessionId) => watches.closeOf(sessionId))
      return gossipCalls(watches)
    }),
    ...lazyCalls(keySchemas, async () => (await import('./keys.ts')).keyCalls(context)),
    ...lazyCalls(kubeSchemas, async () => (await import('./kube.ts')).kubeCalls()),
    ...lazyCalls({ ...valueSchemas, ...commandSchemas }, async () => {
      const { valueCalls } = await import('./values.ts')
      const { commandCalls } = await import('./commands.ts')
      const transfers = new (await import('./transfers.ts')).Transfers()
      return { ...valueCalls(context, transfers), ...commandCalls(context, transfers) }
    }),
    ...lazyCalls(sizeSchemas, async () => (await import('./sizes.ts')).sizeCalls(context)),
    ...lazyCalls(compareSchemas, async () => (await import('./compare.ts')).compareCalls(context)),
    ...lazyCalls(metricSchemas, async () => (await import('./metrics.ts')).metricCalls(context)),
    ...lazyCalls(listeningSchemas, async () => (await import('./listening.ts')).listeningCalls(context)),
  }
}
