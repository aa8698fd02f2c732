import { isRedirect, classifyError } from '../../client/classify-error.ts'
import type { ErrorReply } from '../../client/local-error.ts'
import { clientMessages } from '../../client/messages.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { AppError } from '../../shared/error.ts'
import { isCoded, type Message } from '../../shared/message.ts'
import { textFromBytes } from '../../shared/text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { type Routed, sendRouted } from '../../topology/connections/routed.ts'
import { valueMessages } from '../messages/value.ts'

export type Command = readonly Bytes[]

/** What servers put around an error that arose in a script. */
const SCRIPT_WORDS = /^ERR Error running script .*@user_script: ?\d+: -?| script: ([\da-f]{40}, )?on @user_script.*$/g

/** What was asked for can't be done, and nothing was changed. */
export class ValueRefusal extends AppError {
  override readonly name = 'ValueRefusal'
  /** The server's error, if that is the reason. */
  readonly reply: RespValue | undefined

  constructor(message: Message, reply?: RespValue) {
    super(message)
    this.reply = reply
  }
}

/** The way to one key, wherever its slot is. */
export class KeyLine {
  readonly cluster: ClusterConnections
  readonly key: Bytes

  constructor(cluster: ClusterConnections, key: Bytes) {
    this.cluster = cluster
    this.key = key
  }

  send(commands: readonly Command[], speed?: ScanSpeed): Promise<Routed[]> {
    return sendRouted(
      this.cluster,
      commands.map((args) => ({ key: this.key, args })),
      { speed },
    )
  }

  /** Errors are replies, too. */
  async ask(...commands: Command[]): Promise<RespValue[]> {
    return (await this.send(commands)).map(({ reply }) => reply)
  }

  /** @throws ValueRefusal if the reply is an error */
  async read(command: Command): Promise<RespValue> {
    return accepted((await this.ask(command))[0]!)
  }
}

/** @throws ValueRefusal if the reply is an error */
export function accepted(reply: RespValue): RespValue {
  if (reply.type !== 'error') return reply
  if (reply.message.includes('WRONGTYPE')) throw new ValueRefusal(valueMessages.otherType)
  // A user who may not send ASKING is sent back and forth.
  if (isRedirect(reply.message) || classifyError(reply.message) === 'tryagain')
    throw new ValueRefusal(valueMessages.slotMoving)
  throw new ValueRefusal(reply.text ?? textFromBytes(reply.message.replace(SCRIPT_WORDS, '')), reply)
}

export function numberOf(reply: RespValue | undefined): number | undefined {
  return reply?.type === 'integer' ? Number(reply.value) : undefined
}

export function bytesOf(reply: RespValue | undefined): Bytes {
  return replyBytes(reply) ?? ''
}

/** Of a reply that has names and values in turn. */
export function fieldOf(reply: RespValue | undefined, name: string): RespValue | undefined {
  const items = replyItems(reply) ?? []
  return items.find((_, at) => at % 2 === 1 && bytesOf(items[at - 1]) === name)
}

/** Whether the script was not run because this user or this server runs none. */
export function lacksScripts(reply: RespValue): boolean {
  return reply.type === 'error' && (/^(NOPERM|ERR unknown command)/.test(reply.message) || isUnsentScript(reply))
}

function isUnsentScript({ text }: ErrorReply): boolean {
  return isCoded(text) && text.code === clientMessages.notSent.code && text.params[0] === 'EVAL_RO'
}
