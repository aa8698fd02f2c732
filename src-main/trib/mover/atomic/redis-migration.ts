import type { Bytes } from '../../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../../resp/reply-value.ts'
import type { TribNode } from '../../trib-node.ts'
import { commandFailed, LONG_TIMEOUT_MS } from '../slot-commands.ts'
import type { AtomicServer, MigrationReport } from './atomic-server.ts'
import { migrationFields, rangeArguments, readRanges } from './migration-fields.ts'

const STATUS = ['CLUSTER', 'MIGRATION', 'STATUS', 'ALL']

/** The target retries a failed import until it is cancelled, so "failed" is not an end. */
const OUTCOMES: ReadonlyMap<Bytes, MigrationReport['outcome']> = new Map([
  ['completed', 'success'],
  ['canceled', 'cancelled'],
])

/** Redis 8.4: the target is told which slots to take, and reports progress. */
export const redisMigration: AtomicServer = {
  command: 'CLUSTER MIGRATION IMPORT',

  async begin({ target }, ranges) {
    // IMPORT would cancel a task that waits for its retry, whoever began it.
    const retried = (await tasksIfTold(target, 'import')).find(({ state }) => state === 'failed')
    if (retried !== undefined)
      return { refusal: `ERR task ${retried.name} is already in progress, and is being tried again` }
    const reply = await target.send(['CLUSTER', 'MIGRATION', 'IMPORT', ...rangeArguments(ranges)], LONG_TIMEOUT_MS)
    const name = replyBytes(reply)
    if (name === undefined || reply.type === 'error')
      return { refusal: reply.type === 'error' ? reply.message : 'ERR CLUSTER MIGRATION IMPORT gave no task id' }
    return { name }
  },

  async reports({ target }) {
    const reply = await target.send(STATUS, LONG_TIMEOUT_MS)
    const tasks = tasksOf(reply, 'import')
    if (tasks === undefined) throw commandFailed(target, 'CLUSTER MIGRATION STATUS', reply)
    return tasks
  },

  /** Only the source's task tells. Its reason is replaced when the source hears of the new owner. */
  async hasResumedWrites({ source }, { name, outcome }) {
    const own =
      outcome === 'success' ? (await tasksIfTold(source, 'migrate')).find((task) => task.name === name) : undefined
    return own !== undefined && own.outcome !== 'success' && /pause|\(state: failed/i.test(own.message)
  },

  async cancel({ target }, name) {
    await cancelTask(target, name)
    return true
  },
}

/**
 * The tasks that a node has as a target (`import`) or as a source (`migrate`). None if it lacks the command or this user may not ask: moving
 * key by key needs neither.
 * @throws ConnectFailure
 */
export async function tasksIfTold(node: TribNode, operation: 'import' | 'migrate'): Promise<MigrationReport[]> {
  return tasksOf(await node.send(STATUS, LONG_TIMEOUT_MS), operation) ?? []
}

function tasksOf(reply: RespValue, operation: 'import' | 'migrate'): MigrationReport[] | undefined {
  return migrationFields(reply)
    ?.filter((fields) => fields.get('operation') === operation)
    .map((fields) => {
      const state = fields.get('state') ?? ''
      return {
        name: fields.get('id') ?? '',
        ranges: readRanges(fields.get('slots') ?? ''),
        state,
        outcome: OUTCOMES.get(state) ?? 'running',
        message: fields.get('last_error') ?? '',
        retries: Number(fields.get('retries') ?? 0),
      }
    })
}

/** @throws TribRefusal, ConnectFailure */
export async function cancelTask(node: TribNode, name: Bytes): Promise<void> {
  const reply = await node.send(['CLUSTER', 'MIGRATION', 'CANCEL', 'ID', name], LONG_TIMEOUT_MS)
  if (reply.type === 'error') throw commandFailed(node, 'CLUSTER MIGRATION CANCEL', reply)
}
