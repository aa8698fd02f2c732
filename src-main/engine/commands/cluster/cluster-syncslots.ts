import { asciiLower, asciiUpper } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import { slotsOf } from '../../../shared/slots.ts'
import type { MigrationRequest } from '../../slot-migration/slot-migrations.ts'
import { isKeyword } from '../arguments/keyword.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { syntaxError } from '../reply-errors.ts'
import { CHANGES, clusterDoc, clusterOf } from './helpers/in-cluster.ts'
import { NAME_LENGTH, openBySetslot, type OwnedSpans, readOwnedSpans } from './helpers/migrating-slots.ts'
import { refuseToStart } from './cluster-migrateslots.ts'

/**
 * Opens a migration between two nodes. ESTABLISH comes from the source (Valkey 9), SYNC from the target after a CLUSTER MIGRATION IMPORT there.
 * The connection then leaves the request protocol. All other subcommands exist only on such a connection.
 */
export const clusterSyncslots: CommandSpec = {
  name: 'syncslots',
  arity: -3,
  flags: [...CHANGES, 'no_multi', 'noscript'],
  acl: [],
  doc: clusterDoc('Nodes migrate slots with it.', '9.0.0', 'ESTABLISH | SYNC', 'Depends on the subcommand'),
  run(ctx, args) {
    if (isKeyword(args[2], 'establish')) return establish(ctx, args)
    if (isKeyword(args[2], 'sync')) return sync(ctx, args)
    throw new ReplyError(
      `ERR CLUSTER SYNCSLOTS ${asciiUpper(args[2]!.slice(0, 128))} should only be used by slot migration clients`,
    )
  },
}

/** Handles ESTABLISH SOURCE id NAME name SLOTSRANGE first last ..., in any order (clusterCommandSyncSlotsEstablish). */
function establish(ctx: CommandContext, args: readonly Bytes[]): void {
  refuseToStart(ctx)
  const { core } = clusterOf(ctx)
  const words = new Map<string, Bytes>()
  let owned: OwnedSpans | undefined
  for (let at = 3; at < args.length;) {
    const word = asciiLower(args[at]!)
    const value = args[at + 1]
    if (word === 'slotsrange' && owned === undefined) {
      owned = readOwnedSpans(ctx, args, at + 1)
      at = owned.next
    } else if ((word === 'source' || word === 'name') && !words.has(word) && value?.length === NAME_LENGTH) {
      words.set(word, value)
      at += 2
    } else throw syntaxError()
  }
  const [sourceId, name] = [words.get('source'), words.get('name')]
  if (sourceId === undefined || name === undefined || owned === undefined) throw syntaxError()
  if (core.node(sourceId) === undefined) throw new ReplyError('ERR Target node does not know the source node')
  if (sourceId === core.myself.id) throw new ReplyError('ERR Source node is target node itself')
  if (slotsOf(owned.spans).some((slot) => ctx.node.slotMigrations.isOnItsWay(slot, 'import')))
    throw new ReplyError('ERR Slot is already being imported on the target by a different migration')
  if (owned.owner.id !== sourceId) throw new ReplyError('ERR Target node does not agree about current slot ownership')
  const request: MigrationRequest = { name, spans: owned.spans, sourceId, targetId: core.myself.id, isPulled: false }
  refusePendingOutput(ctx)
  ctx.node.slotMigrations.acceptPush(request, ctx.client.takeOver())
}

/** Handles SYNC task-id target-id first last ... */
function sync(ctx: CommandContext, args: readonly Bytes[]): void {
  const { core } = clusterOf(ctx)
  const [, , , name = '', targetId = ''] = args
  if (name.length !== NAME_LENGTH) throw syntaxError()
  if (core.node(targetId) === undefined) throw new ReplyError('ERR Source node does not know the destination node')
  const { spans, owner, next } = readOwnedSpans(ctx, args, 5)
  if (next < args.length) throw syntaxError()
  if (owner !== core.myself) throw new ReplyError('ERR Slots are not served by this node.')
  if (openBySetslot(ctx) !== undefined)
    throw new ReplyError('ERR all slot states must be STABLE to start a slot migration task.')
  if (ctx.node.slotMigrations.pending().some((job) => job.isPulled && job.state !== 'failed'))
    throw new ReplyError('ERR Another ASM task is already in progress')
  const request: MigrationRequest = { name, spans, sourceId: core.myself.id, targetId, isPulled: true }
  refusePendingOutput(ctx)
  ctx.node.slotMigrations.acceptPull(request, ctx.client.takeOver())
}

/** Refuses if replies are still waiting to be sent, because they would end up in the middle of the migration's own protocol. */
function refusePendingOutput({ reply }: CommandContext): void {
  if (reply.length > 0) throw new ReplyError('ERR CLUSTER SYNCSLOTS is invalid with pending output')
}
