import { encodeMessage } from '../../../../src-main/engine/bus/encode.ts'
import type { BusHeader } from '../../../../src-main/engine/bus/message.ts'
import type { FoundingMember } from '../../../../src-main/engine/cluster/admin/command.ts'
import type { ClusterConfig } from '../../../../src-main/engine/cluster/config.ts'
import type { ClusterEffect } from '../../../../src-main/engine/cluster/effects.ts'
import { slotBytes } from '../../../../src-main/engine/cluster/slots.ts'
import { VirtualCluster } from './virtual-cluster.ts'

const PRIMARIES = [7000, 7001, 7002]
const FIRST_SLOTS = [0, 5461, 10923, 16384]

/** Three primaries with a third of the slots each, and replicas in turn: 7003 follows 7000. They know each other from the start. */
export function foundedCluster(replicas = 3, settings: Partial<ClusterConfig> = {}, seed = 1): VirtualCluster {
  const cluster = new VirtualCluster(seed, settings)
  const ports = [...PRIMARIES, ...Array.from({ length: replicas }, (_, index) => 7003 + index)]
  for (const port of ports) cluster.add(port)
  const members = ports.map((port, index): FoundingMember => ({
    nodeId: idOf(cluster, port),
    ip: '127.0.0.1',
    port,
    busPort: port + 10000,
    primaryId: index < 3 ? undefined : idOf(cluster, PRIMARIES[index % 3]!),
    configEpoch: index < 3 ? BigInt(index + 1) : 0n,
    ranges: index < 3 ? [{ start: FIRST_SLOTS[index]!, end: FIRST_SLOTS[index + 1]! - 1 }] : [],
  }))
  for (const port of ports) cluster.admin(port, { kind: 'found', members })
  for (const port of PRIMARIES) cluster.at(port).offset = 100n
  cluster.run(1000)
  for (const port of ports) cluster.at(port).effects.length = 0
  return cluster
}

export function idOf(cluster: VirtualCluster, port: number): string {
  return cluster.at(port).core.myself.id
}

/** What a node has logged, and told observers, since the cluster was founded. Nodes are called by their ports. */
export function toldBy(cluster: VirtualCluster, port: number): { log: string[]; events: unknown[] } {
  const { effects } = cluster.at(port)
  return {
    log: effects.flatMap((effect) =>
      effect.kind === 'log' && effect.level !== 'debug' ? [named(cluster, `${effect.level}: ${effect.message}`)] : [],
    ),
    events: effects.flatMap((effect) => (effect.kind === 'event' ? [eventOf(cluster, effect)] : [])),
  }
}

function eventOf(cluster: VirtualCluster, { event }: Extract<ClusterEffect, { kind: 'event' }>): string {
  const { kind, ...facts } = event
  return named(cluster, [kind, ...Object.entries(facts).map(([name, value]) => `${name}=${String(value)}`)].join(' '))
}

function named(cluster: VirtualCluster, text: string): string {
  return [...cluster.nodes.keys()].reduce((sum, port) => sum.replaceAll(idOf(cluster, port), String(port)), text)
}

/** A message that says nothing but its header, as the node on `from` would send it now, reaches another. */
export function sendBare(
  cluster: VirtualCluster,
  type: 'auth-req' | 'auth-ack' | 'mfstart',
  from: number,
  to: number,
  changes: Partial<BusHeader> = {},
): void {
  const { core } = cluster.at(from)
  const { myself } = core
  const claimant = myself.replicaOf ?? myself
  const header: BusHeader = {
    port: from,
    plainPort: 0,
    busPort: from + 10000,
    currentEpoch: core.view.currentEpoch,
    configEpoch: claimant.configEpoch,
    offset: cluster.at(from).offset,
    sender: myself.id,
    slots: slotBytes(core.view, claimant),
    replicaOf: myself.replicaOf?.id,
    announcedIp: '',
    flags: myself.flags,
    state: 0,
    messageFlags: 0,
    ...changes,
  }
  const link = cluster.at(to).core.node(myself.id)!.link!
  cluster.step(to, { kind: 'packet', linkId: link.id, bytes: encodeMessage({ type, header }) })
}
