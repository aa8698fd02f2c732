import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const switchoverMessages = defineMessages('switchover', {
  inCluster: (node: string) => `[ERR] ${node} is a cluster node. Use trib failover.`,
  isSentinel: (node: string) =>
    `[ERR] ${node} is a sentinel. Name the replica that is to take over, and give the sentinel with --sentinel.`,
  noInfo: (node: string) => `[ERR] ${node} sent an empty INFO.`,
  alreadyPrimary: (node: string) =>
    `[ERR] ${node} is a primary already, and none of its replicas shows an unfinished switchover.`,
  chained: (replica: string, upstream: string) => `[ERR] ${replica} follows ${upstream}, which is not a primary.`,
  notListed: (replica: string, primary: string) =>
    `[ERR] None of the replica addresses that ${primary} lists leads to ${replica}. Check its replica-announce-ip and replica-announce-port.`,
  otherServer: (address: string, primary: string) =>
    `[ERR] ${primary} lists a replica at ${address}, where another server answers. Check replica-announce-ip and replica-announce-port.`,
  loopback: (successor: string, replica: string) =>
    `[ERR] The successor is listed at ${successor}, which ${replica} cannot reach. Set its replica-announce-ip.`,
  notLinked: (replica: string) => `${replica} has no working replication link to the primary.`,
  askDoctor: 'Run slotscope doctor on these servers for the cause and the remedy.',
  keysDiffer: (replica: string, lackingCount: number, surplusCount: number) =>
    `${replica} is no exact copy: it lacks at least ${plural(lackingCount, 'key')} of its primary, and has at least ${surplusCount} others.`,
  olderSuccessor: (successor: string, primary: string) =>
    `${successor} may have skipped writes of ${primary}: it runs an older or another server, or lacks a module.`,
  olderFollower: (replica: string, successor: string) =>
    `${replica} is older than ${successor}. It may skip writes, or lose its copy in a full sync that it cannot load. Upgrade it next.`,
  writable: (server: string) =>
    `[ERR] ${server} has replica-read-only no, or does not tell. Writes that it accepts as a replica would be lost.`,
  blockedEarlier: (primary: string) =>
    `An earlier switchover has left ${primary} refusing writes. If this one is refused, slotscope doctor says how to call it off.`,
  stopped: '*** Stopped before the promotion.',
  stillWrites: (primary: string) =>
    `[ERR] ${primary} goes on changing its data although writes are blocked, as a script or a module can. Stop those first.`,
  tlsAtOne: (replica: string, successor: string) =>
    `[ERR] ${replica} might not be able to replicate ${successor}: only one of them has tls-replication yes. Let all servers replicate over TLS first.`,
  unlistedReplica:
    'The sentinels count a replica that they do not list, and could promote it whatever it holds. Find it in the known-replica lines of a sentinel.conf, and give it replica-announced yes for the switchover.',
  syncPaused: (primary: string, restore: string) =>
    `      So that ${primary} keeps its data, it has a replication login that fails. BGSAVE it and copy the file. To let it sync, send it ${restore}, and CONFIG REWRITE.`,
  sentinelsMayNot: (successor: string, command: string) =>
    `[ERR] The sentinels could not promote ${successor}: their user may not run ${command} there, or the command is renamed.`,
  cannotBlock: (primary: string) =>
    `[ERR] The writes at ${primary} cannot be stopped: it refuses CONFIG GET, or something else has raised its min-replicas-to-write.`,
  failoverUnavailable: (primary: string) =>
    `[ERR] ${primary} is in a FAILOVER already, or lacks that command, which came with Redis 6.2.`,
  nameSentinel: (primary: string) =>
    `[ERR] Sentinels watch ${primary}, or it refuses PUBSUB NUMSUB, which would tell. They would undo the change, so name one with --sentinel.`,
  groupCount: (sentinel: string, server: string, count: number) =>
    `[ERR] Sentinel ${sentinel} has ${server} in ${count} groups, and it must be in exactly one. Sentinels take up to 10 s to notice a new server.`,
  noMajority: 'Half of the sentinels or more are down.',
  unsettled: (sentinel: string, primary: string) =>
    `Sentinel ${sentinel} is in a failover, or does not have ${primary} as its working primary.`,
  someDown: (nodes: string) =>
    `The sentinels count ${nodes} as down. A server among them copies the new primary when it returns, so first copy its files if they matter.`,
  barred: (replica: string) => `[ERR] ${replica} has replica-priority 0, so sentinels never promote it.`,
  otherPreferred: (replica: string) =>
    `[ERR] The sentinels could choose ${replica}, which has replica-priority 1. Raise that first.`,
  priorityLeft: (replica: string, priority: number) =>
    `Could not set the replica-priority of ${replica} back to ${priority}.`,

  planPriority: (successor: string, priority: number) =>
    `${successor} gets replica-priority 1, so that the sentinels choose it, and ${priority} again afterwards.`,
  planBlock: (primary: string, successor: string) =>
    `${primary} refuses writes with NOREPLICAS until ${successor} has them all and has taken over.`,
  planPromote: (successor: string, replicas: string) => `${successor} becomes the primary of ${replicas}.`,
  planRewrite: [
    'CONFIG REWRITE saves the roles, with all other settings. Without sentinels, --no-rewrite leaves that to you.',
    '  It can keep a server from starting whose file has an include line, or whose command line has --loadmodule or --user.',
    '  It can make the file and its passwords readable by all.',
    '  Without an ACL file it adds a line "user default", which overrides later edits of requirepass in the file.',
  ],
  planFinish: (former: string, successor: string) =>
    `An earlier switchover has made ${successor} the primary. ${former} gets its min-replicas-to-write back, and its replicas follow ${successor}.`,
  switching: (successor: string) => `Switching over to ${successor}`,
  notPreferredYet: (successor: string) => `The sentinels do not prefer ${successor} yet.`,
  behind: (replica: string) => `${replica} does not have all writes yet.`,
  notPromotedYet: (successor: string) =>
    `${successor} is not the primary yet. The old primary must reach it at that address, and any sentinels must be able to send it SLAVEOF.`,
  notDemotedYet: (server: string) => `${server} does not follow the new primary yet.`,
  changed: (primary: string) => `[ERR] ${primary} or its replicas have changed since the plan was made.`,
  otherPromoted: (server: string) => `[ERR] The sentinels have promoted ${server} instead.`,
  mayLackWrites: (successor: string, primary: string) =>
    `[ERR] ${successor} is a primary now, but may lack writes of ${primary}: one of them has restarted, or a write has passed the block. Copy the data files of ${primary} at once.`,
  calledOff: (primary: string) => `      No role was changed, and ${primary} has its own min-replicas-to-write.`,
  stillBlocked: (primary: string) =>
    `      ${primary} may still refuse writes, so that none is lost. Run trib switchover again, with the server that has taken over if there is one.`,
  hasAllWrites: (successor: string, primary: string) =>
    `${successor} has taken over, with every write that ${primary} had acknowledged.`,
  afterwards: (successor: string, movesClients: boolean) =>
    `${movesClients ? `Point the clients at ${successor} now. ` : ''}Where replicaof is on a command line, or in an included or generated file, change it there, or a restart brings back the old roles.`,
  roleNotSaved: (server: string) =>
    `The role of ${server} is not saved in a file. Change replicaof where it is started, before it restarts.`,
  unfinished: (successor: string) => [
    `[ERR] ${successor} is the primary, but the switchover is not complete.`,
    '      Correct what is named above, check replicaof in every configuration, and run slotscope doctor.',
  ],
  done: (successor: string, replicaCount: number) =>
    `${successor} is the primary, with ${plural(replicaCount, 'replica')} in sync.`,
})
