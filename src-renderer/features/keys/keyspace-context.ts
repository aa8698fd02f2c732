import { getContext, setContext } from 'svelte'
import type { KeyspaceAddress } from '../connect/connections.svelte.ts'

const KEYSPACE = Symbol('keyspace')

export function setKeyspace(address: KeyspaceAddress): void {
  setContext(KEYSPACE, address)
}

/** The keyspace that the page around this component was made for. It never changes: another choice makes another page. */
export function getKeyspace(): KeyspaceAddress {
  return getContext<KeyspaceAddress>(KEYSPACE)
}
