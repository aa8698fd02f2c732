import { filesToRestore } from '../backup/files-to-restore.ts'
import type { KeyOwners } from '../backup/key-owners.ts'
import { RestoreSurvey } from '../backup/restore-survey.ts'
import { connectSource } from '../import/import-source.ts'
import { refuseSourceWithoutTls } from '../import/source-tls.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import type { ImportKeysStep, RestoreKeysStep, Step } from '../plan/step.ts'
import type { NodeAccess } from '../../client/target.ts'
import { IncomingKeys } from './incoming.ts'

interface Asking {
  readonly sourceAccess?: NodeAccess | undefined
  readonly settings?: MoveSettings | undefined
  readonly signal?: AbortSignal | undefined
}

/** Whoever planned the operation has heard the warnings. */
const onEvent = (): void => undefined

/**
 * The preflight of a restore or an import once more, for a saved plan or a resume: the cluster may have filled up since it was planned. A live
 * import deletes nothing at its source, and has to begin in order to give that its settings back.
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function preflightIncoming(
  steps: readonly Step[],
  owners: () => Promise<KeyOwners>,
  asking: Asking,
): Promise<void> {
  for (const step of steps) {
    if (step.do === 'restore-keys') await askAboutFiles(step, await owners(), asking)
    if (step.do === 'import-keys') await askAboutServer(step, await owners(), asking)
  }
}

async function askAboutFiles(step: RestoreKeysStep, owners: KeyOwners, { settings }: Asking): Promise<void> {
  const survey = await RestoreSurvey.of(filesToRestore(step, onEvent), owners, { ...step, settings, onEvent })
  await survey.incoming.refuseUnfit(step.folder, { settings, onEvent })
}

async function askAboutServer(
  step: ImportKeysStep,
  owners: KeyOwners,
  { sourceAccess, settings, signal }: Asking,
): Promise<void> {
  const source = await connectSource(step, sourceAccess)
  try {
    await refuseSourceWithoutTls(source, owners.nodes[0]!)
    const incoming = await IncomingKeys.for(owners)
    await incoming.addServer(source, { replace: step.replace || settings?.replace === true, signal })
    await incoming.refuseUnfit(source.name, { settings, onEvent })
  } finally {
    source.close()
  }
}
