import type { Rule } from '../../rule.ts'
import { configNotSaved } from './config-not-saved.ts'
import { downInLog } from './down-in-log.ts'
import { failoverFailed } from './failover-failed.ts'
import { keysDeleted } from './keys-deleted.ts'
import { logFailures } from './log-failures.ts'
import { peersDownInLog } from './peers-down-in-log.ts'
import { startRefused } from './start-refused.ts'
import { tlsHandshake } from './tls-handshake.ts'
import { wrongProtocol } from './wrong-protocol.ts'

export const LOG_RULES: readonly Rule[] = [
  startRefused,
  configNotSaved,
  tlsHandshake,
  wrongProtocol,
  failoverFailed,
  downInLog,
  peersDownInLog,
  keysDeleted,
  logFailures,
]
