import { setTimeout as sleep } from 'node:timers/promises'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { ConnectFailure, failureOfDoubt, failureOfReply } from '../../client/connect-failure.ts'
import { firstToAnswer } from '../../client/transport/seeds.ts'
import type { NetworkPath } from '../../client/transport/network-path.ts'
import type { Credentials } from '../../client/credentials.ts'
import { clientMessages } from '../../client/messages.ts'
import { NodeConnection } from '../../client/node-connection.ts'
import type { ServerDoubt } from '../../client/node-trouble.ts'
import { toldRunId } from '../replication/run-id.ts'
import { addressOf } from '../replication/server-report.ts'
import { fieldsOf } from '../ask.ts'
import { topologyMessages } from '../messages.ts'
import { fieldMap } from '../../client/commands/key-spec.ts'
import type { NodeAccess } from '../../client/target.ts'
import { isOtherSentinel, sentinelsIn } from './listed-addresses.ts'
import { evidenceOn } from './named-primary.ts'
import type { OtherSentinel } from './sentinel-report.ts'
import { byPrecedence, isDecidedAmong, type PodChoice } from './precedence.ts'

export interface PrimaryFinderOptions {
  /** The name under which the sentinels watch the primary. */
  readonly name: string
  /** At least one sentinel. The others are learnt from it. */
  readonly sentinels: readonly NodeAddress[]
  readonly path: NetworkPath
  readonly credentials?: Credentials | undefined
}

interface Answer extends PodChoice {
  /** The reply to SENTINEL MASTER. */
  readonly master: RespValue
  readonly sentinelId: string
  readonly listed: readonly OtherSentinel[]
}

/** A sentinel asks the replica that it promotes once a second, and then tells the others. */
export const PROMOTION_SHOWS_WITHIN_MS = 2000
const TIMEOUT_MS = 3000
const LISTEN_AGAIN_MS = 1000

/** Asks sentinels for the address of a primary, as their clients do, and tells when it changes. */
export class PrimaryFinder {
  readonly #options: PrimaryFinderOptions
  #sentinels: readonly NodeAddress[]
  #listener: ((primary: NodeAddress) => void) | undefined
  #ear: NodeConnection | undefined
  #timer: NodeJS.Timeout | undefined
  #closed = false
  /** As the sentinel that answered last knows them, itself included. */
  #listed: readonly OtherSentinel[] = []
  /** Of the primary, as the sentinel last read it. */
  #told:
    | { readonly address: NodeAddress | undefined; readonly runId: string | undefined; readonly isFailingOver: boolean }
    | undefined

  constructor(options: PrimaryFinderOptions) {
    this.#options = options
    this.#sentinels = options.sentinels
  }

  get name(): string {
    return this.#options.name
  }

  /** @throws ConnectFailure if no sentinel answers, if none knows the name, or if the primary is on a machine that the user never named */
  async find(): Promise<NodeAddress> {
    const { path } = this.#options
    const inPods = this.#sentinels.map((one) => path.pods?.sentinelsBeside(one) ?? []).find((all) => all.length > 1)
    const { sentinel, sentinelId, listed, primary, others, master } = await (inPods === undefined
      ? firstToAnswer(this.#sentinels, (one) => this.#ask(one))
      : this.#askAll(inPods))
    this.#learn(sentinel, others)
    this.#listed = [{ address: sentinel, sentinelId }, ...listed]
    this.#noteRunId(master)
    if (path.isForeign(primary)) throw new ConnectFailure('foreign', primary, clientMessages.notAsked)
    return primary
  }

  /** Whether the server that answers from here, with this INFO, may be another than the one that `find` has just named. */
  async doubtAbout(
    primary: NodeAddress,
    info: ReadonlyMap<string, string>,
    access: NodeAccess,
  ): Promise<ServerDoubt | undefined> {
    const { address, runId } = this.#told!
    const named = {
      primary,
      runId: address && (sameAddress(address, primary) ? runId : ''),
      group: this.name,
      sentinelIds: this.#listed.map(({ sentinelId }) => sentinelId),
    }
    const evidence = await evidenceOn(named, info, access)
    if (evidence === undefined) return this.#options.path.isLoopbackElsewhere(primary) ? 'unproven' : undefined
    return evidence === 'same' ? undefined : evidence
  }

  /** Whether what this server has taken until now will last. A primary that is being replaced takes writes for some seconds more. @throws ConnectFailure */
  async staysPrimary(primary: NodeAddress): Promise<boolean> {
    // Only the sentinel that leads a failover knows of it at once.
    if (this.#sentinels.length > 1 || this.#told?.address === undefined) await sleep(PROMOTION_SHOWS_WITHIN_MS)
    if (!sameAddress(await this.find(), primary)) return false
    const told = this.#told!
    return !told.isFailingOver || !sameAddress(told.address!, primary)
  }

  /** Calls `listener` with the new primary after each failover, as soon as a sentinel tells it. */
  onSwitch(listener: (primary: NodeAddress) => void): void {
    this.#listener = listener
    void this.#listen()
  }

  close(): void {
    this.#closed = true
    clearTimeout(this.#timer)
    this.#ear?.close()
  }

  /** A pod may come back with its first configuration, and then names a primary that the others have replaced. */
  async #askAll(sentinels: readonly NodeAddress[]): Promise<Answer> {
    const [answers, failures]: [Answer[], ConnectFailure[]] = [[], []]
    for (const outcome of await Promise.allSettled(sentinels.map((one) => this.#ask(one)))) {
      if (outcome.status === 'fulfilled') answers.push(outcome.value)
      else if (outcome.reason instanceof ConnectFailure) failures.push(outcome.reason)
      else throw outcome.reason
    }
    const unasked = failures.filter(({ reason }) => reason !== 'unreachable' && reason !== 'refused')
    if (answers.length <= unasked.length) throw unasked[0] ?? failures[0]!
    if (!isDecidedAmong(sentinels, answers, this.#options.path.pods!))
      throw new ConnectFailure('refused', sentinels[0]!, topologyMessages.sentinelsUndecided(this.name))
    return byPrecedence(answers)[0]!
  }

  async #ask(sentinel: NodeAddress): Promise<Answer> {
    const connection = await this.#open(sentinel)
    try {
      const questions = ['GET-MASTER-ADDR-BY-NAME', 'SENTINELS', 'MASTER'].map((what) => [
        'SENTINEL',
        what,
        bytesFromText(this.name),
      ])
      const [found, others, master, id] = await connection.pipeline([...questions, ['SENTINEL', 'MYID']], TIMEOUT_MS)
      const [sentinelId, listed] = [replyBytes(id) ?? '', sentinelsIn(others)]
      if (this.#isStranger(sentinel, sentinelId)) throw failureOfDoubt('other', sentinel)
      return {
        sentinel,
        sentinelId,
        listed,
        primary: addressIn(found!) ?? fail(sentinel, found!, this.name),
        configEpoch: Number(replyBytes(fieldMap(master).get('config-epoch')) ?? 0),
        others: listed.map(({ address }) => address),
        master: master!,
      }
    } finally {
      connection.close()
    }
  }

  #isStranger(sentinel: NodeAddress, ownId: string): boolean {
    const isAt = (address: NodeAddress): boolean => sameAddress(address, sentinel)
    return (
      !this.#options.sentinels.some(isAt) &&
      isOtherSentinel(
        this.#listed.find(({ address }) => isAt(address)),
        ownId,
      )
    )
  }

  /** Listens to one sentinel, and goes on with another when it is gone. */
  async #listen(): Promise<void> {
    try {
      let first: NodeConnection | undefined
      const ear = await firstToAnswer(this.#sentinels, async (sentinel) => {
        const connection = await this.#open(sentinel)
        first ??= connection
        // A slow sentinel may let us in after another one did.
        if (connection !== first) connection.close()
        return first
      })
      this.#ear = ear
      if (this.#closed) return ear.close()
      ear.startStream(['SUBSCRIBE', '+switch-master'], (message) => this.#hear(message))
      ear.onClosed(() => this.#listenAgain())
    } catch {
      this.#listenAgain()
    }
  }

  #listenAgain(): void {
    if (!this.#closed) this.#timer = setTimeout(() => void this.#listen(), LISTEN_AGAIN_MS)
  }

  /** `message +switch-master "NAME OLD-IP OLD-PORT NEW-IP NEW-PORT"` */
  #hear(message: RespValue): void {
    const [name, , , host, port] = textFromBytes(replyBytes(replyItems(message)?.[2]) ?? '').split(' ')
    const primary = addressOf(host, port)
    if (name === this.name && primary !== undefined && !this.#options.path.isForeign(primary)) this.#listener?.(primary)
  }

  #noteRunId(master: RespValue): void {
    const fields = fieldsOf((replyItems(master) ?? []).map((field) => textFromBytes(replyBytes(field) ?? '')))
    this.#told = {
      address: addressOf(fields.get('ip'), fields.get('port')),
      runId: toldRunId(fields),
      isFailingOver: fields.get('flags')?.includes('failover_in_progress') === true,
    }
  }

  /** Puts the sentinel that answered first, since the next question is likely to succeed there. */
  #learn(answering: NodeAddress, named: readonly NodeAddress[]): void {
    const all = [
      answering,
      ...this.#options.sentinels,
      ...named.filter((address) => !this.#options.path.isForeign(address)),
    ]
    this.#sentinels = [...new Map(all.map((address) => [formatAddress(address), address])).values()]
  }

  #open(address: NodeAddress): Promise<NodeConnection> {
    const { path, credentials } = this.#options
    return NodeConnection.open({ address, path, credentials, connectTimeoutMs: TIMEOUT_MS })
  }
}

function addressIn(reply: RespValue): NodeAddress | undefined {
  const [host, port] = (replyItems(reply) ?? []).map((part) => textFromBytes(replyBytes(part) ?? ''))
  return addressOf(host, port)
}

function fail(sentinel: NodeAddress, reply: RespValue, name: string): never {
  if (reply.type !== 'error') throw new ConnectFailure('refused', sentinel, topologyMessages.groupNotWatched(name))
  const message = textFromBytes(reply.message)
  throw (
    failureOfReply(message, sentinel) ??
    new ConnectFailure(
      'refused',
      sentinel,
      message.startsWith('ERR unknown command') ? topologyMessages.noSentinel : message,
    )
  )
}
