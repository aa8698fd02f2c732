import { clusterReply } from './cluster-replies.ts'
import { keyReply } from './key-replies.ts'
import type { PaperCluster } from './paper-cluster.ts'
import { PaperStream, type Reply } from './paper-stream.ts'

/** What a connection has said before its next command. */
export interface Session {
  database: number
  isAsking: boolean
  queued: (readonly string[])[] | undefined
  /** All keys there were when it began to scan. */
  scanned: readonly string[]
}

interface Said {
  readonly words: RegExp
  readonly answer: () => Reply | undefined
  left: number
}

/** A server that keeps to the rules of Redis Cluster as far as operations touch on them. What it is, a test writes down. */
export class PaperNode {
  readonly nodeId: string
  readonly host: string
  readonly port: number
  readonly cluster: PaperCluster
  /** Whom it replicates. */
  primaryId: string | undefined
  epoch = 0
  /** Slots that it takes for its own. */
  readonly slots = new Set<number>()
  readonly migrating = new Map<number, string>()
  readonly importing = new Map<number, string>()
  /** Slots of which it has not heard who serves them, or believes something else; '' for nobody. */
  readonly beliefs = new Map<number, string>()
  readonly knows = new Set<string>()
  /** Nodes it was told to forget less than a minute ago. */
  readonly bans = new Set<string>()
  /** So many more looks it is in a handshake. */
  greetings = 0
  state = 'ok'
  info = 'redis_version:7.2.4'
  readonly config = new Map<string, string>()
  /** It takes no more keys. */
  isFull = false
  /** Those of newer servers that it has. */
  readonly commands = new Set<string>()
  /** Undefined for servers before 7.0. */
  libraries: Map<string, string> | undefined = new Map()
  isDown = false
  /** False for a node that operations cannot reach and know of by others alone. */
  isPlanned = true
  /** No cluster node. */
  isAlone = false
  /** All that it was told, but for questions. */
  readonly heard: string[] = []
  private readonly databases = new Map<number, Map<string, string>>()
  private readonly said: Said[] = []
  private readonly streams: PaperStream[] = []
  private tracker: PaperStream | undefined

  constructor(cluster: PaperCluster, nodeId: string, host: string, port: number) {
    this.cluster = cluster
    this.nodeId = nodeId
    this.host = host
    this.port = port
  }

  get name(): string {
    return `${this.host}:${this.port}`
  }

  get allKeys(): readonly string[] {
    return [...this.databases.values()].flatMap((keys) => [...keys.keys()])
  }

  keysIn(database = 0): Map<string, string> {
    const keys = this.databases.get(database) ?? new Map<string, string>()
    this.databases.set(database, keys)
    return keys
  }

  get sizes(): readonly (readonly [database: number, keyCount: number])[] {
    return [...this.databases].map(([database, keys]) => [database, keys.size])
  }

  empty(): void {
    this.databases.clear()
  }

  /**
   * Answers the next commands with these words in another way.
   * @param answer a reply, or what happens first; undefined then lets the node answer as ever
   */
  next(words: RegExp, answer: Reply | (() => Reply | undefined), times = 1): void {
    this.said.push({ words, answer: typeof answer === 'function' ? answer : () => answer, left: times })
  }

  connect(): PaperStream {
    const session: Session = { database: 0, isAsking: false, queued: undefined, scanned: [] }
    const stream: PaperStream = new PaperStream((command) => {
      if (command[1] === 'TRACKING') this.tracker = stream
      return this.isDown ? undefined : this.reply(command, session)
    })
    this.streams.push(stream)
    return stream
  }

  /** Sends a message to the connection that tracks changes. */
  tell(...message: readonly Reply[]): void {
    this.tracker?.tell(message)
  }

  /** Ends all its connections, and takes new ones. */
  hangUp(): void {
    for (const stream of this.streams) stream.destroy()
  }

  get openConnections(): number {
    return this.streams.filter(({ destroyed }) => !destroyed).length
  }

  private reply(command: readonly string[], session: Session): Reply | undefined {
    const { queued } = session
    if (queued === undefined) return this.carryOut(command, session)
    if (command[0] === 'EXEC') session.queued = undefined
    else queued.push(command)
    return session.queued === undefined ? this.carryOut(command, session, queued) : 'QUEUED'
  }

  private carryOut(
    command: readonly string[],
    session: Session,
    queued: readonly (readonly string[])[] = [],
  ): Reply | undefined {
    const text = command.join(' ')
    const said = this.said.find(({ words, left }) => left > 0 && words.test(text))
    if (said !== undefined) said.left--
    return said?.answer() ?? (text === 'EXEC' ? this.execute(queued, session) : this.answer(command, session))
  }

  private answer(command: readonly string[], session: Session): Reply | undefined {
    const [verb = '', ...args] = command
    switch (verb) {
      case 'MULTI':
        session.queued = []
        return 'OK'
      case 'SHUTDOWN':
        this.heard.push(command.join(' '))
        this.isDown = true
        return undefined
      case 'SELECT':
        session.database = Number(args[0])
        return 'OK'
      case 'INFO':
        // Only the source of an import is asked this.
        if (args[0] === 'cluster' && !this.info.includes('cluster_enabled')) return 'cluster_enabled:0'
        return args[0] === 'keyspace'
          ? this.sizes.map(([database, count]) => `db${database}:keys=${count},expires=0`).join('\r\n')
          : this.info
      case 'CONFIG':
        if (args[0] === 'GET') return this.config.has(args[1]!) ? [args[1]!, this.config.get(args[1]!)!] : []
        if (args[0] !== 'SET') return new Error(`ERR unknown subcommand '${args[0]}'.`)
        this.config.set(args[1]!, args[2]!)
        return 'OK'
      case 'COMMAND':
        return args.slice(1).map((name) => (this.commands.has(name) ? [name] : null))
      case 'FUNCTION':
        return this.functionReply(args)
      case 'CLUSTER':
        return clusterReply(this, args)
      default:
        return keyReply(this, command, session)
    }
  }

  private execute(queued: readonly (readonly string[])[], session: Session): Reply | undefined {
    if (queued.every(([verb, how]) => verb === 'DBSIZE' || how === 'COUNTKEYSINSLOT'))
      return queued.map((one) => this.carryOut(one, session) ?? null)
    this.heard.push('MULTI')
    // Here they are all about the cluster, and say of which slots.
    if (
      queued.some(([verb, how = '', ...slots]) => verb !== 'CLUSTER' || (how.endsWith('SLOTS') && slots.length === 0))
    )
      return new Error('EXECABORT Transaction discarded because of previous errors.')
    const replies = queued.map((one) => this.carryOut(one, session) ?? null)
    this.heard.push('EXEC')
    // Valkey 8 and later assert that no transaction has it.
    if (this.info.includes('valkey') && queued.some(([, verb]) => verb === 'SETSLOT')) this.isDown = true
    return this.isDown ? undefined : replies
  }

  private functionReply([verb = '', text = '']: readonly string[]): Reply {
    const { libraries } = this
    if (libraries === undefined) return new Error(`ERR unknown command 'FUNCTION', with args beginning with: '${verb}'`)
    if (verb === 'LIST')
      return [...libraries].map(([name, code]) => [
        'library_name',
        name,
        'engine',
        'LUA',
        ...(text === 'WITHCODE' ? ['library_code', code] : []),
      ])
    if (verb === 'DUMP' || verb === 'RESTORE') return new Error(`ERR unknown subcommand '${verb}'`)
    this.heard.push(`FUNCTION ${verb} ${text}`)
    if (verb === 'DELETE') return libraries.delete(text) ? 'OK' : new Error('ERR Library not found')
    const name = /name=(\w+)/.exec(text)![1]!
    if (libraries.has(name)) return new Error(`ERR Library '${name}' already exists`)
    libraries.set(name, text)
    return 'OK'
  }
}
