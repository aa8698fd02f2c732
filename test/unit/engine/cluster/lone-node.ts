import { decodeMessage } from '../../../../src-main/engine/bus/decode.ts'
import { encodeMessage } from '../../../../src-main/engine/bus/encode.ts'
import type { BusHeader, BusMessage, GossipEntry, PingMessage } from '../../../../src-main/engine/bus/message.ts'
import type { AdminCommand } from '../../../../src-main/engine/cluster/admin/command.ts'
import { type ClusterConfig, defaultClusterConfig } from '../../../../src-main/engine/cluster/config.ts'
import type { ClusterCore } from '../../../../src-main/engine/cluster/core.ts'
import type { ClusterEffect } from '../../../../src-main/engine/cluster/effects.ts'
import { FLAG_PRIMARY, flagNames } from '../../../../src-main/engine/cluster/flags.ts'
import type { ClusterInput } from '../../../../src-main/engine/cluster/inputs.ts'
import type { ClusterNode } from '../../../../src-main/engine/cluster/node.ts'
import { openCluster } from '../../../../src-main/engine/cluster/open-cluster.ts'
import { bitmapOf, NO_SLOTS, slotSpan } from '../../../../src-main/engine/cluster/slot-bitmap.ts'
import { slotBytes } from '../../../../src-main/engine/cluster/slots.ts'
import { seededRandom } from './seeded-random.ts'

/* Nodes have numbers. Node 2 has an id that ends in 2, and listens at 10.0.0.2:7002. In sentences it is `#2`. */

export const id = (node: number): string => String(node).padStart(40, '0')
export const slots = (...numbers: number[]): string =>
  bitmapOf(slotSpan((slot) => numbers.includes(slot), 0, Math.max(...numbers)))
const short = (text: string): string => text.replaceAll(/0{36,39}(\d{1,4})/g, '#$1').replaceAll(/[0-9a-f]{40}/g, '#new')

export function about(node: number, changes: Partial<GossipEntry> = {}): GossipEntry {
  return {
    nodeId: id(node),
    ip: `10.0.0.${node}`,
    port: 7000 + node,
    busPort: 17000 + node,
    plainPort: 0,
    flags: FLAG_PRIMARY,
    pingSentSeconds: 0,
    pongReceivedSeconds: 0,
    ...changes,
  }
}

/** `2 master 0-3` or `4 slave:2`. The configEpoch of a node is its number. */
function confLine(line: string): string {
  const [name, role, ...ranges] = line.split(' ') as [string, string, ...string[]]
  const [flags, primary] = role.split(':')
  const { nodeId, ip, port, busPort } = about(Number(name))
  return `${nodeId} ${ip}:${port}@${busPort} ${flags} ${primary === undefined ? '-' : id(Number(primary))} 0 1 ${name} connected ${ranges.join(' ')}\n`
}

type Body = Partial<Omit<PingMessage, 'type' | 'header'>> & { header?: Partial<BusHeader>; link?: number } & Record<
    string,
    unknown
  >

/** The cluster core of one node. The test plays all its peers, and gets what each step does as sentences. The node timeout is a second. */
export class LoneNode {
  nowMs = 1_000_000
  offset = 0n
  silenceMs = 0
  readonly slotsWithKeys = new Set<number>()
  readonly core: ClusterCore
  /** The messages of the last step. */
  sent: BusMessage[] = []
  readonly #random = seededRandom(1)
  #lastInbound = 0

  /** The node has been running for a while, and has just heard from all peers that are not suspected. */
  constructor(lines: readonly string[], settings: Partial<ClusterConfig> = {}) {
    const own = Number.parseInt(
      lines.find((line) => line.includes('myself'))!,
      10,
    )
    const config = { ...defaultClusterConfig(7000 + own), nodeTimeoutMs: 1000, requireFullCoverage: false, ...settings }
    const facts = {
      replicationOffset: () => this.offset,
      primarySilenceMs: () => this.silenceMs,
      countKeysInSlot: (slot: number) => Number(this.slotsWithKeys.has(slot)),
      keyCount: () => this.slotsWithKeys.size,
      hasSubscribers: (sharded: boolean) => !sharded,
    }
    const opened = openCluster(
      { config, facts, conf: `${lines.map(confLine).join('')}vars currentEpoch 20 lastVoteEpoch 0\n` },
      { nowMs: this.nowMs, random: this.#random },
    )
    if (!opened.ok) throw new Error(opened.problem)
    this.core = opened.core
    this.cron(0)
    this.quietly(2000)
  }

  node(number: number): ClusterNode {
    return this.core.node(id(number))!
  }

  flags(number: number): string {
    return flagNames(this.node(number).flags)
  }

  /** A node's line of CLUSTER NODES, without its id, times and link. */
  line(number: number): string {
    return short(this.core.describeNode(this.node(number))).replace(/^\S+ (\S+ \S+ \S+) \d+ \d+ (\d+) \w+/, '$1 $2')
  }

  /** A save that the step put off is told as `later: save` or `later: sync`. */
  step(input: ClusterInput): string[] {
    const env = { nowMs: this.nowMs, random: this.#random }
    this.sent = []
    const { effects, reply } = this.core.step(input, env)
    const now = effects.map((effect) => this.#sentence(effect))
    const later = this.core.step({ kind: 'turn-over' }, env).effects.map((effect) => `later: ${this.#sentence(effect)}`)
    return [...(reply?.ok === false ? [reply.error] : []), ...now, ...later].map(short)
  }

  admin(command: AdminCommand): string[] {
    return this.step({ kind: 'admin', command })
  }

  cron(afterMs = 100): string[] {
    this.nowMs += afterMs
    return this.step({ kind: 'cron' })
  }

  /** A cron after a time in which no peer was late. Its pings are left out. */
  quietly(afterMs: number): string[] {
    for (const node of this.core.nodes)
      Object.assign(node, { pingSentMs: 0, pongReceivedMs: this.nowMs + afterMs, dataReceivedMs: this.nowMs + afterMs })
    return this.cron(afterMs).filter((sentence) => !sentence.startsWith('ping'))
  }

  /** A peer connects. @returns the link */
  accept(remoteIp: string, localIp = this.core.myself.ip): number {
    this.step({ kind: 'link-accepted', linkId: --this.#lastInbound, localIp, remoteIp })
    return this.#lastInbound
  }

  /** Unless the test says otherwise, the sender tells what this node knows about it already, on the link that this node dialled. */
  hear(type: BusMessage['type'], from: number, { header: changes, link, ...body }: Body = {}): string[] {
    const known = this.core.node(id(from))
    const claimant = known?.replicaOf ?? known
    const header: BusHeader = {
      port: 7000 + from,
      plainPort: 0,
      busPort: 17000 + from,
      currentEpoch: this.core.view.currentEpoch,
      configEpoch: known?.configEpoch ?? 0n,
      offset: 0n,
      sender: id(from),
      slots: claimant ? slotBytes(this.core.view, claimant) : NO_SLOTS,
      replicaOf: known?.replicaOf?.id,
      announcedIp: '',
      flags: known?.flags ?? FLAG_PRIMARY,
      state: 0,
      messageFlags: 0,
      ...changes,
    }
    const bytes = encodeMessage({ type, header, gossip: [], extensions: {}, ...body } as BusMessage)
    return this.step({ kind: 'packet', linkId: link ?? known?.link?.id ?? this.accept(`10.0.0.${from}`), bytes })
  }

  #sentence(effect: ClusterEffect): string {
    if (effect.kind === 'persist') return effect.fsync ? 'sync' : 'save'
    if (effect.kind === 'log') return `${effect.level}: ${effect.message}`
    if (effect.kind === 'dial') return `dial ${effect.host}:${effect.port}`
    if (effect.kind === 'close') return `close ${effect.linkId < 0 ? 'inbound' : 'outbound'}`
    if (effect.kind !== 'send')
      return Object.values(effect.kind === 'event' ? effect.event : effect)
        .map(String)
        .join(' ')
    const decoded = decodeMessage(effect.bytes)
    if (!decoded.ok) throw new Error(decoded.detail)
    this.sent.push(decoded.message)
    return `${decoded.message.type} to ${this.core.view.links.get(effect.linkId)?.node?.id ?? 'a stranger'}`
  }
}

/** Three primaries with two slots each. Nodes 4 and 5 follow node 1, and node 6 follows node 2. */
export function sixNodes(own: number, settings: Partial<ClusterConfig> = {}): LoneNode {
  const lines = ['1 master 0-1', '2 master 20-21', '3 master 30-31', '4 slave:1', '5 slave:1', '6 slave:2']
  return new LoneNode(
    lines.map((line) => line.replace(new RegExp(`^${own} `), `${own} myself,`)),
    settings,
  )
}
