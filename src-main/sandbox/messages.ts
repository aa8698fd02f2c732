import { defineMessages } from '../shared/message.ts'
import { plural } from '../shared/plural.ts'

export const sandboxMessages = defineMessages('sandbox', {
  damagedDescription: (path: string) =>
    `${path} is damaged, and the data beside it may have been kept on purpose. Delete that folder, or choose another name.`,
  unreadable: (path: string) => `${path} can't be read`,
  keptWithOtherAccess: (name: string, difference: string) =>
    `"${name}" has kept data of nodes ${difference}; leave that option out, or take another name`,
  emptyPassword: 'the password must be a text that is not empty',
  withTls: 'with TLS',
  withoutTls: 'without TLS',
  withoutPassword: 'without a password',
  withOtherPassword: 'with another password',
  withoutAcl: 'without an ACL file',
  withOtherUsers: 'with other users',
  unreachable: (name: string, reason: string) => `the sandbox "${name}" could not be reached: ${reason}`,
  otherVersion: (name: string) => `the sandbox "${name}" runs in another version of Slotscope, which can't do this`,
  endedSilently: (name: string) => `the sandbox "${name}" ended without an answer`,
  noData: (name: string) => `there are no data of a sandbox called "${name}"`,
  alreadyRunning: (name: string, pid: number) => `a sandbox called "${name}" is already running (process ${pid})`,
  needsRelay:
    'the links between real servers can only be disturbed if their sandbox was started with a relay (--relay)',
  embeddedOnly: "a real server uses this machine's own disk and clock; only built-in nodes can have this fault",
  aDelay: 'a delay in milliseconds',
  aLoss: 'a loss in percent',
  aJump: 'a jump in milliseconds',
  needsNode: (kind: string) => `${kind} needs the port of at least one node`,
  needsOtherSide: 'the other side of a link needs the port of at least one node',
  onBothSides: (node: string | number) => `node ${node} can't be on both sides of a link`,
  needsAmount: (kind: string, what: string, min: number, max: number) =>
    `${kind} needs ${what}, a whole number from ${min} to ${max}`,
  noOtherSide: 'these are all nodes of the sandbox, so none is left for the other side',
  diskFull: (port: number) => `node ${port} can't save its keys, because its disk is full; heal it first, or kill it`,
  onlyClustersGrow: 'only a cluster takes further nodes',
  badNodeCount: (maxCount: number, count: number) => `1 to ${maxCount} nodes can be added at once, not ${count}`,
  tookTooLong: (what: string, timeoutMs: number) => `${what} took longer than ${timeoutMs} ms`,
  startingNode: (port: number) => `starting node ${port}`,
  formingCluster: 'making a cluster of the nodes',
  causingFault: 'causing the fault',
  nodeNotRunning: (port: number) => `node ${port} is not running`,
  notInClusterMode: (port: number) => `node ${port} is not running in cluster mode`,
  stoppingNode: (port: number) => `stopping node ${port}`,
  notOnPath: (engine: string) =>
    `${engine} is not on PATH; install it, or use the embedded engine, which needs nothing`,
  threadEnded: (code: number) => `its thread ended with code ${code}`,
  wouldNotJoin: (refusal: string) => `a node would not join: ${refusal}`,
  toldToShutDown: 'it was told to shut down',
  crashed: (port: number, reason: string) => `node ${port} crashed: ${reason}`,
  didNotStart: (port: number, reason: string) => `node ${port} did not start: ${reason}`,
  portOrBusPortInUse: (port: number, reason: string) => `port ${port} or its bus port is in use: ${reason}`,
  lacksFeature: (program: string, lacksAcl: boolean) =>
    `${program} has no ${lacksAcl ? 'ACL users' : 'TLS'}; use a build that has, or the embedded engine`,
  tooOldForRelay: (program: string) => `${program} is too old for a relay, which needs Redis 7 or Valkey`,
  saidNothing: 'it said nothing',
  killingNode: (port: number) => `killing node ${port}`,
  cannotPause: 'this system cannot pause a process; a sandbox of embedded nodes can be paused',
  endedWithCode: (code: string) => `ended with code ${code}`,
  endedBySignal: (signal: string) => `was ended by ${signal}`,
  processEnded: (how: string, lastLine: string) =>
    `its process ${how}${lastLine === '' ? '' : `; it last said: ${lastLine}`}`,
  noLoopbackForRelay:
    'a relay needs loopback addresses besides 127.0.0.1, and this system has none; the links of built-in nodes can be cut without one',
  shape: (masters: number, replicas: number) =>
    `${plural(masters, 'primary', 'primaries')} with ${plural(replicas, 'replica')} each`,
  keptWithOtherShape: (name: string, nodes: string, where: string) =>
    `"${name}" has kept data of ${nodes} (${where}); start it so, or take another name`,
  keysUnknown: (port: number) => `node ${port} does not say which keys it has`,
  stoppedWhileStarting: 'stopped while starting',
  noAgreement: (timeoutMs: number, doubt: string) => `the nodes did not agree within ${timeoutMs} ms: ${doubt}`,
  noSuchPort: (port: number) => `this sandbox has no node on port ${port}`,
  optionUnsupported: (mode: string, option: string) => `the mode "${mode}" has no ${option}`,
  amountOutOfRange: (mode: string, words: string, bound: number, what: string, amount: number) =>
    `the mode "${mode}" has ${words} ${bound} ${what}, not ${amount}`,
  noFreePorts: (count: number, hasBusPorts: boolean, firstPort: number, lastPort: number, host: string) =>
    `no ${count} consecutive free ports${hasBusPorts ? ' (with their bus ports)' : ''} between ${firstPort} and ${lastPort} on ${host}`,
  port: (port: number) => `port ${port}`,
  busPort: (port: number, clientPort: number) => `port ${port} (the bus port of ${clientPort})`,
  portInUse: (port: string, host: string, isClaimed: boolean) =>
    `${port} on ${host} is in use; stop ${isClaimed ? 'the sandbox that has it' : 'what listens there'} or choose another first port`,
  stillMember: (port: number) => `node ${port} is a member of the cluster, which has to remove it first`,
  clusterSilent: 'no node of the cluster answers, which could say whether it still needs this one',
  stillKnown: (port: number) => `node ${port} is still known to members of the cluster`,
  hasOnlyCopies: (port: number, loneCount: number) =>
    `node ${port} has ${loneCount} key(s) that the cluster does not have`,
  notRunning: (status: string) => `the sandbox is ${status}`,
})
