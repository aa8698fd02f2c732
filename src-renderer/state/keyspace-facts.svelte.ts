import { untrack } from 'svelte'
import type { Databases, Destination } from '../../src-main/contract/model.ts'
import type { App } from './app.svelte.ts'
import type { KeyspaceAddress } from './connections.svelte.ts'
import { Latest } from './open-key.svelte.ts'

/* For components, which call these while they are made. */

/** The servers behind a keyspace, or behind one key of it. It follows failovers. */
export function watchDestination(app: App, asked: () => (KeyspaceAddress & { readonly key?: string | undefined }) | undefined): Latest<Destination> {
  const latest = new Latest<Destination>()
  $effect(() => {
    const address = asked()
    // Each new picture may name other servers.
    if (address === undefined || app.link !== 'open') return
    void app.topologies.of(address.connectionId)
    untrack(() => void latest.take(app.bridge.call('keys.destination', address)))
  })
  return latest
}

/** The databases beside a keyspace. They are counted again when `reason` gives another value. */
export function watchDatabases(app: App, asked: () => KeyspaceAddress | undefined, reason: () => unknown = () => undefined): Latest<Databases> {
  const latest = new Latest<Databases>()
  $effect(() => {
    const address = asked()
    reason()
    if (address !== undefined && app.link === 'open') untrack(() => void latest.take(app.bridge.call('keys.databases', address)))
  })
  return latest
}
