import { TopologyWatch, type TopologyWatchOptions } from '../../../src-main/topology/topology-watch.ts'
import { clusterNodesText, memberId } from '../client/cluster-nodes-sample.ts'
import { MemoryNodes, nodeAt, type Said } from '../client/memory-nodes.ts'

export type Special = (command: string, port: number) => Said | undefined

export const addressOf = (member: number): string => `${nodeAt(member + 1).host}:${member + 1}@${member + 10_001}`

/** What CLUSTER NODES says at a port: member 0 is at port 1. */
export function nodesTold(count: number, port: number): string {
  return clusterNodesText(count, port - 1, addressOf)
}

/** A healthy cluster, the first half of it primaries, each node with as many keys as its port says. */
export function watchedNodes(count: number, special: Special = () => undefined): MemoryNodes {
  const primaries = Math.ceil(count / 2)
  return new MemoryNodes((words, port) => {
    const command = words.join(' ')
    const wanted = special(command, port)
    if (wanted !== undefined) return wanted
    if (command === 'CLUSTER NODES') return nodesTold(count, port)
    if (command === 'CLUSTER INFO')
      return 'cluster_state:ok\r\ncluster_slots_assigned:16384\r\ncluster_slots_ok:16384\r\ncluster_current_epoch:6\r\n'
    if (command === 'CLUSTER SLOTS') return []
    if (command === 'CLUSTER MYID') return memberId(port - 1)
    if (command === 'DBSIZE') return port
    if (command === 'INFO') return infoOf(port, port > primaries)
    return { status: 'OK' }
  })
}

function infoOf(port: number, isReplica: boolean): string {
  const offsets = isReplica
    ? `role:slave\r\nmaster_link_status:up\r\nslave_repl_offset:${900 + port}\r\nmaster_repl_offset:1`
    : 'role:master\r\nmaster_repl_offset:1000\r\nslave_repl_offset:1'
  return `# Server\r\nredis_version:7.2.4\r\nserver_name:slotscope\r\n# Replication\r\n${offsets}\r\n`
}

const watches: TopologyWatch[] = []

export function watchOf(nodes: MemoryNodes, options: Partial<TopologyWatchOptions> = {}): TopologyWatch {
  const watch = new TopologyWatch({ seed: nodeAt(1), path: nodes.path(), ...options })
  watches.push(watch)
  return watch
}

export function stopWatches(): void {
  for (const watch of watches.splice(0)) watch.stop()
}
