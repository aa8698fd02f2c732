import { isRedirect, classifyError } from '../../client/classify-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { textFromBytes } from '../../shared/text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { type Routed, sendRouted } from '../../topology/connections/routed.ts'

export type Command = readonly Bytes[]

/** What servers put around an error that arose in a script. */
const SCRIPT_WORDS = /^ERR Error running script .*@user_script: ?\d+: -?| script: ([\da-f]{40}, )?on @user_script.*$/g

/** What was asked for can't be done, and nothing was changed. */
export class ValueRefusal extends Error {
  override readonly name = 'ValueRefusal'
  /** The server's error, if that is the reason. */
  readonly reply: RespValue | undefined

  constructor(message: string, reply?: RespValue) {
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
  if (reply.message.includes('WRONGTYPE')) throw new ValueRefusal('The key has another type by now.')
  // A user who may not send ASKING is sent back and forth.
  if (isRedirect(reply.message) || classifyError(reply.message) === 'tryagain')
    throw new ValueRefusal('The slot of this key is moving. Try again when it has arrived.')
  throw new ValueRefusal(textFromBytes(reply.message.replace(SCRIPT_WORDS, '')), reply)
}

export function numberOf(reply: RespValue | undefined): number | undefined {
  return reply?.type === 'integer' ? Number(reply.value) : undefined
}

export function bytesOf(reply: RespValue | undefined): Bytes {
  return replyBytes(reply) ?? ''
}

/** Whether the script was not run because this user or this server runs none. */
export function lacksScripts(reply: RespValue): boolean {
  return reply.type === 'error' && /^(NOPERM|ERR unknown command|EVAL_RO was not sent)/.test(reply.message)
}
