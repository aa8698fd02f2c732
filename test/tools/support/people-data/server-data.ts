import { Redis } from 'ioredis'
import { keyState, type KeyState, readCommand, type Reply } from './key-state.ts'
import type { PeopleKey } from './people-keys.ts'
import type { Words } from './people-values.ts'

/** A key that a node holds. */
export interface HeldKey {
  readonly name: Buffer
  readonly database: number
  /** What the node replied instead of showing it: a key in a slot that is not the node's. */
  readonly refusal: string | undefined
  readonly state: KeyState | undefined
}

const BATCH = 200
/** HPEXPIRETIME's word for it. */
const NO_SUCH_FIELD = -2
const NO_SUCH_KEY = -2

/** What one server holds, in all its databases; seen as it is there, whoever owns the slots. */
export class ServerData {
  readonly port: number
  private readonly connections: readonly Redis[]

  /** @param readOnly a replica shows its keys then */
  constructor(port: number, databases = 1, readOnly = false) {
    this.port = port
    this.connections = Array.from(
      { length: databases },
      (_, db) =>
        new Redis({ port, host: '127.0.0.1', db, enableReadyCheck: false, maxRetriesPerRequest: 50, readOnly }),
    )
    for (const connection of this.connections) connection.on('error', () => undefined) // Connecting is tried again; what fails for good rejects.
  }

  /** @throws at the first command that is refused */
  async write(keys: readonly PeopleKey[]): Promise<void> {
    for (const [database, connection] of this.connections.entries()) {
      const commands = keys.filter((key) => key.database === database).flatMap((key) => key.commands)
      for (let first = 0; first < commands.length; first += BATCH)
        await all(connection, commands.slice(first, first + BATCH))
    }
  }

  /** Every key there is, once. Those that expire between two questions may be in it or not. */
  async read(): Promise<HeldKey[]> {
    const held = await Promise.all(this.connections.map((connection, database) => readDatabase(connection, database)))
    return held.flat()
  }

  close(): void {
    for (const connection of this.connections) connection.disconnect()
  }
}

async function all(connection: Redis, commands: readonly Words[]): Promise<Reply[]> {
  const replies = await settled(connection, commands)
  const failed = replies.findIndex((reply) => reply instanceof Error)
  if (failed !== -1)
    throw new Error(`${commands[failed]!.map(String).join(' ').slice(0, 100)}: ${String(replies[failed])}`)
  return replies as Reply[]
}

async function settled(connection: Redis, commands: readonly Words[]): Promise<(Reply | Error)[]> {
  if (commands.length === 0) return []
  const pipeline = connection.pipeline()
  for (const [verb, ...words] of commands) pipeline.callBuffer(String(verb), ...words)
  const replies = (await pipeline.exec()) ?? []
  return replies.map(([error, reply]) => error ?? (reply as Reply))
}

async function readDatabase(connection: Redis, database: number): Promise<HeldKey[]> {
  const names = await scan(connection)
  const held: HeldKey[] = []
  for (let first = 0; first < names.length; first += BATCH)
    held.push(...(await readKeys(connection, database, names.slice(first, first + BATCH))))
  return held
}

async function scan(connection: Redis): Promise<Buffer[]> {
  const names = new Map<string, Buffer>()
  let cursor = '0'
  do {
    const [next, found] = (await connection.callBuffer('SCAN', cursor, 'COUNT', '2000')) as [Buffer, Buffer[]]
    for (const name of found) names.set(name.toString('latin1'), name)
    cursor = next.toString()
  } while (cursor !== '0')
  return [...names.values()]
}

async function readKeys(connection: Redis, database: number, names: readonly Buffer[]): Promise<HeldKey[]> {
  const facts = await readTypesAndExpiries(connection, names)
  const types = names.map((_, i) => (facts[2 * i] instanceof Error ? undefined : String(facts[2 * i])))
  const readable = names.flatMap((name, i) =>
    types[i] === undefined || types[i] === 'none' ? [] : [{ name, type: types[i], expiry: Number(facts[2 * i + 1]) }],
  )
  const values = await settled(
    connection,
    readable.map(({ name, type }) => readCommand(type, name)),
  )
  for (const [i, { name, type }] of readable.entries()) values[i] = await completed(connection, name, type, values[i]!)
  const fieldExpiries = await readFieldExpiries(
    connection,
    readable.filter(({ type }) => type === 'hash').map(({ name }) => name),
    values.filter((_, i) => readable[i]!.type === 'hash'),
  )
  const refused = names.flatMap((name, i) =>
    types[i] === undefined ? [{ name, database, refusal: String(facts[2 * i]), state: undefined }] : [],
  )
  const seen = readable.flatMap(({ name, type, expiry }, i): HeldKey[] => {
    const value = values[i]!
    if (value instanceof Error)
      return /no such key/i.test(value.message) ? [] : [{ name, database, refusal: value.message, state: undefined }]
    const expiries = fieldExpiries.get(name) ?? []
    const isOver =
      value === null ||
      expiry === NO_SUCH_KEY ||
      (type !== 'string' && (value as readonly Reply[]).length === 0) ||
      (expiries.length > 0 && expiries.every((one) => one === NO_SUCH_FIELD))
    return isOver
      ? []
      : [
          {
            name,
            database,
            refusal: undefined,
            state: keyState(type, value, expiry < 0 ? undefined : expiry, expiries),
          },
        ]
  })
  return [...refused, ...seen]
}

/** Two replies for each key. Before Redis 7.0 a server tells only how long a key has left. */
async function readTypesAndExpiries(connection: Redis, names: readonly Buffer[]): Promise<(Reply | Error)[]> {
  const facts = await settled(
    connection,
    names.flatMap((name) => [
      ['TYPE', name],
      ['PEXPIRETIME', name],
    ]),
  )
  if (!(facts[1] instanceof Error && facts[1].message.includes('unknown command'))) return facts
  const timed = await settled(
    connection,
    names.flatMap((name) => [['TIME'], ['PTTL', name]]),
  )
  return facts.map((fact, i) => {
    if (i % 2 === 0) return fact
    const [seconds, microseconds] = (timed[i - 1] as Buffer[]).map(Number) as [number, number]
    const leftMs = Number(timed[i])
    return leftMs < 0 ? leftMs : seconds * 1000 + Math.round(microseconds / 1000) + leftMs
  })
}

/** With what no single command tells: the vectors and attributes of a vector set, and where an array goes on. */
async function completed(connection: Redis, name: Buffer, type: string, value: Reply | Error): Promise<Reply | Error> {
  if (!Array.isArray(value) || value.length === 0) return value
  const items = value as readonly Reply[]
  if (type === 'array') {
    // ARNEXT says 0 of a key that has expired meanwhile.
    const [next, count] = await all(connection, [
      ['ARNEXT', name],
      ['EXISTS', name],
    ])
    return Number(count) === 0 ? null : [...items, next!]
  }
  if (type !== 'vectorset') return value
  const told = await all(
    connection,
    (items as readonly Buffer[]).flatMap((element) => [
      ['VEMB', name, element, 'RAW'],
      ['VGETATTR', name, element],
    ]),
  )
  // It has expired meanwhile.
  if (told.at(-2) === null) return null
  return items.map((element, i) => [element, told[2 * i]!, told[2 * i + 1]!])
}

/** By name; empty where the server has no such thing. */
async function readFieldExpiries(
  connection: Redis,
  names: readonly Buffer[],
  hashes: readonly (Reply | Error)[],
): Promise<ReadonlyMap<Buffer, readonly Reply[]>> {
  const asked = names.flatMap((name, i) => {
    const fields = Array.isArray(hashes[i]) ? (hashes[i] as Buffer[]).filter((_, at) => at % 2 === 0) : []
    return fields.length === 0 ? [] : [{ name, fields }]
  })
  const replies = await settled(
    connection,
    asked.map(({ name, fields }) => ['HPEXPIRETIME', name, 'FIELDS', fields.length, ...fields]),
  )
  return new Map(asked.map(({ name }, i) => [name, Array.isArray(replies[i]) ? (replies[i] as readonly Reply[]) : []]))
}
