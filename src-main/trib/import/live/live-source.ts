import { formatAddress, sameAddress, type NodeAddress } from '../../../shared/address.ts'
import { ConnectFailure, failureOfDoubt } from '../../../client/connect-failure.ts'
import type { Message } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import type { OperationContext } from '../../operation/operation-context.ts'
import { waitFor } from '../../operation/wait-joined.ts'
import { TribNode } from '../../trib-node.ts'
import { unlessGone } from '../../verify/holders.ts'
import { connectSource } from '../import-source.ts'
import { belongsWith, promotedReplicas } from '../source-replicas.ts'
import { ChangeFeed } from './change-feed.ts'
import {
  findPrimary,
  refuseForeign,
  refuseUnrelated,
  viewFrom,
  watchedReplicas,
  type SourceAccess,
} from './find-source.ts'
import { roleOf } from '../source-role.ts'
import { checkedServerOf } from '../../../client/checked-server.ts'
import type { NodeAccess } from '../../../client/target.ts'
import { linkEvidence } from '../../../topology/replication/server-proofs.ts'
import type { ServerReport } from '../../../topology/replication/server-report.ts'
import { greatest } from '../../../shared/extremes.ts'
import { markOf, relationOf, type ServerMark } from './server-mark.ts'
import { sentinelAnswers } from './sentinel-answers.ts'
import type { SourcePlace } from '../../plan/step.ts'

/** Sentinels take this long at most to replace a primary, with their usual settings. */
const FAILOVER_MS = 180_000
const POLL_MS = 200
/** The last two since sentinels learn a run id only every 10 s. */
const WORTH_WAITING = ['unreachable', 'timeout', 'lost', 'refused', 'wrong-server', 'unproven-server']
/** Replicas may copy from replicas. */
const MAX_HOPS = 5

interface Opened {
  readonly node: TribNode
  readonly feed: ChangeFeed
  readonly mark: ServerMark
}

type Context = Pick<OperationContext, 'onEvent' | 'signal'>

/** The primary that a live import copies from, whoever that is at the moment, and what changes there. */
export class LiveSource {
  node: TribNode
  feed: ChangeFeed
  private mark: ServerMark
  private readonly place: SourcePlace
  private readonly access: SourceAccess
  private readonly context: Context
  /** By name: all that were its primary or its replicas at some time. Sentinels remember that themselves. */
  private readonly known = new Map<string, NodeAddress>()

  private constructor(place: SourcePlace, access: SourceAccess, context: Context, opened: Opened) {
    this.place = place
    this.access = access
    this.context = context
    this.node = opened.node
    this.feed = opened.feed
    this.mark = opened.mark
    this.remember([{ host: place.host, port: place.port }, ...(place.replicas ?? [])])
  }

  /** @throws TribRefusal, ConnectFailure */
  static async open(place: SourcePlace, access: SourceAccess, context: Context): Promise<LiveSource> {
    return new LiveSource(place, access, context, await openNamed(place, access))
  }

  get name(): string {
    return this.node.name
  }

  get isOpen(): boolean {
    return this.node.isOpen && this.feed.isOpen
  }

  /** Waits for a primary: the same again, or the one that has taken its place. @throws TribRefusal, ConnectFailure */
  async reconnect(): Promise<void> {
    this.close()
    const lackOf = async (): Promise<Message | undefined> => {
      try {
        ;({ node: this.node, feed: this.feed, mark: this.mark } = await this.openAgain())
        return undefined
      } catch (error) {
        if (!(error instanceof ConnectFailure)) throw error
        // A port forward fails while its pod is being replaced.
        const isOfPod = error.isOfTunnel && this.access.servers.path?.pods !== undefined
        if (isOfPod || WORTH_WAITING.includes(error.reason)) return error.text
        throw error
      }
    }
    await waitFor(this.context, lackOf, FAILOVER_MS, POLL_MS)
  }

  /** Whether the sentinels name another primary than the one we are connected to. False where nobody can tell. */
  async isReplaced(): Promise<boolean> {
    const { sentinels } = this.place
    if (sentinels === undefined) {
      const { primary, replicas } = await roleOf(this.node)
      this.remember(replicas.map(({ address }) => address))
      if (primary === undefined) this.mark = await markOf(this.node)
      return primary !== undefined
    }
    const primary = await findPrimary(sentinels, this.access.sentinels).catch(() => undefined)
    return primary !== undefined && !sameAddress(primary, this.node.address)
  }

  /**
   * Reasons to think that clients may have written to another server than this one.
   * @param replicas as `replicas` gives them
   */
  async rivalWarnings(replicas: readonly TribNode[]): Promise<Message[]> {
    const { sentinels } = this.place
    if (sentinels === undefined)
      return (await promotedReplicas(this.node, [...this.known.values()], this.access.servers)).map(
        importMessages.secondPrimary,
      )
    const [answers, roles] = await Promise.all([
      sentinelAnswers(sentinels, this.access.sentinels),
      Promise.all(replicas.map((replica) => unlessGone(() => roleOf(replica)))),
    ])
    const rivals = replicas
      .filter((_, i) => roles[i] !== undefined && roles[i].primary === undefined)
      .map(({ name }) => importMessages.secondPrimary(name))
    // Those on machines that the user never named are not asked, but they vote.
    const sentinelCount = greatest([sentinels.addresses.length, ...answers.map(({ listed }) => listed.length + 1)])
    return answers.length * 2 >= sentinelCount
      ? rivals
      : [...rivals, importMessages.fewSentinels(answers.length, sentinelCount, this.name)]
  }

  /**
   * The replicas, and the replicas of these. Close them after use.
   * @param missed is called for each that can't be reached
   * @param mistaken gets a warning for each address that leads to another server
   */
  async replicas(
    missed: (name: string, reason: Message) => void,
    mistaken: (warning: Message) => void,
  ): Promise<TribNode[]> {
    const found: TribNode[] = []
    const { pods } = this.access.servers.path ?? {}
    const keyOf = (address: NodeAddress): string => formatAddress(pods?.podAddressOf(address) ?? address)
    const known = new Set([keyOf(this.node.address)])
    const due = (await roleOf(this.node)).replicas.map(({ address }) => address)
    const watched =
      this.place.sentinels === undefined ? [] : await watchedReplicas(this.place.sentinels, this.access.sentinels)
    if (watched === undefined) mistaken(importMessages.replicasUnlisted)
    due.push(...(watched ?? []))
    // Nobody names a pod that is back at another IP, but its Service does.
    await pods?.refresh()
    due.push(...(pods?.chosenServers ?? []))
    for (let address = due.shift(); address !== undefined; address = due.shift()) {
      const name = formatAddress(address)
      if (known.has(keyOf(address))) continue
      known.add(keyOf(address))
      try {
        refuseForeign([this.place.sentinels?.addresses[0] ?? this.place], address, this.access.servers)
        const replica = await TribNode.connect(address, this.access.servers)
        found.push(replica)
        if (!(await belongsWith(replica, [this.node, ...found.slice(0, -1)]))) {
          // One that sentinels name may be a replaced primary that has restarted, and still has clients.
          const isRival = (this.place.sentinels ?? pods) !== undefined && (await roleOf(replica)).primary === undefined
          found.pop()!.close()
          mistaken(isRival ? importMessages.secondPrimary(name) : importMessages.falseReplica(name, this.name))
          continue
        }
        due.push(...(await roleOf(replica)).replicas.map((one) => one.address))
      } catch (error) {
        if (!(error instanceof ConnectFailure)) throw error
        missed(name, error.text)
      }
    }
    return found
  }

  close(): void {
    this.node.close()
    this.feed.close()
  }

  /** Its address may have come to lead elsewhere. Unless the server there shows that it has the same data, whoever named it is asked again. */
  private async openAgain(): Promise<Opened> {
    const { place, access } = this
    if (place.sentinels !== undefined) return openNamed(place, access)
    const opened = await openPrimary({ ...place, ...this.node.address }, access.servers)
    const relation = relationOf(this.mark, opened.mark)
    const isNamedByUser = sameAddress(this.node.address, place)
    if (relation === 'same' || relation === 'related' || (relation === 'new' && isNamedByUser)) return opened
    opened.node.close()
    opened.feed.close()
    if (isNamedByUser) throw failureOfDoubt('other', place)
    return openNamed(place, access)
  }

  private remember(addresses: readonly NodeAddress[]): void {
    for (const address of addresses) this.known.set(formatAddress(address), address)
  }
}

/** Connects to the primary that the sentinels or the server at this place name. @throws TribRefusal, ConnectFailure */
async function openNamed(place: SourcePlace, access: SourceAccess): Promise<Opened> {
  if (place.sentinels === undefined) return openPrimary(place, access.servers)
  const { host, port } = await findPrimary(place.sentinels, access.sentinels)
  return openPrimary({ ...place, host, port }, await refuseUnrelated({ host, port }, place.sentinels, access))
}

/** Connects to the server at this place or, if it is a replica, to its primary. @throws TribRefusal, ConnectFailure */
async function openPrimary(place: SourcePlace, access: NodeAccess): Promise<Opened> {
  let address: NodeAddress = place
  let replica: ServerReport | undefined
  for (let hops = 0; hops < MAX_HOPS; hops++) {
    const node = await connectSource({ ...place, host: address.host, port: address.port }, access)
    try {
      const report = await roleOf(node)
      // The replica's address for its primary may lead to another server from here.
      const evidence = replica === undefined ? 'same' : linkEvidence(replica, report)
      if (evidence === undefined ? viewFrom([place], access).isLoopbackElsewhere(address) : evidence !== 'same')
        throw failureOfDoubt(evidence === 'other' ? evidence : 'unproven', address)
      const checkedServer = checkedServerOf(address, replica && report.runId) ?? access.checkedServer
      if (report.primary === undefined)
        return {
          node,
          mark: await markOf(node),
          feed: await ChangeFeed.open(node.address, { ...access, checkedServer }),
        }
      refuseForeign([place], report.primary, access)
      ;[address, replica] = [report.primary, report]
    } catch (error) {
      node.close()
      throw error
    }
    node.close()
  }
  throw new ConnectFailure('refused', place, importMessages.chainedReplica)
}
