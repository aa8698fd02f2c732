import { existsSync } from 'node:fs'
import { filesToRestore } from '../backup/files-to-restore.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { KeyRestorer } from '../backup/key-restorer.ts'
import type { StepSpec } from '../operation/operation-context.ts'
import type { RestoreKeysStep } from '../plan/step.ts'

/** Writes the keys of a backup to the owners of their slots. If it is repeated, it begins again with the first key. */
export const restoreKeys: StepSpec<RestoreKeysStep> = {
  async perform(step, context) {
    const { onEvent, signal, meter, asideFolder } = context
    // Files that are left out were named when the restore was planned.
    const files = filesToRestore(step, () => undefined)
    meter.expect(0, step.keyCount)
    const restorer = new KeyRestorer(await KeyOwners.of(context), { ...step, onEvent, signal, meter, asideFolder: asideFolder && unusedFolder(asideFolder) })
    await restorer.restoreFiles(step.folder, files)
  },
  async undo(_step, { onEvent }) {
    onEvent({ kind: 'warning', text: 'Clients may have changed the restored keys, so they stay.' })
  },
}

/** A second attempt overwrites what the first one restored. In the same folder, those values would hide the original ones. */
function unusedFolder(folder: string): string {
  let path = folder
  for (let attempt = 2; existsSync(path); attempt++) path = `${folder}-${attempt}`
  return path
}
