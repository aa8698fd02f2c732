import type { Bytes } from '../../../shared/bytes.ts'
import { importMessages } from '../../messages/import.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import { TribRefusal } from '../../refusal.ts'
import { placeCopies, sealsAt, takeBackCopies, whatIsThere, type CopyOutcome } from '../../safe-deletion.ts'
import { keyText } from '../../transcript/key-text.ts'
import type { TribNode } from '../../trib-node.ts'
import { longerLivedKeys } from '../later-expiries.ts'
import type { ClusterSide } from './cluster-side.ts'
import type { CopyRecord } from './copy-record.ts'
import { readCopies } from './read-copies.ts'

const BATCH = 100

/**
 * A proxy for the cluster may have taken the source's address. It has every key that the cluster has, until that is deleted. So a rollback
 * deletes one copy first, and puts it back unless the source still has that key.
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseSameData(
  source: TribNode,
  cluster: ClusterSide,
  record: CopyRecord,
  context: StepContext,
): Promise<void> {
  const keys = [...record.keys()]
  for (let at = 0; at < keys.length; at += BATCH) {
    const shared = (await whatIsThere(source, keys.slice(at, at + BATCH))).map((key) => ({ key }))
    for (const [key, found] of await cluster.atOwners(shared, (owner, own) =>
      sealsAt(
        owner,
        own.map((one) => one.key),
      ),
    )) {
      if (found.kind !== 'done' || found.seal === '') continue
      const outcomes = await cluster.atOwners([{ key }], async (owner) => [
        await dropAndAsk(key, record.get(key)!.seal, owner, source, context),
      ])
      if (outcomes.get(key)?.kind === 'done') return
    }
  }
}

async function dropAndAsk(
  key: Bytes,
  seal: string,
  owner: TribNode,
  source: TribNode,
  { onEvent }: StepContext,
): Promise<CopyOutcome | undefined> {
  const [copy] = await readCopies(owner, [key])
  if (copy?.dump === undefined || (await longerLivedKeys(owner, source, [key])).length > 0) return undefined
  const [outcome] = await takeBackCopies({ source, owner, copies: [{ key, seal }], whose: 'there', onEvent })
  if (outcome?.kind !== 'done') return undefined
  let isAtSource = false
  try {
    isAtSource = (await whatIsThere(source, [key])).length > 0
  } finally {
    if (!isAtSource) await placeCopies(owner, [{ key, seal: '', dump: copy.dump, endsAtMs: copy.endsAtMs }])
  }
  if (isAtSource) return outcome
  throw new TribRefusal('BAD_ARGUMENT', [importMessages.sourceIsCluster(keyText(key), source.name)])
}
