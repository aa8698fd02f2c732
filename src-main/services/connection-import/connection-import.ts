import { createHash, randomUUID } from 'node:crypto'
import type { ImportOutcome, ImportPreview } from '../../contract/connection-import.ts'
import type { ProfileStore } from '../../profiles/profile-store.ts'
import type { SavedProfile } from '../../profiles/profile.ts'
import { savedMessages } from '../../profiles/saved-messages.ts'
import type { SecretStore } from '../../profiles/secret-store.ts'
import { AppError } from '../../shared/error.ts'
import { hasSecrets } from '../connection-draft.ts'
import { type ImportPlan, planImport } from './import-plan.ts'
import { readConnectionFile } from './read-file.ts'

/** A file of connections, compared with the saved ones. */
export interface PreparedImport {
  readonly preview: ImportPreview
  /** @param leftOut positions in the preview. @throws AppError if the saved connections are no longer those of the preview */
  save(leftOut?: readonly number[]): Promise<ImportOutcome>
}

/** Nothing is written before `save`. @param secrets undefined in a shell. @throws AppError for a file that can't be read */
export async function prepareImport(
  bytes: Uint8Array,
  store: ProfileStore,
  secrets: SecretStore | undefined,
): Promise<PreparedImport> {
  const file = readConnectionFile(bytes)
  const saved = store.list()
  const plan = await planImport(file, { saved, files: store.importedFiles, secrets })
  const digest = createHash('sha256').update(JSON.stringify(plan.preview)).digest('hex')
  return {
    preview: { ...plan.preview, digest },
    save: (leftOut = []) => save(plan, leftOut, { saved, store, secrets }),
  }
}

async function save(
  { rows }: ImportPlan,
  leftOut: readonly number[],
  { saved, store, secrets }: { saved: readonly SavedProfile[]; store: ProfileStore; secrets: SecretStore | undefined },
): Promise<ImportOutcome> {
  // Ids from another machine are never taken: one could be that of a different connection here, with its secrets.
  const taken = rows.flatMap(({ profile, found }, index) =>
    profile === undefined || leftOut.includes(index) ? [] : { profile, found, profileId: randomUUID() },
  )
  if (taken.length > 0)
    store.change((profiles) => {
      if (profiles !== saved) throw new AppError(savedMessages.changedSincePreview)
      for (const { text } of taken.flatMap(({ found }) => found?.inlineFiles ?? [])) store.importedFiles.write(text)
      return [...profiles, ...taken.map(({ profile, profileId }) => ({ ...profile, profileId }))]
    })
  for (const { profileId, found } of taken)
    if (found?.secrets !== undefined && hasSecrets(found.secrets)) await secrets?.save(profileId, found.secrets)
  return { count: taken.length, skippedCount: rows.length - taken.length }
}
