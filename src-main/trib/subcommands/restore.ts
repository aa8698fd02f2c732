import { resolve } from 'node:path'
import { filesToRestore, lastWrittenAtMs } from '../backup/files-to-restore.ts'
import { expiredWords } from '../backup/key-files.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { librariesToRestore } from '../backup/library-file.ts'
import { RestoreSurvey } from '../backup/restore-survey.ts'
import { announceLibraries } from '../carry-libraries.ts'
import { carryOut, withLoadedCluster, type ChangeOutcome, type ChangeRequest } from '../change/change.ts'
import type { RestoreKeysStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { plural } from '../../shared/plural.ts'
import { backupMessages } from '../messages/backup.ts'
import { tribMessages } from '../messages/trib.ts'
import { reportCheck } from './check.ts'

export interface RestoreRequest extends ChangeRequest {
  readonly folder: string
  /** Overwrite keys that are there already. Their values are saved first. */
  readonly replace?: boolean | undefined
  /** Also take what an unfinished backup has. */
  readonly isPartial?: boolean | undefined
  /** Give keys the same time to live again that they had left when they were backed up. */
  readonly renewsTtl?: boolean | undefined
}

/**
 * Restores the keys of a backup, each at the node that serves its slot now, and in the database that it was in. Keys that are there already
 * stay, unless `replace` is set. Keys that have expired since the backup are left out, unless `renewsTtl` is set. All files are read first,
 * so that a file that is cut short or unreadable is refused before anything is written.
 * @throws TribRefusal
 */
export async function restore(request: RestoreRequest): Promise<ChangeOutcome> {
  const { replace = false, renewsTtl = false, isPartial = false, onEvent } = request
  const files = filesToRestore(request, onEvent)
  const writtenAtMs = lastWrittenAtMs(request.folder, files)
  return withLoadedCluster(
    request,
    async (view) => {
      const { findings } = reportCheck(view, request)
      if (findings.some(({ level }) => level === 'error'))
        throw new TribRefusal('NEEDS_FIX', [tribMessages.needsFix('restoring')])
      const survey = await RestoreSurvey.of(files, new KeyOwners(view.loaded), request)
      await survey.incoming.refuseUnfit(request.folder, request)
      announce(survey, request)
      const replacedLibraries = await announceLibraries(
        await librariesToRestore(request.folder, files, onEvent),
        view,
        {
          replace,
          onEvent,
        },
      )
      // The operation may be resumed from another working folder.
      const step: RestoreKeysStep = {
        do: 'restore-keys',
        folder: resolve(request.folder),
        replace,
        renewsTtl,
        isPartial,
        keyCount: survey.keyCount + survey.endedCount,
        writtenAtMs,
        ...(survey.foreign.remarks.length > 0 && { usesCommands: true }),
        ...(survey.foreign.lossyStreamCount > 0 && { lossyStreamCount: survey.foreign.lossyStreamCount }),
      }
      const question = replace ? questionOf(survey.presentCount, replacedLibraries) : undefined
      return carryOut(
        view,
        { kind: 'restore', steps: [step], question, dryRunWords: dryRunWords(survey, replace) },
        request,
      )
    },
    'restore',
  )
}

function announce(
  { keyCount, presentCount, endedCount, hasExpiringFields, foreign }: RestoreSurvey,
  { renewsTtl, replace, isDryRun, onEvent }: RestoreRequest,
): void {
  for (const text of foreign.remarks) onEvent({ kind: 'warning', text })
  if (replace === true && presentCount > 0)
    onEvent({
      kind: 'warning',
      text: backupMessages.overwrites(presentCount),
    })
  if (renewsTtl === true && hasExpiringFields)
    onEvent({
      kind: 'warning',
      text: backupMessages.fieldsKeepExpiry,
    })
  if (isDryRun !== true) return
  if (endedCount > 0) onEvent({ kind: 'warning', text: expiredWords(endedCount, renewsTtl) })
  onEvent({ kind: 'key-count', keyCount })
}

/** Undefined if nothing would be overwritten. */
function questionOf(keyCount: number, libraries: readonly string[]): string | undefined {
  const things = [
    ...(keyCount === 0 ? [] : [plural(keyCount, 'key')]),
    ...libraries.map((name) => `function library ${name}`),
  ]
  return things.length === 0 ? undefined : `Overwrite ${things.join(', ')}? (type 'yes' to accept): `
}

function dryRunWords({ keyCount, presentCount }: RestoreSurvey, replace: boolean): string {
  const others = presentCount === 0 ? '' : `, and ${presentCount} would be ${replace ? 'overwritten' : 'left alone'}`
  return `${plural(keyCount - presentCount, 'key')} would be restored where there are none${others}.`
}
