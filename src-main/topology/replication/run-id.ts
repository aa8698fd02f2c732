type Fields = Pick<ReadonlyMap<string, string>, 'get'>

/** In place of the run id of a server that is known to have none, as Kvrocks. That tells it from any server that has one. */
export const NO_RUN_ID = 'none'

/** Sentinels ask a server for its run id every 10 s, so that long they may not know it after a restart or a failover. */
export const RUN_ID_SHOWS_WITHIN_MS = 15_000

/** From a server's INFO. */
export function ownRunId(info: Fields): string | undefined {
  return info.get('run_id') ?? (info.get('kvrocks_version') === undefined ? undefined : NO_RUN_ID)
}

/** From a sentinel's row. It also lists none until the first INFO after a failover, which resets the time of the role. Both times are ages. */
export function toldRunId(row: Fields): string | undefined {
  const [infoAgeMs, roleAgeMs] = [Number(row.get('info-refresh')), Number(row.get('role-reported-time'))]
  return row.get('runid') === '' && infoAgeMs > 0 && infoAgeMs < roleAgeMs ? NO_RUN_ID : row.get('runid')
}

/** Unproven if the sentinel has no id to compare. Undefined if the user may not ask for one of the two. */
export function runIdEvidence(
  told: string | undefined,
  own: string | undefined,
): 'same' | 'other' | 'unproven' | undefined {
  if (told === undefined || !own) return undefined
  if (told === '' || (told === NO_RUN_ID && own === NO_RUN_ID)) return 'unproven'
  return told === own ? 'same' : 'other'
}

/** Whether the sentinels may still have the run id from before the server's start. */
export function isJustStarted(info: Fields): boolean {
  return Number(info.get('uptime_in_seconds') ?? 0) * 1000 <= RUN_ID_SHOWS_WITHIN_MS
}
