import { randomUUID } from 'node:crypto'
import { Refusal } from '../contract/errors.ts'
import type { KeyAnswers } from '../contract/keys.ts'
import { bytesFromText } from '../shared/text.ts'
import { bytesFromExact } from '../shared/quoting/exact-text.ts'
import { readDatabases } from '../topology/connections/databases.ts'
import type { Keyspace } from '../topology/connections/connections-data.ts'
import { factsOfKeys } from '../keys/browse/key-facts.ts'
import { shownNames } from '../keys/browse/key-rows.ts'
import { KeySearch, type KeySearchOptions } from '../keys/browse/key-search.ts'
import type { CallTable } from './call-table.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import type { ServiceContext } from './service-context.ts'

/** The one search of each page. It ends with its page or its connection. */
class Searches {
  readonly #context: ServiceContext
  readonly #ofPage = new Map<
    string,
    { readonly searchId: string; readonly search: KeySearch; readonly unlisten: () => void }
  >()

  constructor(context: ServiceContext) {
    this.#context = context
    context.onPageClosed((sessionId) => this.#end(sessionId))
  }

  begin(sessionId: string, connectionId: string, keyspace: Keyspace | undefined, options: KeySearchOptions): string {
    const connection = this.#context.connections.get(connectionId)
    const search = new KeySearch(connection.reachOf(keyspace), options)
    const searchId = randomUUID()
    this.#end(sessionId)
    this.#ofPage.set(sessionId, { searchId, search, unlisten: connection.onClosed(() => this.#end(sessionId)) })
    search.run().catch((failure: unknown) => this.#context.log(`keys.search failed: ${String(failure)}`))
    return searchId
  }

  /** @throws Refusal NOT_FOUND */
  get(sessionId: string, searchId: string): KeySearch {
    const known = this.#ofPage.get(sessionId)
    if (known?.searchId !== searchId) throw new Refusal('NOT_FOUND', serviceMessages.searchEnded)
    return known.search
  }

  #end(sessionId: string): void {
    const known = this.#ofPage.get(sessionId)
    this.#ofPage.delete(sessionId)
    known?.unlisten()
    known?.search.stop()
  }
}

export function keyCalls(context: ServiceContext): CallTable<keyof KeyAnswers> {
  const searches = new Searches(context)
  return {
    'keys.search': ({ connectionId, keyspace, filter, separator, speed }, { sessionId }) => ({
      searchId: searches.begin(sessionId, connectionId, keyspace, {
        filter,
        speed,
        separator: separator && bytesFromText(separator),
      }),
    }),
    'keys.rows': ({ searchId, first, count, speed }, { sessionId }) => {
      const search = searches.get(sessionId, searchId)
      search.setSpeed(speed)
      return search.view(first, count)
    },
    'keys.pause': ({ searchId, isPaused }, { sessionId }) => {
      searches.get(sessionId, searchId)[isPaused ? 'pause' : 'resume']()
      return null
    },
    'keys.arrange': async ({ searchId, separator }, { sessionId }) => {
      await searches.get(sessionId, searchId).tree.arrange(separator && bytesFromText(separator))
      return null
    },
    'keys.sort': ({ searchId, by }, { sessionId }) => (searches.get(sessionId, searchId).sort(by), null),
    'keys.rescan': ({ searchId }, { sessionId }) => {
      searches
        .get(sessionId, searchId)
        .rescan()
        .catch((failure: unknown) => context.log(`keys.rescan failed: ${String(failure)}`))
      return null
    },
    'keys.names': ({ searchId, most }, { sessionId }) => shownNames(searches.get(sessionId, searchId).tree, most),
    'keys.unlisted': ({ searchId, names }, { sessionId }) => {
      const { tree } = searches.get(sessionId, searchId)
      return names.filter((name) => !tree.has(bytesFromExact(name)))
    },
    'keys.fold': async ({ searchId, folder, isOpen }, { sessionId }) => {
      await searches.get(sessionId, searchId).tree[isOpen ? 'reveal' : 'close'](bytesFromExact(folder))
      return null
    },
    'keys.note': async ({ searchId, added, removed }, { sessionId }) => {
      const search = searches.get(sessionId, searchId)
      if (removed !== undefined) search.delete(bytesFromExact(removed))
      if (added !== undefined) await search.review(bytesFromExact(added))
      return null
    },
    'keys.facts': ({ connectionId, keyspace, names }) =>
      factsOfKeys(context.connections.get(connectionId).reachOf(keyspace), names),
    'keys.databases': ({ connectionId, keyspace }) =>
      readDatabases(context.connections.get(connectionId).reachOf(keyspace)),
    'keys.destination': ({ connectionId, keyspace, key }) =>
      context.connections
        .get(connectionId)
        .reachOf(keyspace)
        .destinationOf(key === undefined ? undefined : bytesFromExact(key)),
  }
}
