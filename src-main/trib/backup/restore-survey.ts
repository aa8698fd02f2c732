import { join } from 'node:path'
import { hasRightChecksum, hasExpiringFields } from '../../engine/replication/rdb/payload-facts.ts'
import { rdbMessages } from '../../keys/messages/rdb.ts'
import { scanRdbFile } from '../../keys/rdb/scan-file.ts'
import { canFillDatabase } from '../databases.ts'
import type { TribListener } from '../event.ts'
import { backupMessages } from '../messages/backup.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { BigValues } from '../preflight/big-values.ts'
import { IncomingKeys } from '../preflight/incoming.ts'
import { whatIsThere } from '../safe-deletion.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import type { KeyFile } from './backup-folder.ts'
import { ForeignDumps } from './foreign-dumps.ts'
import { notWhole } from './key-counts.ts'
import { batchesOf, livingKeys } from './key-files.ts'
import type { KeyOwners } from './key-owners.ts'
import { SnapshotOverlap } from './snapshot-overlap.ts'
import type { StoredKey } from './stored-key.ts'

interface SurveyChoices {
  readonly folder: string
  readonly onEvent: TribListener
  readonly renewsTtl?: boolean | undefined
  readonly replace?: boolean | undefined
  readonly isPartial?: boolean | undefined
  readonly settings?: MoveSettings | undefined
}

/** What a restore would find. It reads the files to their ends and asks the cluster, and writes nothing. */
export class RestoreSurvey {
  /** Keys that have not expired. */
  keyCount = 0
  /** Those of them that the cluster has already. */
  presentCount = 0
  /** Keys that have expired since the backup. */
  endedCount = 0
  hasExpiringFields = false
  readonly incoming: IncomingKeys
  readonly foreign: ForeignDumps
  private readonly big: BigValues
  private readonly replace: boolean

  private constructor(incoming: IncomingKeys, foreign: ForeignDumps, big: BigValues, replace: boolean) {
    this.foreign = foreign
    this.incoming = incoming
    this.big = big
    this.replace = replace
  }

  /** @throws TribRefusal if a file is damaged, a node lacks a database, or a value is too big; ConnectFailure */
  static async of(files: readonly KeyFile[], owners: KeyOwners, choices: SurveyChoices): Promise<RestoreSurvey> {
    const survey = new RestoreSurvey(
      await IncomingKeys.for(owners),
      new ForeignDumps(owners, choices.folder),
      await BigValues.at(owners.nodes[0]!, choices.settings),
      choices.replace === true,
    )
    const databases = new Set<number>()
    const overlap = new SnapshotOverlap()
    for (const file of files) {
      let readCount = 0
      if (file.database === 'snapshot') choices.onEvent({ kind: 'step', text: `Checking ${file.name}` })
      for await (const { database, keys } of batchesOf(choices.folder, file)) {
        readCount += keys.length
        if (file.database === 'snapshot' && files.length > 1) overlap.add({ database, keys })
        if (file.database !== 'snapshot') refuseDamaged(keys, file.name)
        if (!databases.has(database)) await refuseMissingDatabase(owners, database)
        databases.add(database)
        const living = livingKeys(keys, choices)
        survey.hasExpiringFields ||= keys.some(({ dump }) => hasExpiringFields(dump))
        survey.endedCount += keys.length - living.length
        await Promise.all([...owners.group(living)].map(([owner, own]) => survey.look(owner, database, own)))
      }
      if (file.database === 'snapshot') await refuseMoreData(file, choices)
      if (readCount < (file.keyCount ?? 0))
        throw notWhole(choices.folder, backupMessages.keysLacking(file.name, readCount, file.keyCount))
    }
    await overlap.refuseDifferences(choices.folder, files)
    return survey
  }

  private async look(owner: TribNode, database: number, keys: readonly StoredKey[]): Promise<void> {
    const present = await whatIsThere(
      await owner.inDatabase(database),
      keys.map(({ key }) => key),
    )
    const presentKeys = new Set(present)
    this.incoming.addStored(owner, keys, presentKeys, await this.foreign.among(owner, keys))
    this.big.refusePayloads(keys.filter(({ key }) => this.replace || !presentKeys.has(key)))
    this.keyCount += keys.length
    this.presentCount += present.length
  }
}

/** An append-only file begins with a snapshot, and has the newer writes after it. */
async function refuseMoreData({ name }: KeyFile, { folder, isPartial, onEvent }: SurveyChoices): Promise<void> {
  const { hasMore, sizeBytes } = await scanRdbFile(join(folder, name), {})
  if (!hasMore) return
  if (isPartial !== true) throw notWhole(folder, backupMessages.goesOn(name, sizeBytes))
  onEvent({ kind: 'warning', text: rdbMessages.goesOn(name, sizeBytes) })
}

/** A server would refuse such a value only when the keys before it are written, and with the words that it has for a newer version. */
function refuseDamaged(keys: readonly StoredKey[], fileName: string): void {
  const damaged = keys.find(({ dump }) => !hasRightChecksum(Buffer.from(dump, 'latin1')))
  if (damaged === undefined) return
  throw new TribRefusal('BAD_ARGUMENT', [backupMessages.badChecksum(keyText(damaged.key), fileName)])
}

/** A key in the wrong database is worse than none. */
async function refuseMissingDatabase(owners: KeyOwners, database: number): Promise<void> {
  for (const node of owners.nodes.flatMap((owner) => [owner, ...owners.replicasOf(owner)])) {
    if (await canFillDatabase(node, database)) continue
    throw new TribRefusal('BAD_ARGUMENT', [backupMessages.noSuchDatabase(database, node.name)])
  }
}
