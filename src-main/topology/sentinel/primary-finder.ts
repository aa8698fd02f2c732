import { setTimeout as sleep } from 'node:timers/promises'
import { textFromBytes } from '../../shared/text.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { withTimeout } from '../../shared/timeout.ts'
import { ConnectFailure, failureOfDoubt, failureOfReply, unlessLost } from '../../client/connect-failure.ts'
import { firstToAnswer } from '../../client/transport/seeds.ts'
import type { NetworkPath } from '../../client/transport/network-path.ts'
import type { Credentials } from '../../client/credentials.ts'
import { clientMessages } from '../../client/messages.ts'
import { NodeConnection } from '../../client/node-connection.ts'
import type { ServerDoubt } from '../../client/node-trouble.ts'
import type { NodeAccess } from '../../client/target.ts'
import { topologyMessages } from '../messages.ts'
import { isOtherSentinel } from './listed-addresses.ts'
import { evidenceOn, type NamedPrimary, namedPrimaryIn, questionsAbout } from './named-primary.ts'
import { byPrecedence, isDecidedAmong, type PodChoice } from './precedence.ts'
import { PrimaryPoll } from './primary-poll.ts'

export interface PrimaryFinderOptions {
  /** The name under which the sentinels watch the primary. */
  readonly name: string
  /** At least one sentinel. The others are learnt from it. */
  readonly sentinels: readonly NodeAddress[]
  readonly path: NetworkPath
  readonly credentials?: Credentials | undefined
}

type Answer = NamedPrimary & PodChoice

/** A sentinel asks the replica that it promotes once a second, and then tells the others. */
export const PROMOTION_SHOWS_WITHIN_MS = 2000
const TIMEOUT_MS = 3000
/** For the other sentinels, beyond twice the time that the first has taken. Through a port forward they never answer. */
const OTHERS_WITHIN_MS = 1000

/** Asks sentinels for the address of a primary, as their clients do, and tells when it changes. */
export class PrimaryFinder {
  readonly #options: PrimaryFinderOptions
  #sentinels: readonly NodeAddress[]
  #poll: PrimaryPoll | undefined
  /** The answer that counted last. */
  #told: Answer | undefined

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
    const told = await (inPods === undefined ? this.#askMajority() : this.#askAll(inPods))
    this.#learn(told)
    this.#told = told
    if (path.isForeign(told.primary)) throw new ConnectFailure('foreign', told.primary, clientMessages.notAsked)
    return told.primary
  }

  /** Whether the server that answers from here, with this INFO, may be another than the one that `find` has named. */
  async doubtAbout(
    primary: NodeAddress,
    info: ReadonlyMap<string, string>,
    access: NodeAccess,
  ): Promise<ServerDoubt | undefined> {
    const evidence = await evidenceOn({ ...this.#told!, primary }, info, access)
    if (evidence === undefined) return this.#options.path.isLoopbackElsewhere(primary) ? 'unproven' : undefined
    return evidence === 'same' ? undefined : evidence
  }

  /** Whether what this server has taken until now will last. A primary that is being replaced takes writes for some seconds more. @throws ConnectFailure */
  async staysPrimary(primary: NodeAddress): Promise<boolean> {
    // Only the sentinel that leads a failover knows of it at once.
    if (this.#sentinels.length > 1 || !this.#told?.members.length) await sleep(PROMOTION_SHOWS_WITHIN_MS)
    if (!sameAddress(await this.find(), primary)) return false
    const { replaced } = this.#told!
    return replaced === undefined || !sameAddress(replaced, primary)
  }

  /** Calls `listener` with the new primary after each failover, as soon as a sentinel names it. */
  onSwitch(listener: (primary: NodeAddress) => void): void {
    let known: NodeAddress | undefined
    const poll = new PrimaryPoll({
      group: this.name,
      sentinels: () => (this.#told === undefined ? [] : this.#sentinels),
      open: (sentinel) => this.#open(sentinel),
      onNamed: async (named) => {
        // One that is cut off from the others names the primary that they have replaced.
        const primary = sameAddress(named, this.#told!.primary) ? named : await unlessLost(this.find())
        if (primary === undefined || this.#poll !== poll || this.#options.path.isForeign(primary)) return false
        if (known === undefined || !sameAddress(primary, known)) listener((known = primary))
        return sameAddress(named, primary)
      },
    })
    this.#poll = poll
  }

  close(): void {
    this.#poll?.close()
    this.#poll = undefined
  }

  /** A failover takes a majority, so among the answers of any majority is one that knows of it. */
  async #askMajority(): Promise<Answer> {
    const startMs = performance.now()
    const first = await firstToAnswer(this.#sentinels, (one) => this.#ask(one, this.#told))
    const limitMs = OTHERS_WITHIN_MS + 2 * (performance.now() - startMs)
    this.#learn(first)
    const answers = new Map([[first.sentinelId || formatAddress(first.sentinel), first]])
    const others = this.#sentinels.slice(1)
    const { promise: hasMajority, resolve } = Promise.withResolvers<void>()
    const isMajority = (): boolean => answers.size * 2 > Math.max(others.length, first.listed.length) + 1
    const asked = others.map(async (sentinel) => {
      const answer = await unlessLost(this.#ask(sentinel, first))
      if (answer !== undefined && this.#isPeer(answer, first))
        answers.set(answer.sentinelId || formatAddress(sentinel), answer)
      if (isMajority()) resolve()
    })
    await withTimeout(Promise.race([hasMajority, Promise.all(asked)]), limitMs)
    // The one that leads a failover knows most of it.
    const latest = byPrecedence([...answers.values()].sort((a, b) => Number(!!b.replaced) - Number(!!a.replaced)))[0]!
    const isOutdated = !isMajority() && latest.configEpoch < (this.#told?.configEpoch ?? 0)
    return isOutdated && !sameAddress(latest.sentinel, this.#told!.sentinel) ? this.#told! : latest
  }

  /** At a listed address, a sentinel of another deployment may answer from here. */
  #isPeer({ sentinel, sentinelId }: Answer, { listed }: Answer): boolean {
    return this.#isGiven(sentinel) || sentinelId === '' || listed.some((other) => other.sentinelId === sentinelId)
  }

  #isGiven(sentinel: NodeAddress): boolean {
    return this.#options.sentinels.some((given) => sameAddress(given, sentinel))
  }

  /** A pod may come back with its first configuration, and then names a primary that the others have replaced. */
  async #askAll(sentinels: readonly NodeAddress[]): Promise<Answer> {
    const [answers, failures]: [Answer[], ConnectFailure[]] = [[], []]
    for (const outcome of await Promise.allSettled(sentinels.map((one) => this.#ask(one, undefined)))) {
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

  /** @param earlier an answer that may list this sentinel */
  async #ask(sentinel: NodeAddress, earlier: Answer | undefined): Promise<Answer> {
    const connection = await this.#open(sentinel)
    const replies = await connection.pipeline(questionsAbout(this.name), TIMEOUT_MS).finally(() => connection.close())
    const named = namedPrimaryIn(this.name, replies) ?? fail(sentinel, replies.at(-1)!, this.name)
    const listed = earlier?.listed.find(({ address }) => sameAddress(address, sentinel))
    if (!this.#isGiven(sentinel) && isOtherSentinel(listed, named.sentinelId)) throw failureOfDoubt('other', sentinel)
    return { ...named, sentinel, others: named.listed.map(({ address }) => address) }
  }

  /** Puts the sentinel that answered first, since the next question is likely to succeed there. */
  #learn({ sentinel, others }: Answer): void {
    const all = [
      sentinel,
      ...this.#options.sentinels,
      ...others.filter((address) => !this.#options.path.isForeign(address)),
    ]
    this.#sentinels = [...new Map(all.map((address) => [formatAddress(address), address])).values()]
  }

  #open(address: NodeAddress): Promise<NodeConnection> {
    const { path, credentials } = this.#options
    return NodeConnection.open({ address, path, credentials, connectTimeoutMs: TIMEOUT_MS })
  }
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
