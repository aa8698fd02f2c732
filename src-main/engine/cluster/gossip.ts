import { asciiLower } from '../../shared/ascii.ts'
import type { GossipEntry } from '../bus/message.ts'
import { sharedName } from '../bus/shared-names.ts'
import { isBanned } from './blacklist.ts'
import { countFailureReports, markFailedIfQuorum } from './failure-detection.ts'
import { FailureReports } from './failure-reports.ts'
import { FLAG_FAIL, FLAG_NOADDR, FLAG_PFAIL, GOSSIPED_FLAGS } from './flags.ts'
import { closeLink } from './links.ts'
import { addNode } from './membership.ts'
import { type ClusterNode, createNode, isPrimary } from './node.ts'
import type { Step } from './step.ts'

/** Gossiped pong times may be this far ahead of our clock, and no further (clusterProcessGossipSection). */
const CLOCK_SKEW_MS = 500

const SUSPECT = FLAG_FAIL | FLAG_PFAIL

/** Applies what a peer tells about other nodes (cluster.c, clusterProcessGossipSection). */
export function readGossip(step: Step, sender: ClusterNode | undefined, entries: readonly GossipEntry[]): void {
  const { nodes } = step.state
  const positions = nodes.positionsOf(entries.map(({ nodeId }) => nodeId))
  entries.forEach((entry, index) => {
    const position = positions[index]
    // An earlier entry of the same message may just have introduced the node.
    const node = position === undefined ? nodes.get(entry.nodeId) : nodes.at(position)
    if (node) hearAboutKnown(step, sender, node, entry)
    else if (sender) discover(step, entry)
  })
}

function hearAboutKnown(step: Step, sender: ClusterNode | undefined, node: ClusterNode, entry: GossipEntry): void {
  if (sender && isPrimary(sender) && node !== step.state.myself) hearVerdict(step, sender, node, entry)
  if (!(entry.flags & SUSPECT) && node.pingSentMs === 0 && countFailureReports(step, node) === 0) {
    trustPongTime(step, node, entry)
  }
  if (node.flags & SUSPECT && !(entry.flags & (SUSPECT | FLAG_NOADDR))) followNewAddress(step, node, entry)
}

const named = ({ id, nodename }: ClusterNode): string => (nodename === '' ? id : `${id} (${nodename})`)

function hearVerdict(step: Step, sender: ClusterNode, node: ClusterNode, entry: GossipEntry): void {
  if (entry.flags & SUSPECT) {
    node.failReports ??= new FailureReports()
    sender.reporterNumber ??= step.state.reporterCount++
    if (node.failReports.add(sender.reporterNumber, step.nowMs)) {
      step.log('verbose', `Node ${named(sender)} reported node ${named(node)} as not reachable.`)
    }
    markFailedIfQuorum(step, node)
    return
  }
  if (sender.reporterNumber !== undefined && node.failReports?.delete(sender.reporterNumber)) {
    step.log('verbose', `Node ${named(sender)} reported node ${named(node)} is back online.`)
  }
}

/** If a peer has heard from the node recently, we don't need to ping it ourselves. */
function trustPongTime(step: Step, node: ClusterNode, entry: GossipEntry): void {
  const pongMs = entry.pongReceivedSeconds * 1000
  if (pongMs <= step.nowMs + CLOCK_SKEW_MS && pongMs > node.pongReceivedMs) node.pongReceivedMs = pongMs
}

/** We can't reach the node, but the sender can, at another address: it has moved. */
function followNewAddress(step: Step, node: ClusterNode, entry: GossipEntry): void {
  const same = asciiLower(node.ip) === asciiLower(entry.ip)
  if (same && node.port === entry.port && node.busPort === entry.busPort) return
  closeLink(step, node.link)
  setAddress(step, node, entry)
  node.flags &= ~FLAG_NOADDR
}

function discover(step: Step, entry: GossipEntry): void {
  if (entry.flags & FLAG_NOADDR || entry.ip === '' || isBanned(step.state, entry.nodeId, step.nowMs)) return
  const node = createNode(entry.nodeId, entry.flags & GOSSIPED_FLAGS, step.nowMs)
  node.ip = sharedName(entry.ip)
  node.port = entry.port
  node.plainPort = entry.plainPort
  node.busPort = entry.busPort
  addNode(step, node)
  step.later('saveConfig', 'syncSoon')
}

function setAddress(step: Step, node: ClusterNode, entry: GossipEntry): void {
  node.ip = sharedName(entry.ip)
  node.port = entry.port
  node.plainPort = entry.plainPort
  node.busPort = entry.busPort
  step.event({ kind: 'address-changed', nodeId: node.id, host: node.ip, port: node.port })
}
