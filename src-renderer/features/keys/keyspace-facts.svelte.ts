import { untrack } from 'svelte'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { Databases, Destination } from '../../../src-main/contract/model.ts'
import type { App } from '../../app/app-state.svelte.ts'
import { type KeyspaceAddress, keyspaceId } from '../connect/connections.svelte.ts'
import { Latest } from './values/open-key.svelte.ts'

/* For components, which call these while they are made. */

/** The servers behind a keyspace, or behind one key of it. Each new picture may name others. */
export function watchDestination(
  app: App,
  asked: () => (KeyspaceAddress & { readonly key?: string | undefined }) | undefined,
): Latest<Destination> {
  return watch(
    app,
    asked,
    (address) => app.topologies.of(address.connectionId),
    (address) => app.bridge.call('keys.destination', address),
  )
}

/** The databases beside a keyspace. They are counted again when something changes that `reason` reads. */
export function watchDatabases(
  app: App,
  asked: () => KeyspaceAddress | undefined,
  reason: () => unknown = () => undefined,
): Latest<Databases> {
  return watch(app, asked, reason, (address) => app.bridge.call('keys.databases', address))
}

function watch<A extends KeyspaceAddress, T>(
  app: App,
  asked: () => A | undefined,
  reason: (address: A) => unknown,
  call: (address: A) => Promise<Result<T>>,
): Latest<T> {
  const latest = new Latest<T>()
  let shownId: string | undefined
  $effect(() => {
    const address = asked()
    if (address === undefined || app.link !== 'open') return
    reason(address)
    // What was true of another keyspace must not stand beside this one, not even until the answer comes.
    if (shownId !== keyspaceId(address)) latest.value = latest.failure = undefined
    shownId = keyspaceId(address)
    untrack(() => void latest.take(call(address)))
  })
  return latest
}
