import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { formatAddress } from '../../shared/address.ts'
import {
  carryOut,
  refuseUnhealthy,
  withLoadedCluster,
  type ChangeOutcome,
  type ChangeRequest,
} from '../change/change.ts'
import { findSource, type WantedSource } from '../import/live/find-source.ts'
import { lookAtSource, overwriteQuestion } from '../import/describe-source.ts'
import { LiveSource } from '../import/live/live-source.ts'
import { lockWarning } from '../import/live/lock-warning.ts'
import { refuseReadOnlySource } from '../import/source-way.ts'
import { importMessages } from '../messages/import.ts'
import type { ImportLiveStep } from '../plan/step.ts'
import { importCluster, isClusterSource, refusePattern } from './import-cluster.ts'

export interface ImportLiveRequest extends ChangeRequest {
  readonly source: WantedSource
  readonly replace?: boolean | undefined
  /** Only for a cluster. */
  readonly pattern?: string | undefined
}

/**
 * Copies a server's keys into the cluster while clients go on writing there, follows their changes, and switches over when `askSwitchOver`
 * says so.
 * @throws TribRefusal
 */
export function importLiveFrom(request: ImportLiveRequest): Promise<ChangeOutcome> {
  const { seed, onEvent, sourceAccess = {}, sentinelAccess = sourceAccess } = request
  onEvent({
    kind: 'step',
    text: `Importing data from ${formatAddress(request.source.address)} to cluster ${formatAddress(seed)}, live`,
  })
  return withLoadedCluster(
    request,
    async (view) => {
      refuseUnhealthy(view, request, 'importing')
      const { address, db, isSentinel, name } = request.source
      refuseReadOnlySource(request)
      if (!isSentinel && name === undefined && (await isClusterSource(address, request)))
        return importCluster({ ...request, address, db, isLive: true }, view, request)
      refusePattern(request)
      const access = { servers: sourceAccess, sentinels: sentinelAccess }
      const source = await findSource(request.source, access)
      if (source.sentinels !== undefined)
        onEvent({
          kind: 'step',
          text: `The sentinels say that ${formatAddress(source)} is the primary of ${source.sentinels.name}.`,
        })
      const { overwrittenCount, ...found } = await lookAtSource(source, view, { ...request, isLive: true })
      // Refuses a server that can't tell its changes, before there is a journal.
      const primary = await LiveSource.open(source, access, { onEvent, signal: request.signal })
      const warning = await lockWarning(primary.node).finally(() => primary.close())
      if (warning !== undefined) onEvent({ kind: 'warning', text: warning })
      if (primary.name !== formatAddress(source))
        onEvent({
          kind: 'warning',
          text: importMessages.sourceIsReplica(formatAddress(source), primary.name),
        })
      const recordPath = join(request.journalFolder, `import-${randomBytes(8).toString('hex')}.copies`)
      const step: ImportLiveStep = {
        do: 'import-live',
        source: { ...source, ...found },
        replace: request.replace === true,
        recordPath,
      }
      return carryOut(view, { kind: 'import', steps: [step], question: overwriteQuestion(overwrittenCount) }, request)
    },
    'import',
  )
}
