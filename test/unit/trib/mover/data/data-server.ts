import type { Bytes } from '../../../../../src-main/shared/bytes.ts'
import type { CommandContext } from '../../../../../src-main/engine/commands/context.ts'
import { dumpCommand } from '../../../../../src-main/engine/commands/persistence/dump.ts'
import { restoreAskingCommand } from '../../../../../src-main/engine/commands/persistence/restore-asking.ts'
import { valueDigest } from '../../../../../src-main/engine/commands/server/helpers/debug/digest.ts'
import { CommandTable } from '../../../../../src-main/engine/commands/table.ts'
import { keySlot, SLOT_COUNT } from '../../../../../src-main/shared/key-slot.ts'
import { Keyspace } from '../../../../../src-main/engine/keyspace/keyspace.ts'
import { ReplyError } from '../../../../../src-main/engine/reply-error.ts'
import { ReplyWriter } from '../../../../../src-main/resp/reply-writer.ts'
import { dataCommands, SeededRandom, TestClock } from '../../../engine/commands/differential/embedded-executor.ts'
import { array, bulk, failed, integer, OK } from './replies.ts'
import { DataScripts } from './data-scripts.ts'

const commands = new CommandTable([...dataCommands, dumpCommand, restoreAskingCommand])

/** What happens before a command is answered. A reply given here takes the place of the server's; 'lost' ends the connection. */
type Act = (command: readonly Bytes[]) => Bytes | 'lost' | undefined | void

interface Rule {
  readonly words: RegExp
  readonly act: Act
  times: number
}

/** A connection that has said ASKING speaks for the next command. */
export interface Session {
  isAsking: boolean
}

/**
 * A primary with a real keyspace and real scripts, as far as moving slots asks for it. It lives in this process without a socket, so that a test
 * may look into it and change it at any moment.
 */
export class DataServer {
  readonly clock = new TestClock()
  readonly db: Keyspace
  readonly nodeId: string
  readonly port: number
  /** Who owns each slot, by this server's word. */
  readonly owners = new Map<number, string>()
  readonly migrating = new Map<number, string>()
  readonly importing = new Map<number, string>()
  /** Of a replica: whose it is. */
  primaryId: string | undefined
  clusterState = 'ok'
  /** INFO server. */
  facts = 'redis_version:7.2.4\r\nrun_id:first\r\n'
  /** All that it was asked, each command as one line. */
  readonly heard: Bytes[] = []
  private readonly others: () => readonly DataServer[]
  private readonly rules: Rule[] = []
  private readonly reply = new ReplyWriter()
  private readonly context: CommandContext
  private readonly scripts: DataScripts

  constructor(letter: string, port: number, others: () => readonly DataServer[]) {
    this.nodeId = letter.repeat(40)
    this.port = port
    this.others = others
    this.clock.set(1_800_000_000_000)
    this.db = new Keyspace(this.clock, { expired: () => undefined })
    const node = {
      clock: this.clock,
      databases: [this.db],
      random: new SeededRandom(port),
      migrationTargets: { keysUnderWay: new Map() },
      stats: { lazilyFreedValues: 0, expiredFields: 0, countLookups: () => undefined },
      config: { get: () => '512' },
      debugSwitches: {},
      blockedClients: { touched: () => undefined },
      tracking: { flushing: (flush: () => void) => flush() },
      log: () => undefined,
      outputLimits: { hardBytes: () => Infinity },
    }
    this.context = {
      client: { lastCommand: '' },
      node,
      reply: this.reply,
      db: this.db,
      nowMs: 0,
      propagateAs: undefined,
    } as unknown as CommandContext
    this.scripts = new DataScripts(this.clock, (command) => this.answer(command, { isAsking: false }))
  }

  /** Lets something happen before the next command with these words (separated by spaces), or the next `times`. */
  when(words: RegExp, act: Act, times = 1): void {
    this.rules.push({ words, act, times })
  }

  /** Runs a command whoever owns its slot. @returns what goes over the wire */
  run(...command: readonly Bytes[]): Bytes {
    Object.assign(this.context, { nowMs: this.clock.nowMs(), propagateAs: undefined })
    try {
      commands.lookup(command).spec.run!(this.context, command)
    } catch (error) {
      if (!(error instanceof ReplyError)) throw error
      this.reply.take()
      return failed(error.message)
    }
    return this.reply.take()
  }

  keysIn(slot: number): Bytes[] {
    return [...this.db.slots.keysIn(slot)]
  }

  serve(command: readonly Bytes[], session: Session): Bytes | 'lost' {
    const text = command.join(' ')
    // Part of connecting, like the handshake.
    if (text !== 'CLUSTER MYID') this.heard.push(text)
    const rule = this.rules.find(({ words, times }) => times > 0 && words.test(text))
    if (rule !== undefined) rule.times--
    return rule?.act(command) ?? this.answer(command, session)
  }

  private answer(command: readonly Bytes[], session: Session): Bytes {
    const [name = '', first = ''] = command
    const { isAsking } = session
    session.isAsking = name === 'ASKING'
    if (name === 'ASKING') return OK
    if (name === 'CLIENT') return first === 'LIST' ? bulk('id=1 addr=127.0.0.1:1 name=slotscope-trib:data age=0\n') : OK
    if (name === 'INFO') return bulk(this.info(first))
    if (name === 'TIME')
      return array([String(Math.floor(this.clock.nowMs() / 1000)), String((this.clock.nowMs() % 1000) * 1000)])
    if (name === 'CONFIG')
      return array(first === 'GET' && command[2] === 'cluster-databases' ? ['cluster-databases', '1'] : [])
    if (name === 'DEBUG') return array(command.slice(2).map((key) => valueDigest(this.db, key)))
    if (name === 'CLUSTER') return this.cluster(command.slice(1))
    if (name === 'EVAL') return this.scripts.run(command)
    if (name === 'MIGRATE') return this.migrate(command)
    return this.redirection(keysOf(command), isAsking || name === 'RESTORE-ASKING') ?? this.run(...command)
  }

  private info(section: Bytes): Bytes {
    if (section === 'server') return this.facts
    return section === 'keyspace' && this.db.size > 0
      ? `db0:keys=${this.db.size},expires=${this.db.slots.expiries.count},avg_ttl=0\r\n`
      : ''
  }

  /** Where a client is sent for these keys; undefined when it may stay. */
  private redirection(keys: readonly Bytes[], isAsking: boolean): Bytes | undefined {
    if (keys.length === 0) return undefined
    const slot = keySlot(keys[0]!)
    const portOf = (nodeId: string | undefined): number =>
      this.others().find((node) => node.nodeId === nodeId)?.port ?? 0
    if (this.owners.get(slot) !== this.nodeId)
      return isAsking && this.importing.has(slot)
        ? undefined
        : failed(`MOVED ${slot} 127.0.0.1:${portOf(this.owners.get(slot))}`)
    return this.migrating.has(slot) && keys.some((key) => !this.db.has(key))
      ? failed(`ASK ${slot} 127.0.0.1:${portOf(this.migrating.get(slot))}`)
      : undefined
  }

  private cluster([word, first = '', state = '', nodeId = '']: readonly Bytes[]): Bytes {
    const slot = Number(first)
    if (word === 'NODES')
      return bulk(
        this.others()
          .map((node) => this.lineOf(node))
          .join(''),
      )
    if (word === 'INFO') return bulk(`cluster_state:${this.clusterState}\r\n`)
    if (!/^(COUNTKEYSINSLOT|GETKEYSINSLOT|SETSLOT)$/.test(word ?? '')) return OK
    if (!(slot >= 0 && slot < SLOT_COUNT)) return failed('ERR Invalid or out of range slot')
    if (word === 'COUNTKEYSINSLOT') return integer(this.keysIn(slot).length)
    if (word === 'GETKEYSINSLOT') return array(this.keysIn(slot).slice(0, Number(state)))
    if (state === 'MIGRATING' && this.owners.get(slot) !== this.nodeId)
      return failed(`ERR I'm not the owner of hash slot ${slot}`)
    if (state === 'IMPORTING' && this.owners.get(slot) === this.nodeId)
      return failed(`ERR I'm already the owner of hash slot ${slot}`)
    this.migrating.delete(slot)
    this.importing.delete(slot)
    if (state === 'MIGRATING') this.migrating.set(slot, nodeId)
    if (state === 'IMPORTING') this.importing.set(slot, nodeId)
    if (state === 'NODE') this.owners.set(slot, nodeId)
    return OK
  }

  private lineOf(node: DataServer): string {
    const slots = [...this.owners].flatMap(([slot, owner]) => (owner === node.nodeId ? [slot] : []))
    const open =
      node === this
        ? [
            ...[...this.migrating].map(([slot, to]) => `[${slot}->-${to}]`),
            ...[...this.importing].map(([slot, from]) => `[${slot}-<-${from}]`),
          ]
        : []
    const role = node.primaryId === undefined ? 'master -' : `slave ${node.primaryId}`
    return `${node.nodeId} 127.0.0.1:${node.port}@1${node.port} ${node === this ? 'myself,' : ''}${role} 0 0 1 connected ${[...slots, ...open].join(' ')}\n`
  }

  private migrate(command: readonly Bytes[]): Bytes {
    const target = this.others().find(({ port }) => String(port) === command[2])
    const options = command.slice(6, command.indexOf('KEYS'))
    const keys = command.slice(command.indexOf('KEYS') + 1).filter((key) => this.db.has(key))
    if (keys.length === 0) return '+NOKEY\r\n'
    if (target === undefined) return failed('IOERR error or timeout connecting to the client')
    for (const key of keys) {
      if (options.includes('REPLACE')) target.db.delete(key)
      const endsAtMs = this.db.expiresAtMs(key)
      const payload = this.run('DUMP', key)
        .replace(/^\$\d+\r\n/, '')
        .slice(0, -2)
      const reply = target.answer(
        ['RESTORE-ASKING', key, String(endsAtMs ?? 0), payload, ...(endsAtMs === undefined ? [] : ['ABSTTL'])],
        { isAsking: true },
      )
      if (reply !== OK) return failed(`ERR Target instance replied with error: ${reply.slice(1, -2)}`)
      this.db.delete(key)
    }
    return OK
  }
}

function keysOf(command: readonly Bytes[]): Bytes[] {
  try {
    return commands.keyIndexes(commands.lookup(command).spec, command, true).map((index) => command[index]!)
  } catch (error) {
    if (error instanceof ReplyError) return []
    throw error
  }
}
