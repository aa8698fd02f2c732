import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import {
  carryOut,
  refuseUnhealthy,
  withLoadedCluster,
  type ChangeOutcome,
  type ChangeRequest,
} from '../change/change.ts'
import { lookAtSource, overwriteQuestion } from '../import/describe-source.ts'
import { refuseReadOnlySource } from '../import/source-way.ts'
import { importMessages } from '../messages/import.ts'
import type { ImportKeysStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { cannotMigrate, importCluster, isClusterSource, refusePattern } from './import-cluster.ts'

export interface ImportRequest extends ChangeRequest {
  readonly source: NodeAddress
  readonly db?: number | undefined
  readonly copy?: boolean | undefined
  readonly replace?: boolean | undefined
  /** Only for a copy. */
  readonly pattern?: string | undefined
}

/**
 * Imports a standalone server's keys into the cluster. Without `copy`, they leave the source. Those of another cluster are only copied.
 * @throws TribRefusal
 */
export function importKeysFrom(request: ImportRequest): Promise<ChangeOutcome> {
  const { source, seed, onEvent } = request
  onEvent({ kind: 'step', text: `Importing data from ${formatAddress(source)} to cluster ${formatAddress(seed)}` })
  return withLoadedCluster(
    request,
    async (view) => {
      refuseUnhealthy(view, request, 'importing')
      onEvent({ kind: 'step', text: 'Connecting to the source Redis instance' })
      const wanted = { ...request, address: source, db: request.db ?? 0, isLive: false }
      const isCluster = await isClusterSource(source, request)
      if (request.copy !== true) refuseMove(isCluster, request)
      else if (isCluster || (await cannotMigrate(wanted, view, request))) return importCluster(wanted, view, request)
      const movedKeysPath = join(request.journalFolder, `import-${randomBytes(8).toString('hex')}.keys`)
      const step: ImportKeysStep = {
        do: 'import-keys',
        host: source.host,
        port: source.port,
        db: request.db ?? 0,
        copy: request.copy === true,
        replace: request.replace === true,
        movedKeysPath,
      }
      const { overwrittenCount, ...found } = await lookAtSource(step, view, { ...request, isMove: !step.copy })
      return carryOut(
        view,
        { kind: 'import', steps: [{ ...step, ...found }], question: overwriteQuestion(overwrittenCount) },
        request,
      )
    },
    'import',
  )
}

function refuseMove(isCluster: boolean, request: ImportRequest): void {
  if (isCluster)
    throw new TribRefusal('BAD_ARGUMENT', [importMessages.sourceIsClusterNode, importMessages.copyFromCluster])
  refusePattern(request)
  refuseReadOnlySource(request)
}
