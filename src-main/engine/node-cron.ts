import type { NodeServices } from './node-services.ts'

/** How many keys with an expiry one round of the active expiry checks in each database. */
const EXPIRE_LIMIT = 2000
/** While a good part of them has expired, more are checked, but not for longer than a quarter of the time between two rounds. */
const EXPIRE_MOST_MS = 25

/** The periodic work of a node, ten times a second like `hz 10` (serverCron). */
export function runNodeCron(node: NodeServices): void {
  // A paused script is still one command, so nothing else may change the dataset until it ends.
  if (node.debugSwitches.isCronPaused || node.scripting.busy !== undefined) return
  const nowMs = node.clock.nowMs()
  const expireLimit = node.debugSwitches.isActiveExpireOn ? EXPIRE_LIMIT : 0
  expireKeys(node, nowMs, expireLimit)
  // Keys also go outside any command, and a reader of a stream's group must hear of that.
  if (node.blockedClients.hasReadyKeys) node.blockedClients.serveReady()
  node.stats.sample(nowMs)
  node.persistence.tick()
  node.appendOnlyFile.tick()
  node.slotMigrations.tick()
  if (node.tracking.isActive) node.tracking.limitKeys()
  closeIdleClients(node, nowMs)
  closeSlowReaders(node)
}

/** Removes expired keys that nobody accesses (activeExpireCycle). */
function expireKeys(node: NodeServices, nowMs: number, limit: number): void {
  const startedMs = node.clock.monotonicMs()
  for (const db of node.databases) {
    while (db.expireSome(limit) * 4 > limit && node.clock.monotonicMs() - startedMs < EXPIRE_MOST_MS);
  }
  const elapsedMs = node.clock.monotonicMs() - startedMs
  node.stats.expireCycleMs += elapsedMs
  node.latency.record('expire-cycle', elapsedMs, nowMs)
}

/** Checks clients with waiting output again: a soft limit can be exceeded just because time passes (clientsCron). */
function closeSlowReaders(node: NodeServices): void {
  for (const client of node.clients) if (client.outputBufferBytes > 0) client.scheduleFlush()
}

/** Closes clients that were silent for `timeout` seconds, unless they wait for something or are replicas (clientsCronHandleTimeout). */
function closeIdleClients(node: NodeServices, nowMs: number): void {
  const timeoutMs = node.config.integer('timeout') * 1000
  if (timeoutMs === 0) return
  for (const client of node.clients) {
    const isWaiting =
      client.subscriptionCount > 0 || client.isSuspended || client.replica !== undefined || client.isMonitor
    if (isWaiting || nowMs - client.lastActiveAtMs <= timeoutMs) continue
    node.log('verbose', `Closing idle client ${client.address}`)
    client.destroy()
  }
}
