import { asciiLower, asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { ProtocolError, RequestDecoder } from '../../resp/request-decoder.ts'
import { bytesFromText } from '../../shared/text.ts'
import { formatAddress } from '../../shared/address.ts'
import type { CommandTable } from '../../client/commands/command-table.ts'
import { commandText } from '../../client/commands/command-text.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { credentialsOf } from '../../client/credentials.ts'
import { isPlain, type Request, SlotPipeline } from '../../client/router/slot-pipeline.ts'
import { connectFailureLine } from '../connect-failure-line.ts'
import type { PipeTally } from './pipe-tally.ts'
import { ToolFailure, type ToolRun } from './tool.ts'
import { toolNodes } from './tool-nodes.ts'

type Command = readonly Bytes[]

/** Later commands may depend on these at any node. */
const FOR_ALL_PRIMARIES = /^(script load$|function (load|restore)$|wait |waitaof )/
/** They make no sense over several connections, or don't have exactly one reply. */
const UNFIT = /^(client reply$|script debug$|([ps]?(un)?subscribe|monitor|p?sync|replconf|watch|asking|hello|reset) )/
/** Their first argument has a slot, although it is no key. */
const BY_CHANNEL = 'spublish'

/** --pipe for a cluster: reads the commands, and sends each to the owner of its slot. A command without keys waits for all before it. */
export class ClusterPipe {
  private readonly run: ToolRun
  private readonly tally: PipeTally
  private readonly table: CommandTable
  private readonly pipeline: SlotPipeline
  private readonly timeoutMs: number | undefined
  private waiting: Request[] = []
  /** The batch that is on its way while the next one is read. */
  private sending: Promise<void> = Promise.resolve()
  private transaction: Command[] | undefined
  /** How many commands have been answered or reported. Those after them were not sent. */
  private doneCount = 0

  private constructor(run: ToolRun, tally: PipeTally, table: CommandTable) {
    this.run = run
    this.tally = tally
    this.table = table
    this.timeoutMs = run.options.pipeTimeoutSeconds * 1000 || undefined
    this.pipeline = new SlotPipeline(run.client.host, {
      seed: run.client.current,
      retryTimeoutMs: this.timeoutMs ?? Infinity,
      replyTimeoutMs: this.timeoutMs,
      signal: run.signal,
    })
  }

  /** @throws ToolFailure */
  static async open(run: ToolRun, tally: PipeTally): Promise<ClusterPipe> {
    const table = await run.client.commandTable()
    if (table.size === 0)
      throw new ToolFailure(
        '--pipe finds the keys of commands with COMMAND, which this user may not send. --this-node sends everything to one node.',
      )
    await run.client.host.refreshSlots()
    return new ClusterPipe(run, tally, table)
  }

  /** If it has to stop early, it says why and where. */
  async send(input: AsyncIterable<Buffer>): Promise<void> {
    try {
      await this.read(input)
      this.tally.allSent()
      await this.sending
      this.tally.allAnswered()
    } catch (error) {
      await this.sending
      this.tally.error(`${this.causeOf(error)}\nNothing after command ${this.doneCount} was sent.`)
    }
  }

  private causeOf(error: unknown): Bytes {
    if (this.run.signal.aborted) return 'Stopped.'
    if (error instanceof ToolFailure) return error.message
    return error instanceof ProtocolError
      ? `The input is neither RESP nor commands in lines: ${error.message}`
      : connectFailureLine(error)
  }

  private async read(input: AsyncIterable<Buffer>): Promise<void> {
    const decoder = new RequestDecoder()
    for await (const chunk of input) await this.readChunk(decoder, chunk)
    // The last line may lack its end. A value in RESP that lacks bytes must not get these in their place.
    if (decoder.argumentBytes === 0) await this.readChunk(decoder, Buffer.from('\r\n'))
    if (decoder.argumentBytes + decoder.pendingBytes > 0)
      throw new ToolFailure('The input ends in the middle of a command.')
    if (this.transaction !== undefined) throw new ToolFailure('The input ends in the middle of a transaction.')
  }

  private async readChunk(decoder: RequestDecoder, chunk: Buffer): Promise<void> {
    decoder.push(chunk)
    try {
      for (let args = decoder.next(); args !== undefined; args = decoder.next()) {
        const key =
          this.transaction === undefined && isPlain(args, this.table) ? this.table.keysOf(args)?.[0] : undefined
        if (key === undefined) await this.takeOther(args)
        else this.waiting.push({ commands: [args], slot: keySlot(key), mayBundle: true })
      }
    } finally {
      // What came before a faulty command is sent, as a single server would have run it.
      await this.sendWaiting()
    }
  }

  private async takeOther(args: Command): Promise<void> {
    const name = asciiLower(args[0]!)
    const isUnfit =
      UNFIT.test(firstWords(args)) || (this.transaction !== undefined && ['select', 'auth', 'quit'].includes(name))
    if (isUnfit)
      throw new ToolFailure(
        `${asciiUpper(name)} can't be piped into a cluster${this.transaction === undefined ? '' : ' in a transaction'}.`,
      )
    if (name === 'multi') this.transaction ??= []
    this.transaction?.push(args)
    if (this.transaction !== undefined && name !== 'exec' && name !== 'discard') return
    const commands = this.transaction ?? [args]
    this.transaction = undefined
    const key = await this.firstKeyOf(commands)
    if (key === undefined) await this.sendKeyless(commands)
    else this.waiting.push({ commands, slot: keySlot(key), mayBundle: false })
  }

  private async firstKeyOf(commands: readonly Command[]): Promise<Bytes | undefined> {
    for (const args of commands) {
      const key =
        asciiLower(args[0]) === BY_CHANNEL
          ? args[1]
          : this.table.has(args)
            ? (await this.run.client.keysOf(args))[0]
            : undefined
      if (key !== undefined) return key
    }
    return undefined
  }

  private async sendWaiting(): Promise<void> {
    if (this.waiting.length === 0) return
    const requests = this.waiting.splice(0)
    await this.untilAnswered()
    this.sending = this.pipeline.send(requests).then(() => {
      for (const request of requests) this.report(request)
      this.tally.showProgress()
    })
  }

  private async untilAnswered(): Promise<void> {
    await this.sending
    this.run.signal.throwIfAborted()
    if (this.pipeline.hasGivenUp) throw new ToolFailure('A part of the cluster is out of reach.')
  }

  private async sendKeyless(commands: readonly Command[]): Promise<void> {
    await this.sendWaiting()
    await this.untilAnswered()
    const { client } = this.run
    const args = commands[0]!
    const nodes = FOR_ALL_PRIMARIES.test(firstWords(args)) ? (await toolNodes(this.run)).addresses : [client.current]
    const connections = await Promise.all(nodes.map((node) => client.host.connectionTo(node)))
    const answers = await Promise.all(
      connections.map((connection) => connection.pipeline(commands, this.timeoutMs)),
    ).catch((failure: unknown) => {
      if (failure instanceof ConnectFailure) this.report({ commands, outcome: { kind: 'unanswered', failure } })
      throw failure
    })
    const replies = answers.find(([first]) => first!.type === 'error') ?? answers[0]!
    this.report({ commands, outcome: { kind: 'answered', replies, node: client.current } })
    this.followUp(args, replies[0]!)
  }

  private followUp(args: Command, reply: RespValue): void {
    const { client } = this.run
    const name = asciiLower(args[0]!)
    if (reply.type === 'error') {
      if (name === 'select') throw new ToolFailure('The commands after it would write to the wrong database.')
    } else if (name === 'select') client.setDb(Number(args[1]))
    else if (name === 'auth') client.setCredentials(credentialsOf(args))
    else if (name === 'quit') client.disconnect()
    else if (name === 'flushall' || name === 'flushdb')
      this.run.problem(`Warning: ${asciiUpper(name)} went to ${formatAddress(client.current)} only.\n`)
  }

  private report({ commands, outcome }: Pick<Request, 'commands' | 'outcome'>): void {
    for (let index = 0; index < commands.length; index++) {
      this.doneCount++
      if (outcome!.kind !== 'answered') {
        this.tellFailed(
          `${connectFailureLine(outcome!.failure)}; ${outcome!.kind === 'unsent' ? 'not sent' : 'it may have run'}`,
          commands[index]!,
        )
        continue
      }
      this.tally.replyCount++
      // What a command in a transaction has done is in the reply to EXEC.
      const last = outcome!.replies.at(-1)!
      const reply =
        (commands.length > 1 && last.type === 'array' ? last.items[index - 1] : undefined) ?? outcome!.replies[index]!
      if (reply.type === 'error') this.tellFailed(reply.message, commands[index]!)
    }
  }

  private tellFailed(cause: Bytes, args: Command): void {
    this.tally.error(`${cause} (command ${this.doneCount}: ${bytesFromText(commandText(args))})`)
  }
}

function firstWords([name, second = '']: Command): Bytes {
  return asciiLower(`${name} ${second}`)
}
