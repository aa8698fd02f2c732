import type { Translations } from '../../../src-main/contract/messages.ts'
import type { Message } from '../../../src-main/shared/message.ts'
import { backupZh } from './backup-zh.ts'
import { bulkZh } from './bulk-zh.ts'
import { clientZh } from './client-zh.ts'
import { commandsZh } from './commands-zh.ts'
import { compareZh } from './compare-zh.ts'
import { rdbZh } from './rdb-zh.ts'
import { deployZh } from './deploy-zh.ts'
import { drillZh } from './drill-zh.ts'
import { fileZh } from './file-zh.ts'
import { gossipZh } from './gossip-zh.ts'
import { hopZh } from './hop-zh.ts'
import { importZh } from './import-zh.ts'
import { labZh } from './lab-zh.ts'
import { loginZh } from './login-zh.ts'
import { managedZh } from './managed-zh.ts'
import { moveZh } from './move-zh.ts'
import { preflightZh } from './preflight-zh.ts'
import { kubeZh } from './kube-zh.ts'
import { proxyZh } from './proxy-zh.ts'
import { repairZh } from './repair-zh.ts'
import { sandboxZh } from './sandbox-zh.ts'
import { savedZh } from './saved-zh.ts'
import { serviceZh } from './service-zh.ts'
import { sharedZh } from './shared-zh.ts'
import { stepZh } from './step-zh.ts'
import { switchoverZh } from './switchover-zh.ts'
import { topologyZh } from './topology-zh.ts'
import { tribZh } from './trib-zh.ts'
import { valueZh } from './value-zh.ts'
import { verifyZh } from './verify-zh.ts'
import { doctorZh } from './doctor-zh.ts'
import { clusterRuleZh } from './cluster-rule-zh.ts'
import { membershipRuleZh } from './membership-rule-zh.ts'
import { serverRuleZh } from './server-rule-zh.ts'
import { replicationRuleZh } from './replication-rule-zh.ts'
import { sentinelRuleZh } from './sentinel-rule-zh.ts'
import { placementZh } from './placement-zh.ts'
import { pasteZh } from './paste-zh.ts'
import { logRuleZh } from './log-rule-zh.ts'
import { logZh } from './log-zh.ts'
import { renderMessage } from './render.ts'

export const MESSAGES_ZH: Translations = {
  backup: backupZh,
  bulk: bulkZh,
  client: clientZh,
  commands: commandsZh,
  compare: compareZh,
  rdb: rdbZh,
  deploy: deployZh,
  drill: drillZh,
  file: fileZh,
  gossip: gossipZh,
  hop: hopZh,
  import: importZh,
  lab: labZh,
  login: loginZh,
  managed: managedZh,
  move: moveZh,
  preflight: preflightZh,
  proxy: proxyZh,
  kube: kubeZh,
  repair: repairZh,
  sandbox: sandboxZh,
  saved: savedZh,
  service: serviceZh,
  shared: sharedZh,
  step: stepZh,
  switchover: switchoverZh,
  topology: topologyZh,
  trib: tribZh,
  value: valueZh,
  verify: verifyZh,
  doctor: doctorZh,
  clusterRule: clusterRuleZh,
  membershipRule: membershipRuleZh,
  serverRule: serverRuleZh,
  replicationRule: replicationRuleZh,
  sentinelRule: sentinelRuleZh,
  placement: placementZh,
  paste: pasteZh,
  log: logZh,
  logRule: logRuleZh,
}

const SEPARATORS: Readonly<Record<string, string>> = { ', ': '，', '; ': '；' }

/** No space follows Chinese punctuation. */
function join(parts: readonly string[], separator: string): string {
  const gap = (before: string): string => (/[。：？]$/.test(before) ? '' : (SEPARATORS[separator] ?? separator))
  return parts.filter((part) => part !== '').reduce((text, part) => (text === '' ? part : text + gap(text) + part), '')
}

export function renderZh(message: Message): string {
  return renderMessage(message, MESSAGES_ZH, join)
}
