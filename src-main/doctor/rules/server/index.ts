import type { Rule } from '../../rule.ts'
import { aofDropsFields } from './aof-drops-fields.ts'
import { aofSkipsWrites } from './aof-skips-writes.ts'
import { busBuffers } from './bus-buffers.ts'
import { busyScript } from './busy-script.ts'
import { certificateExpiry } from './certificate-expiry.ts'
import { clockSkew } from './clock-skew.ts'
import { connectionStorm } from './connection-storm.ts'
import { evictions } from './evictions.ts'
import { forkMemory } from './fork-memory.ts'
import { maxClients } from './max-clients.ts'
import { memoryFull } from './memory-full.ts'
import { primaryLoading } from './primary-loading.ts'
import { rejectedConnections } from './rejected-connections.ts'
import { saveFailed } from './save-failed.ts'
import { saveStalled } from './save-stalled.ts'
import { serverExited } from './server-exited.ts'
import { sharedFiles } from './shared-files.ts'
import { stalledPrimary } from './stalled-primary.ts'
import { suspiciousSavePath } from './suspicious-save-path.ts'
import { topologyPolling } from './topology-polling.ts'
import { writesPaused } from './writes-paused.ts'

export const SERVER_RULES: readonly Rule[] = [
  aofDropsFields,
  aofSkipsWrites,
  busBuffers,
  busyScript,
  certificateExpiry,
  clockSkew,
  connectionStorm,
  evictions,
  forkMemory,
  maxClients,
  memoryFull,
  primaryLoading,
  rejectedConnections,
  saveFailed,
  saveStalled,
  serverExited,
  sharedFiles,
  stalledPrimary,
  suspiciousSavePath,
  topologyPolling,
  writesPaused,
]
