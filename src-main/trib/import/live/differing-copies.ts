import type { Bytes } from '../../../shared/bytes.ts'
import { FOOTER_BYTES } from '../../../engine/replication/rdb/payload-facts.ts'
import { keepAside, unusedFolder } from '../../backup/keep-aside.ts'
import { readKeys } from '../../backup/key-reader.ts'
import { importMessages } from '../../messages/import.ts'
import { readPortions } from '../../read-portions.ts'
import { refuseStopped, TribRefusal } from '../../refusal.ts'
import { shellLine } from '../../shell-line.ts'
import type { TribNode } from '../../trib-node.ts'
import { readActivity } from '../../verify/activity.ts'
import { infoOf } from './info-of.ts'
import type { CopierParts } from './live-copier.ts'
import { readCopies } from './read-copies.ts'

const BATCH = 500

type Parts = Omit<CopierParts, 'replace'>

/**
 * A source that was restarted, emptied or replaced may have older values than its copies. Call this before they are overwritten or deleted: it then
 * saves those that differ.
 * @throws TribRefusal, ConnectFailure
 */
export async function saveDifferingCopies(parts: Parts): Promise<void> {
  const {
    source,
    record,
    context: { asideFolder, nodes, onEvent, signal, verification },
  } = parts
  const history = await historyOf(source.node)
  if (history !== undefined && history === record.sourceHistory) return
  if (asideFolder !== undefined) {
    const [keys, folder] = [[...record.keys()], unusedFolder(`${asideFolder}-differing`)]
    let savedCount = 0
    for (let at = 0; at < keys.length; at += BATCH) {
      refuseStopped(signal)
      for (const some of await readPortions(source.node, keys.slice(at, at + BATCH)))
        savedCount += await saveSome(some, folder, parts)
    }
    if (savedCount > 0) {
      const command = shellLine(['restore', '--replace', nodes.nameOf(nodes.primaryIds[0]!), folder])
      onEvent({
        kind: 'warning',
        text: importMessages.differingSaved(source.name, savedCount, command),
      })
      verification?.doubtForGood(importMessages.writesMayBeLost(source.name))
    }
  }
  if (history !== undefined) record.follows(history)
}

/** The same for as long as one process is the primary, and nobody empties or swaps a database there. Undefined if it doesn't tell. */
async function historyOf(source: TribNode): Promise<string | undefined> {
  const [reading, replication] = await Promise.all([readActivity(source), infoOf(source, 'replication')])
  if (reading === undefined || reading.runId === '') return undefined
  const {
    runId,
    activity: { flushes },
  } = reading
  return `${runId} ${replication.get('master_replid')}${flushes === 0 ? '' : ` ${flushes}`}`
}

async function saveSome(keys: readonly Bytes[], folder: string, { source, cluster }: Parts): Promise<number> {
  const present = (await readCopies(source.node, keys)).filter(({ dump }) => dump !== undefined)
  const values = new Map(present.map(({ key, dump }) => [key, dump!.slice(0, -FOOTER_BYTES)]))
  let savedCount = 0
  const outcomes = await cluster.atOwners(present, async (owner, own) => {
    const { stored, elsewhere } = await readKeys(
      owner,
      own.map(({ key }) => key),
      new Set(),
    )
    const saved = await keepAside(
      owner,
      stored.filter(({ key, dump }) => dump.slice(0, -FOOTER_BYTES) !== values.get(key)).map(({ key }) => key),
      folder,
    )
    savedCount += saved.length
    return own.map(({ key }) => (elsewhere.includes(key) ? { kind: 'elsewhere' as const } : undefined))
  })
  if ([...outcomes.values()].some((outcome) => outcome !== undefined))
    throw new TribRefusal('MOVE_FAILED', [importMessages.cannotCompare(source.name)])
  return savedCount
}
