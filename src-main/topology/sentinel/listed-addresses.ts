import { fieldMap } from '../../client/commands/key-spec.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { isLoopback, type NodeAddress } from '../../shared/address.ts'
import { textFromBytes } from '../../shared/text.ts'
import { addressOf } from '../replication/server-report.ts'

import type { OtherSentinel } from './sentinel-report.ts'

/** The addresses in a reply to SENTINEL SENTINELS or SENTINEL REPLICAS. */
export function addressesIn(rows: RespValue | undefined): NodeAddress[] {
  return sentinelsIn(rows).map(({ address }) => address)
}

/** A reply to SENTINEL SENTINELS. */
export function sentinelsIn(rows: RespValue | undefined): OtherSentinel[] {
  return (replyItems(rows) ?? []).flatMap((row) => {
    const [host, port, sentinelId = ''] = ['ip', 'port', 'runid'].map((name) => replyBytes(fieldMap(row).get(name)))
    const address = addressOf(host && textFromBytes(host), port)
    return address === undefined ? [] : { address, sentinelId }
  })
}

/**
 * Whether a sentinel of this machine answers in place of the listed one, as it may beside a port forward. At other addresses a new id is
 * that of a sentinel that was set up again.
 */
export function isOtherSentinel(listed: OtherSentinel | undefined, ownId: string | undefined): boolean {
  return !!listed?.sentinelId && !!ownId && listed.sentinelId !== ownId && isLoopback(listed.address.host)
}
