import type { backupMessages } from '../trib/messages/backup.ts'
import type { bulkMessages } from '../keys/messages/bulk.ts'
import type { clientMessages } from '../client/messages.ts'
import type { commandsMessages } from '../keys/messages/commands.ts'
import type { compareMessages } from '../keys/messages/compare.ts'
import type { rdbMessages } from '../keys/messages/rdb.ts'
import type { deployMessages } from '../deploy/messages.ts'
import type { drillMessages } from '../drills/messages.ts'
import type { fileMessages } from '../keys/messages/file.ts'
import type { gossipMessages } from '../gossip/messages.ts'
import type { hopMessages } from '../shared/hop-messages.ts'
import type { importMessages } from '../trib/messages/import.ts'
import type { kubeMessages } from '../shared/kube-messages.ts'
import type { labMessages } from '../lab/messages.ts'
import type { loginMessages } from '../profiles/login/messages.ts'
import type { moveMessages } from '../trib/messages/move.ts'
import type { preflightMessages } from '../trib/messages/preflight.ts'
import type { proxyMessages } from '../proxy/messages.ts'
import type { repairMessages } from '../trib/messages/repair.ts'
import type { sandboxMessages } from '../sandbox/messages.ts'
import type { savedMessages } from '../profiles/saved-messages.ts'
import type { serviceMessages } from './service-messages.ts'
import type { sharedMessages } from '../shared/messages.ts'
import type { stepMessages } from '../trib/messages/step.ts'
import type { switchoverMessages } from '../trib/messages/switchover.ts'
import type { topologyMessages } from '../topology/messages.ts'
import type { tribMessages } from '../trib/messages/trib.ts'
import type { valueMessages } from '../keys/messages/value.ts'
import type { verifyMessages } from '../trib/messages/verify.ts'
import type { doctorMessages } from '../doctor/messages/doctor.ts'
import type { managedMessages } from '../shared/service/messages.ts'
import type { clusterRuleMessages } from '../doctor/messages/cluster.ts'
import type { membershipRuleMessages } from '../doctor/messages/membership.ts'
import type { serverRuleMessages } from '../doctor/messages/server.ts'
import type { replicationRuleMessages } from '../doctor/messages/replication.ts'
import type { sentinelRuleMessages } from '../doctor/messages/sentinel.ts'
import type { placementMessages } from '../doctor/messages/placement.ts'
import type { pasteMessages } from '../doctor/messages/paste.ts'
import type { logRuleMessages } from '../doctor/messages/log-rules.ts'
import type { logMessages } from '../doctor/messages/log.ts'
import type { CodedMessage, MessageArea } from '../shared/message.ts'

interface Catalogues {
  backup: typeof backupMessages
  bulk: typeof bulkMessages
  client: typeof clientMessages
  commands: typeof commandsMessages
  compare: typeof compareMessages
  rdb: typeof rdbMessages
  deploy: typeof deployMessages
  drill: typeof drillMessages
  file: typeof fileMessages
  gossip: typeof gossipMessages
  hop: typeof hopMessages
  import: typeof importMessages
  kube: typeof kubeMessages
  lab: typeof labMessages
  login: typeof loginMessages
  managed: typeof managedMessages
  move: typeof moveMessages
  preflight: typeof preflightMessages
  proxy: typeof proxyMessages
  repair: typeof repairMessages
  sandbox: typeof sandboxMessages
  saved: typeof savedMessages
  service: typeof serviceMessages
  shared: typeof sharedMessages
  step: typeof stepMessages
  switchover: typeof switchoverMessages
  topology: typeof topologyMessages
  trib: typeof tribMessages
  value: typeof valueMessages
  verify: typeof verifyMessages
  doctor: typeof doctorMessages
  clusterRule: typeof clusterRuleMessages
  membershipRule: typeof membershipRuleMessages
  serverRule: typeof serverRuleMessages
  replicationRule: typeof replicationRuleMessages
  sentinelRule: typeof sentinelRuleMessages
  placement: typeof placementMessages
  paste: typeof pasteMessages
  log: typeof logMessages
  logRule: typeof logRuleMessages
}

/** Messages among the parameters arrive translated. */
type Translated<Params> = { [I in keyof Params]: Exclude<Params[I], CodedMessage> }

/** What a language must have: a text for each code, or a function of its parameters. */
export type Translations = {
  readonly [Area in MessageArea]: {
    readonly [Name in keyof Catalogues[Area]]: Catalogues[Area][Name] extends (...params: infer Params) => unknown
      ? string | ((...params: Translated<Params>) => string)
      : string
  }
}

export type MessageCode = { [Area in MessageArea]: `${Area}.${keyof Catalogues[Area] & string}` }[MessageArea]
