import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { whyNotWritable, type ChangeRequest } from '../api.ts'
import { backup } from '../subcommands/backup.ts'
import { restore } from '../subcommands/restore.ts'
import type { TribSession } from './session.ts'
import { nodeOperand, UsageError } from './arguments.ts'
import * as option from './options.ts'
import type { Subcommand } from './subcommand.ts'

export const backupCommand: Subcommand = {
  name: 'backup',
  operands: 'host:port backup_directory',
  summary: "Saves the data of every primary, in all its databases, and the cluster's layout in a folder.",
  options: [],
  seed: 'first',
  async run(session) {
    await backup({ ...seedAndFolder(session), onEvent: session.onEvent })
    return 0
  },
}

export const restoreCommand: Subcommand = {
  name: 'restore',
  operands: 'host:port backup_directory',
  summary:
    'Restores the keys of a backup, or of a folder of RDB files such as redis-cli makes, into a cluster, whatever its layout is now. Keys expire when they would have; those that have expired since the backup are left out.',
  options: [
    option.REPLACE,
    option.RENEW_TTL,
    option.PARTIAL,
    option.YES,
    option.DRY_RUN,
    option.JOURNAL_DIR,
    option.THROTTLE,
    option.ALLOW_EVICTION,
    option.MOVE_BIG_KEYS,
  ],
  seed: 'first',
  async run(session) {
    const { seed, folder } = seedAndFolder(session)
    const request = session.overwritingRequest(seed)
    await restore({
      ...request,
      journalFolder: session.has('journal-dir') ? request.journalFolder : writableJournalFolder(request),
      folder,
      replace: session.has('replace'),
      isPartial: session.has('partial'),
      renewsTtl: session.has('renew-ttl'),
    })
    return 0
  },
}

/** Restores often run in containers that have no home to write to. */
function writableJournalFolder({ journalFolder, isDryRun, onEvent }: ChangeRequest): string {
  if (isDryRun === true || whyNotWritable(journalFolder) === undefined) return journalFolder
  const temporary = mkdtempSync(join(tmpdir(), 'slotscope-trib-'))
  onEvent({
    kind: 'warning',
    text: `${journalFolder} cannot be written, so the journal is in a temporary folder. To resume: --journal-dir ${temporary}`,
  })
  return temporary
}

function seedAndFolder(session: TribSession): { seed: ReturnType<typeof nodeOperand>; folder: string } {
  const { operands, subcommand } = session.args
  if (operands.length !== 2) throw new UsageError(`trib ${subcommand.name} needs a node and a folder`)
  return { seed: nodeOperand(operands[0]!), folder: operands[1]!, ...session.access }
}
