import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import type { LabAnswers } from '../contract/lab.ts'
import { asciiUpper } from '../shared/ascii.ts'
import { splitInlineArguments } from '../shared/quoting/inline.ts'
import { bytesFromText } from '../shared/text.ts'
import type { ClusterClient } from '../client/router/cluster-client.ts'
import { commandKeys } from '../lab/command-keys.ts'
import { crcWalk } from '../lab/crc-steps.ts'
import { namesForSlot } from '../lab/key-for-slot.ts'
import { keysOfList } from '../lab/key-list.ts'
import type { OutdatedClient } from '../lab/outdated-client.ts'
import { MigrationRefusal, SlotMigration } from '../lab/slot-migration.ts'
import { tagSkew } from '../lab/tag-skew.ts'
import { errorText } from '../shared/error.ts'
import { english } from '../shared/message.ts'
import { keyFromTyped } from '../shared/quoting/typed-key.ts'
import { textOfBrowser } from '../shared/user-text.ts'
import { isStreamCommand } from '../terminal/conversation.ts'
import type { CallTable } from './call-table.ts'
import type { ConnectionEntry } from './connection-entry.ts'
import type { Connections } from './connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { readable, refusing } from './refusals.ts'

/** The lab's state for one connection. */
interface Bench {
  /** Sends commands to single nodes. All sessions can share it, because it keeps no state for them. */
  readonly hands: ClusterClient
  /** By session id. */
  readonly clients: Map<string, OutdatedClient>
  migration: SlotMigration | undefined
}

/** What the key-slot lab has open: clients with outdated slot tables, and slots that move step by step. */
export class LabBenches {
  readonly #benches = new Map<string, Bench>()
  readonly #connections: Connections
  readonly #log: (line: string) => void

  constructor(connections: Connections, log: (line: string) => void) {
    this.#connections = connections
    this.#log = log
  }

  of(connectionId: string): Bench {
    const connection = this.#connections.get(connectionId)
    const known = this.#benches.get(connectionId)
    if (known !== undefined) return known
    const bench: Bench = { hands: connection.newClient(undefined), clients: new Map(), migration: undefined }
    this.#benches.set(connectionId, bench)
    connection.onClosed(() => {
      this.#benches.delete(connectionId)
      return closeBench(bench, connectionId, this.#log)
    })
    return bench
  }

  /** The client of one page. Its slot table is fresh at first. */
  async clientOf(connectionId: string, sessionId: string): Promise<OutdatedClient> {
    const { clients } = this.of(connectionId)
    const known = clients.get(sessionId)
    if (known !== undefined) return known
    const client = this.#connections.get(connectionId).newOutdatedClient()
    clients.set(sessionId, client)
    await refusing(client.makeTable('fresh'))
    return client
  }

  /** Chooses the slot to move, unless one is open already: that has to be finished or undone first. */
  planMigration({ connectionId, slot, toNodeId }: ValidArgument<'lab.migration.plan'>): SlotMigration {
    const bench = this.of(connectionId)
    const { info, watch } = this.#connections.get(connectionId)
    if (info.sandboxId === undefined) throw new Refusal('REFUSED', serviceMessages.labNeedsSandbox)
    if (bench.migration?.isOpen !== true)
      bench.migration = planned(() => new SlotMigration(slot, toNodeId, bench.hands, () => watch.topology))
    return bench.migration
  }

  async stepMigration(
    connectionId: string,
    step: ValidArgument<'lab.migration.step'>['step'],
  ): Promise<LabAnswers['lab.migration.step']> {
    this.#connections.getForChange(connectionId)
    const { migration } = this.of(connectionId)
    if (migration === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSlotChosen)
    const picture = await refusing(migration.take(step))
    this.#connections.expectChange(connectionId)
    return picture
  }

  /** Closes the lab clients of one page. An open slot stays open, because another page may finish or undo its migration. */
  closeOf(sessionId: string): void {
    for (const { clients } of this.#benches.values()) {
      clients.get(sessionId)?.close()
      clients.delete(sessionId)
    }
  }
}

/** Calls of the key-slot lab. */
export function labCalls(benches: LabBenches, connections: Connections): CallTable<keyof LabAnswers> {
  return {
    'lab.crc': ({ key }) => crcWalk(keyFromTyped(key)),
    'lab.names': ({ slot, prefix, count }) => namesForSlot(slot, prefix, count),
    'lab.commands': async ({ connectionId, lines }) => {
      const { hands } = benches.of(connectionId)
      return refusing(Promise.all(lines.map((line) => commandKeys(line, hands))))
    },
    'lab.skew': ({ connectionId, text }) =>
      skewOf(text, connectionId === undefined ? undefined : connections.get(connectionId)),
    'lab.table': async ({ connectionId, making }, { sessionId }) =>
      refusing((await benches.clientOf(connectionId, sessionId)).makeTable(making)),
    'lab.send': async ({ connectionId, line }, { sessionId }) => {
      const args = argumentsOf(line)
      const client = await benches.clientOf(connectionId, sessionId)
      const refusal = await refusing(client.refusalOf(args))
      if (refusal !== undefined) throw new Refusal('READ_ONLY', refusal)
      const trace = await refusing(client.send(args))
      return { trace, table: client.table }
    },
    'lab.migration.plan': async (choice) => refusing(benches.planMigration(choice).picture()),
    'lab.migration.state': async ({ connectionId }) => ({
      migration: await refusing(benches.of(connectionId).migration?.picture() ?? Promise.resolve(undefined)),
    }),
    'lab.migration.step': ({ connectionId, step }) => benches.stepMigration(connectionId, step),
  }
}

/** Undoes an open slot migration, because the app could no longer do that once the connection is closed. */
async function closeBench(
  { hands, clients, migration }: Bench,
  connectionId: string,
  log: (line: string) => void,
): Promise<void> {
  for (const client of clients.values()) client.close()
  try {
    if (migration?.isOpen === true) await migration.take('undo')
  } catch (failure) {
    log(`connection ${connectionId} closed with a slot left open: ${english(errorText(failure))}`)
  } finally {
    hands.close()
  }
}

/** Splits a typed line as redis-cli does. @throws Refusal for what the lab's client can't send */
function argumentsOf(line: string): string[] {
  const args = splitInlineArguments(bytesFromText(line))
  if (args === undefined || args.length === 0) throw new Refusal('BAD_REQUEST', serviceMessages.quotesUnmatched)
  if (isStreamCommand(args)) throw new Refusal('REFUSED', serviceMessages.answersForEver(asciiUpper(args[0]!)))
  return args
}

function planned(make: () => SlotMigration): SlotMigration {
  try {
    return make()
  } catch (failure) {
    if (failure instanceof MigrationRefusal) throw new Refusal('REFUSED', failure.text)
    throw failure
  }
}

function skewOf(text: string, connection: ConnectionEntry | undefined): LabAnswers['lab.skew'] {
  const keys = readable(() => keysOfList(textOfBrowser(text)))
  const shards = connection?.watch.topology?.shards.map(({ letter, slotCount }) => ({ shard: letter, slotCount })) ?? []
  return tagSkew(keys, shards, (slot) => connection?.watch.ownerOf(slot)?.shard)
}
