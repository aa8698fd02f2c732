import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const moveMessages = defineMessages('move', {
  notAtomic: (why: string) => `[ERR] The slots cannot be moved as a whole: ${why}`,
  hasKeysInDatabase: (database: number) => `has keys in database ${database}`,
  getsKeysInDatabase: (database: number) => `would get keys in database ${database}`,
  targetLacksDatabase: (source: string, database: number, target: string) =>
    `[ERR] Node ${source} has keys in database ${database}, and node ${target} has no such database. Start it with more cluster-databases.`,
  mayHaveKeysInDatabase: (database: number) => `may have keys in database ${database}`,
  sizeUnknown: (node: string, reason: string) =>
    `[ERR] Node ${node} does not say how many keys it has. It replied to DBSIZE: ${reason}`,
  databaseForbidden: (node: string, what: string) =>
    `[ERR] Node ${node} ${what}, which this user may not select. Give a user who may use all databases.`,
  databasesLeftOut: (node: string) =>
    `This user may not select other databases at ${node}. If they have keys, those are left out.`,
  commandMayBeDropped: (command: string, source: string) =>
    `clients send ${command} to ${source}, which an atomic migration may drop`,
  migrationEnded: (source: string, target: string, hasFailed: boolean, reason: string) =>
    `${source} to ${target} ${hasFailed ? 'failed' : 'was cancelled'}${reason === '' ? '' : `: ${reason}`}`,
  takeOverTooSlow: (target: string, slots: string, source: string) =>
    `${target} took too long to take over slots ${slots}, and ${source} accepted writes to them again. Those writes may be lost.`,
  migrationUnknown: (name: string, source: string, target: string) =>
    `[ERR] The migration ${name} from ${source} to ${target} is no longer known to the server. Was it restarted?`,
  librariesMayBeReplaced: 'This user may not list function libraries, and an atomic migration may replace some.',
  loadsLibraries: (source: string, target: string) =>
    `An atomic migration loads the function libraries of ${source} at ${target}, in place of any code that is deployed there meanwhile.`,
  writesNotPassedOn: (command: string, source: string, isDropped: boolean) =>
    `Clients sent ${command} to ${source} while its slots moved, and it ${isDropped ? 'does' : 'may'} not pass that command on. Those writes may be lost.`,
  bigKey: (key: string, slot: number, node: string, megabytes: number, seconds: string) =>
    `Key ${key} (slot ${slot}, at ${node}) takes ${megabytes} MB: moving it will stop both nodes for about ${seconds} s, longer than a quarter of the node timeout.`,
  bigKeysNotMoved:
    '      None of these slots was moved. --move-big-keys moves them anyway, and raises the node timeout meanwhile.',
  shortTimeout: (timeoutMs: number, target: string) =>
    `MIGRATE waits only ${timeoutMs} ms for ${target}, because a replica may replace it after that. To wait longer, raise cluster-node-timeout.`,
  targetReplaced: (target: string, successor: string) =>
    `[ERR] Node ${target} was replaced by its replica ${successor} while it received keys.`,
  mayBeReplaced: (node: string) => `${node} was away, and a replica may be about to replace it.`,
  replicasBehind: (target: string) => `No replica of ${target} keeps up with it. If one took over, keys would be lost.`,
  expiryTooLate: (key: string, node: string, reason: string) =>
    `[ERR] Key ${key} at ${node} expires so late that MIGRATE would lose it, and that could not be changed: ${reason}`,
  expiryUnknown: (key: string, node: string, reason: string) =>
    `[ERR] ${node} does not tell when key ${key} expires, and MIGRATE would lose a key with the greatest expiry time: ${reason}`,
  expiryShortened: (node: string, key: string) =>
    `Keys at ${node}, such as ${key}, have the greatest expiry time, with which MIGRATE loses them. They now expire a year earlier, in 292 million years.`,
  slotChangeRefused: (node: string, slot: number, error: string | undefined) =>
    `[ERR] Node ${node} refused the change of slot ${slot}: ${error}`,
  nodeNotTold: (node: string, count: number, why: string) =>
    `Node ${node} was not told about ${count} moved slots, and will learn of them by gossip: ${why}`,
  stoppedInSlot: ['*** Stopped between two keys.', '      Their slot stays open until you resume or roll back.'],
  lateKeys: (target: string, count: number, source: string) =>
    `${target} got ${plural(count, 'key')} after MIGRATE had timed out. Those that clients had removed at ${source} meanwhile are back.`,
  valuesDiffer: (count: number, source: string, target: string) => [
    `*** Found ${count} key(s) in both source node and target node having different values.`,
    `    Source node: ${source}`,
    `    Target node: ${target}`,
    '    Keys(s):',
  ],
  fixKeys: 'Please fix the above key(s) manually and try again or relaunch the command',
  orReplace: "with --replace: then the source node's values stay and the target node's are saved to disk.",
  failed: (source: string, target: string, error: string) =>
    `[ERR] Moving keys from ${source} to ${target} failed: ${error}`,
  targetUnreachable: (source: string, target: string, targetAddress: string, error: string) => [
    `[ERR] Node ${source} does not reach node ${target} at ${targetAddress}: ${error}`,
    '      MIGRATE connects to that address: it must be open to the other nodes, not only to you.',
  ],
  targetUnknown: (source: string, target: string) => `[ERR] Node ${source} does not know node ${target}.`,
  portMissing: (source: string, usesTls: boolean, setting: string, target: string) => [
    `[ERR] Node ${source} speaks ${usesTls ? 'TLS' : 'no TLS'} to other nodes (tls-cluster ${setting}), and node ${target} has no such port.`,
    `      Give ${target} a ${usesTls ? 'tls-port' : 'port'}, or set tls-cluster to the same everywhere.`,
  ],
  takesPassword: 'a password since Redis 4.0.7',
  takesUser: 'a user name since Redis 6.0',
  tooOldToLogIn: (source: string, takes: string) =>
    `[ERR] Node ${source} is too old to log in at other nodes: MIGRATE takes ${takes}. Update it, or remove the password while keys move.`,
  fallsBackToKeys: (source: string, target: string, refusal: string) =>
    `Moving slots from ${source} to ${target} key by key, because they cannot be moved as a whole: ${refusal}`,
  straysLostWithLastSlot: (source: string, strayCount: number) => [
    `[ERR] Node ${source} has ${strayCount} key(s) of slots that it does not serve. It would lose them with its last slot.`,
    '      slotscope trib fix brings them to their owners first.',
  ],
  atomicNotOffered: 'The nodes do not both offer atomic slot migration (Valkey 9, Redis 8.4).',
  keysInSeveralDatabases: (source: string) =>
    `${source} has keys in several databases, and servers mix up writes to them when slots move as a whole.`,
  slotOpen: 'A slot is open at one of the nodes.',
  targetHasKeys: (target: string) => `${target} has keys of these slots already.`,
  keysAskedFor: 'Moving key by key was asked for (--migration keys).',
  limitsAskedFor: 'Limits for single keys were asked for (--throttle, --pipeline).',
  msetexNotRedirected: (source: string) => [
    `[ERR] Clients send MSETEX to ${source}, which does not redirect it. What they write to a moving slot would be lost.`,
    '      Stop these clients, or let them use SET.',
  ],
  silentOnBus: (importer: string, owner: string) => `Node ${importer} does not hear from ${owner} on the cluster bus.`,
  replicaSilent: (replica: string, node: string, seconds: number) =>
    `[ERR] Replica ${replica} of node ${node} has not answered for ${seconds} s.`,
  waitsForReplicas: (node: string) =>
    `      ${node} changes the state of a slot only after all its replicas have heard of it. Restart or stop that replica, then continue.`,
  wrongRoute: (source: string, target: string, address: string) => [
    `[ERR] ${source} does not reach ${target} at ${address}. A copy of one key may have gone to another server.`,
    `      Set cluster-announce-ip at ${target} to the address that the other nodes use.`,
  ],
  sourceReplaced: (source: string, successor: string) =>
    `[ERR] Node ${source} was replaced by its replica ${successor} while it sent keys.`,
  lateWritesLost: (successor: string, ranges: string) =>
    `      That was while slots ${ranges} changed hands. What clients wrote to them at ${successor} in that moment may be lost.`,
  deletedMayBeBack: (owner: string, ranges: string) =>
    `${owner} did not know that slots ${ranges} were moving. Keys that clients have deleted there meanwhile may be back.`,
  emptiedOrClosed: (owner: string, ranges: string, holder: string) =>
    `${owner} lacks most keys of slots ${ranges}, so their copies are removed from ${holder} and saved. If clients did not delete them, but the slots were closed by hand, restore the saved keys.`,
  notClearedUp: (source: string, target: string) =>
    `Until this operation is resumed or rolled back, clients may not find keys that were moving from ${source} to ${target}, and those that they delete may come back.`,
  keysSplit: (count: number, holder: string, owner: string) =>
    `${count} key(s) were split when their source was lost: one value had moved to ${holder}, and ${owner} served another without sending clients there.`,
  moreSplitKeys: (count: number) => `      and ${count} more`,
  splitValuesSaved: (owner: string, folder: string) => [
    `      The cluster keeps the values of ${owner}. The earlier values are saved in ${folder}`,
    `      To get one back, rename its key. Then, once the lost node is back or forgotten: slotscope trib restore ${owner} ${folder}`,
  ],
  stoppedSafely: '*** Stopped at a safe point: no slot is open.',
  stoppedWithOpenSlots: (count: number, source: string, target: string, slots: string) =>
    `*** Stopped with ${count} slot(s) still open from ${source} to ${target}: ${slots}. Clients reach all their keys. Resume or roll back to close them.`,
  freeMemory: 'Its memory is full: raise maxmemory or free some memory, then continue.',
  updateTarget: 'It is older than the source and cannot read its keys: update it, or choose another target.',
  fixAndContinue: 'Fix that, then continue.',
  targetRefuses: (target: string, error: string, hint: string) => [
    `[ERR] Node ${target} does not take keys: ${error}`,
    `      ${hint}`,
  ],
  newOwnerUnknown: (source: string, target: string, count: number) =>
    `${source} has not heard yet that ${target} serves ${count} slot(s).`,
  lastKeysSaved: (command: string) =>
    `      Its last keys are saved. Once the nodes agree again, and a resume has closed any open slots: ${command}`,
  unreplicatedSaved: (target: string, savedCount: number, command: string) =>
    `No replica of ${target} has its last keys yet, so ${savedCount} of them are saved until one has. If a failover loses them: ${command}`,
  needsReplicas: (target: string, neededCount: number) =>
    `${target} refuses writes until ${neededCount} of its replicas follow it (min-replicas-to-write).`,
  epochUnknown: (nodeId: string, configEpoch: string, otherId: string) =>
    `Node ${nodeId} has not heard of epoch ${configEpoch} of node ${otherId} yet.`,
  sameEpoch: (nodeId: string, otherId: string, configEpoch: string) =>
    `Nodes ${nodeId} and ${otherId} still have the same epoch, ${configEpoch}.`,
  keysUnchecked: (source: string) =>
    `The plan has not measured every key of ${source}. Big ones will be found before their slot is opened.`,
  atomicUnderWay: (slots: string, source: string, target: string, state: string) =>
    `An atomic migration of slots ${slots} from ${source} to ${target} is under way: ${state}.`,
})
