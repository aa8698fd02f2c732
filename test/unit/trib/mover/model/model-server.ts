import { createHash } from 'node:crypto'
import { keySlot } from '../../../../../src-main/shared/key-slot.ts'
import { fingerprint } from '../../../../../src-main/trib/mover/fingerprint.ts'
import { HAND_OVER_SAME_SCRIPT } from '../../../../../src-main/trib/mover/hand-over-script.ts'
import { ModelSlots } from './model-slots.ts'
import { payloadOf, textOf } from './payload.ts'
import { type Answer, failed, isError, OK, type Reply } from './reply.ts'

/** What one connection has chosen. */
export interface Session {
  database: number
  isAsking: boolean
  transaction: string[][] | undefined
  /** Sends a reply that no command asked for. */
  readonly push?: (reply: Reply) => void
}

interface Rule {
  readonly words: RegExp
  /** Undefined lets the server answer as it would. */
  readonly answer: (command: string) => Answer | undefined
  times: number
}

/** The only ones that these commands have here. */
const SUBCOMMANDS: Readonly<Record<string, string>> = { CONFIG: 'GET', MEMORY: 'USAGE', DEBUG: 'DIGEST-VALUE' }

type Handler = (args: string[], session: Session) => Reply

/**
 * A primary as trib meets it: keys that are strings, slots, and the commands that a move takes, with the refusals of redis-server. It lives in
 * the test's own memory, so a test may look into it and change it at any moment.
 */
export class ModelServer {
  readonly nodeId: string
  readonly port: number
  readonly slots: ModelSlots
  role: 'master' | 'slave' = 'master'
  /** Of a replica. */
  primaryId = '-'
  clusterState = 'ok'
  /** By database. */
  readonly databases = new Map<number, Map<string, string>>([[0, new Map()]])
  /** CONFIG GET. */
  readonly settings = new Map<string, string>()
  /** INFO server. */
  facts = 'redis_version:7.2.4\r\nrun_id:1'
  /** MEMORY USAGE, where it is not what the text takes. */
  readonly sizes = new Map<string, number>()
  /** All commands but questions about the cluster, each as one line. */
  readonly heard: string[] = []
  /** The field ping-sent of its lines about others. */
  pingSentAtMs = 0
  private readonly subscribers = new Map<string, Session>()
  private readonly rules: Rule[] = []
  private readonly others: () => readonly ModelServer[]

  constructor(index: number, others: () => readonly ModelServer[]) {
    this.nodeId = 'abcdef'[index]!.repeat(40)
    this.port = 7000 + index
    this.slots = new ModelSlots(this.nodeId)
    this.others = others
  }

  /** Lets a test answer the next `times` commands with these words, or do something before the server answers. Earlier rules go first. */
  when(words: RegExp, answer: Rule['answer'], times = 1): void {
    this.rules.push({ words, answer, times })
  }

  heardOf(words: RegExp): string[] {
    return this.heard.filter((command) => words.test(command))
  }

  keys(database = 0): Map<string, string> {
    let keys = this.databases.get(database)
    if (keys === undefined) this.databases.set(database, (keys = new Map()))
    return keys
  }

  keysIn(slot: number, database = 0): string[] {
    return [...this.keys(database).keys()].filter((key) => keySlot(key) === slot)
  }

  answer(command: string[], session: Session): Answer {
    // Part of connecting, like the handshake.
    if (command[1] !== 'MYID') this.heard.push(command.join(' '))
    if (session.transaction === undefined || command[0] === 'EXEC') return this.react(command, session)
    session.transaction.push(command)
    return { line: '+QUEUED' }
  }

  private react(command: string[], session: Session): Answer {
    const text = command.join(' ')
    const rule = this.rules.find(({ words, times }) => times > 0 && words.test(text))
    if (rule !== undefined) rule.times--
    return rule?.answer(text) ?? this.run(command, session)
  }

  private run([name = '', ...args]: string[], session: Session): Reply {
    if (name in SUBCOMMANDS && args[0] !== SUBCOMMANDS[name]) return failed(`ERR unknown subcommand '${args[0]}'`)
    const handler = this.handlers[name]
    const reply = handler === undefined ? failed(`ERR unknown command '${name}'`) : handler(args, session)
    if (name !== 'ASKING') session.isAsking = false
    return reply
  }

  private readonly handlers: Readonly<Record<string, Handler>> = {
    AUTH: () => OK,
    CLIENT: ([word]) => (word === 'LIST' ? 'id=1 addr=127.0.0.1:1 name=slotscope-trib:model age=0\n' : OK),
    SELECT: ([database], session) => {
      if (Number(database) >= Number(this.settings.get('cluster-databases') ?? 1))
        return failed('ERR DB index is out of range')
      session.database = Number(database)
      return OK
    },
    ASKING: (_, session) => {
      session.isAsking = true
      return OK
    },
    MULTI: (_, session) => {
      session.transaction = []
      return OK
    },
    EXEC: (_, session) => {
      const queued = session.transaction ?? []
      session.transaction = undefined
      return queued.map((command) => this.react(command, session) as Reply)
    },
    SUBSCRIBE: ([channel = ''], session) => {
      this.subscribers.set(channel, session)
      return ['subscribe', channel, 1]
    },
    PUBLISH: ([channel = '', message = '']) => {
      for (const { subscribers } of this.others()) subscribers.get(channel)?.push?.(['message', channel, message])
      return 0
    },
    TIME: () => ['1700000000', '0'],
    CONFIG: ([, name = '']) => (this.settings.has(name) ? [name, this.settings.get(name)!] : []),
    INFO: ([section]) => this.info(section),
    CLUSTER: ([word = '', ...args], session) => this.cluster(word, args, session),
    DBSIZE: (_, { database }) => this.keys(database).size,
    EXISTS: (keys, session) =>
      this.gate(keys, session) ?? keys.filter((key) => this.keys(session.database).has(key)).length,
    DEL: (keys, session) =>
      this.gate(keys, session) ?? keys.filter((key) => this.keys(session.database).delete(key)).length,
    MGET: (keys, session) =>
      this.gate(keys, session) ?? keys.map((key) => this.keys(session.database).get(key) ?? null),
    TYPE: ([key = ''], session) =>
      this.gate([key], session) ?? { line: this.keys(session.database).has(key) ? '+string' : '+none' },
    MEMORY: ([, key = ''], session) =>
      this.gate([key], session) ?? this.sizes.get(key) ?? this.keys(session.database).get(key)?.length ?? null,
    PTTL: ([key = ''], session) => this.gate([key], session) ?? (this.keys(session.database).has(key) ? -1 : -2),
    DUMP: ([key = ''], session) => {
      const text = this.keys(session.database).get(key)
      return this.gate([key], session) ?? (text === undefined ? null : payloadOf(text))
    },
    DEBUG: ([, ...keys], { database }) =>
      keys.map((key) => (this.keys(database).has(key) ? sha1(this.keys(database).get(key)!) : '0'.repeat(40))),
    'RESTORE-ASKING': ([key = '', ttl, payload = ''], session) => {
      const refusal = this.gate([key], { ...session, isAsking: true })
      if (refusal !== undefined) return refusal
      if (this.keys(session.database).has(key)) return failed('BUSYKEY Target key name already exists.')
      // It has ended before anybody can look.
      if (ttl !== '1') this.keys(session.database).set(key, textOf(payload))
      return OK
    },
    MIGRATE: (args, session) => this.migrate(args, session),
    EVAL: (args, session) => this.handOver(args, session),
  }

  private cluster(word: string, [first = '', ...more]: string[], { database }: Session): Reply {
    const slot = Number(first)
    if (word === 'NODES')
      return this.others()
        .map((node) => this.lineOf(node))
        .join('')
    if (word === 'INFO') return `cluster_state:${this.clusterState}\r\ncluster_current_epoch:99\r\n`
    if (word === 'COUNTKEYSINSLOT') return this.keysIn(slot, database).length
    if (word === 'GETKEYSINSLOT') return this.keysIn(slot, database).slice(0, Number(more[0]))
    if (word === 'DELSLOTS') {
      for (const one of [first, ...more]) this.slots.owners.delete(Number(one))
      return OK
    }
    if (word !== 'SETSLOT') return failed(`ERR unknown subcommand '${word}'`)
    if (this.role === 'slave') return failed('ERR Please use SETSLOT only with masters.')
    return this.slots.set(
      slot,
      more,
      [...this.databases.keys()].reduce((sum, one) => sum + this.keysIn(slot, one).length, 0),
    )
  }

  /** Of CLUSTER NODES. */
  lineOf(node: ModelServer): string {
    return `${node.nodeId} 127.0.0.1:${node.port}@1${node.port} ${node === this ? 'myself,' : ''}${node.role} ${node.primaryId} ${node === this ? 0 : this.pingSentAtMs} 0 ${node.port - 6999} connected ${this.slots.wordsOf(node.nodeId)}\n`
  }

  private info(section: string | undefined): string {
    if (section === 'server') return `${this.facts}\r\n`
    if (section === 'memory')
      return `used_memory_dataset:${[...this.sizes.values()].reduce((sum, size) => sum + size, 0)}\r\n`
    return [...this.databases]
      .map(([database, keys]) => (keys.size === 0 ? '' : `db${database}:keys=${keys.size},expires=0,avg_ttl=0\r\n`))
      .join('')
  }

  /** @returns where a client is sent for these keys; undefined when it may stay */
  private gate(keys: readonly string[], { database, isAsking }: Session): Reply | undefined {
    const slot = keySlot(keys[0]!)
    const portOf = (nodeId: string | undefined): number | undefined =>
      this.others().find((node) => node.nodeId === nodeId)?.port
    if (keys.some((key) => keySlot(key) !== slot))
      return failed("CROSSSLOT Keys in request don't hash to the same slot")
    if (!this.slots.owns(slot))
      return isAsking && this.slots.importing.has(slot)
        ? undefined
        : failed(`MOVED ${slot} 127.0.0.1:${portOf(this.slots.owners.get(slot))}`)
    const isMissing = keys.some((key) => !this.keys(database).has(key))
    return isMissing && this.slots.migrating.has(slot)
      ? failed(`ASK ${slot} 127.0.0.1:${portOf(this.slots.migrating.get(slot))}`)
      : undefined
  }

  private migrate(args: string[], session: Session): Reply {
    const [host, port, , database] = args
    const at = args.indexOf('KEYS')
    if (at === args.length - 1) return failed('ERR syntax error')
    const keys = args.slice(at + 1).filter((key) => this.keys(session.database).has(key))
    if (keys.some((key) => keySlot(key) !== keySlot(keys[0]!)))
      return failed("CROSSSLOT Keys in request don't hash to the same slot")
    if (keys.length === 0) return { line: '+NOKEY' }
    const target = this.others().find((node) => host === '127.0.0.1' && node.port === Number(port))
    if (target === undefined) return failed('IOERR error or timeout connecting to the client')
    const there = { database: Number(database), isAsking: true, transaction: undefined }
    const refusals = keys.flatMap((key) => {
      if (args.slice(0, at).includes('REPLACE')) target.keys(there.database).delete(key)
      const reply = target.run(['RESTORE-ASKING', key, '0', payloadOf(this.keys(session.database).get(key)!)], there)
      if (!isError(reply)) this.keys(session.database).delete(key)
      return isError(reply) ? [reply.line.slice(1)] : []
    })
    return refusals.length === 0 ? OK : failed(`ERR Target instance replied with error: ${refusals[0]}`)
  }

  /** What the first script does, of which the second is but the careful form. */
  private handOver([script, , slot, owner, count, digest]: string[], session: Session): Reply {
    if (script !== HAND_OVER_SAME_SCRIPT) return failed('ERR this script is not known here')
    const keys = this.keysIn(Number(slot), session.database)
    const values = keys.map((key) => this.keys(session.database).get(key)!)
    if (keys.length !== Number(count) || fingerprint(keys, values, []) !== digest) return null
    this.slots.set(Number(slot), ['MIGRATING', owner!], keys.length)
    return keys.filter((key) => this.keys(session.database).delete(key)).length
  }
}

function sha1(text: string): string {
  return createHash('sha1').update(text, 'latin1').digest('hex')
}
