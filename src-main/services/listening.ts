import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import type { ListeningAnswers } from '../contract/listening.ts'
import { bytesFromExact } from '../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../topology/connections/cluster-connections.ts'
import { activeChannels } from '../metrics/listening/active-channels.ts'
import { lineCsv } from '../metrics/listening/line-csv.ts'
import { MonitorRun } from '../metrics/listening/monitor-run.ts'
import { publish } from '../metrics/listening/publish.ts'
import { MAX_SUBSCRIPTIONS, Subscriber } from '../metrics/listening/subscriber.ts'
import { isCoded } from '../shared/message.ts'
import type { CallerScope, CallTable } from './call-table.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import type { ServiceContext } from './service-context.ts'

type Calls<Area extends string> = CallTable<Extract<keyof ListeningAnswers, `${Area}.${string}`>>

type Where = ValidArgument<'pubsub.clear'>

export function listeningCalls(context: ServiceContext): CallTable<keyof ListeningAnswers> {
  return { ...pubSubCalls(context), ...monitorCalls(context) }
}

function pubSubCalls(context: ServiceContext): Calls<'pubsub'> {
  const { connections, log } = context
  const subscribers = new Listeners<Subscriber>(context)
  const groups = new WeakMap<Subscriber, string | undefined>()
  /** The messages of two Sentinel groups have nothing to do with each other, so another group gets a new subscriber. */
  function subscriberOf({ connectionId, keyspace }: Where, caller: CallerScope): Subscriber {
    const { reach } = connections.get(connectionId)
    const group = keyspace?.group ?? reach.keyspace.group
    const known = subscribers.get(connectionId, caller)
    if (known !== undefined && groups.get(known) === group) return known
    const subscriber = new Subscriber(reach.in({ db: 0, group }), (failure) =>
      log(`a subscription failed: ${String(failure)}`),
    )
    groups.set(subscriber, group)
    return subscribers.set(connectionId, caller, subscriber)
  }
  const reachOf = ({ connectionId, keyspace }: Where): ClusterConnections =>
    connections.get(connectionId).reachOf({ db: 0, group: keyspace?.group })

  return {
    'pubsub.subscribe': ({ kind, name, ...where }, caller) => {
      // Refuses while no group is chosen.
      reachOf(where)
      if (!subscriberOf(where, caller).subscribe(kind, bytesFromExact(name)))
        throw new Refusal('REFUSED', serviceMessages.tooManySubscriptions(MAX_SUBSCRIPTIONS))
      return null
    },
    'pubsub.unsubscribe': ({ kind, name, ...where }, caller) =>
      subscriberOf(where, caller).unsubscribe(kind, bytesFromExact(name)) ?? null,
    'pubsub.read': ({ connectionId, keyspace, ...place }, caller) =>
      subscriberOf({ connectionId, keyspace }, caller).read(place),
    'pubsub.clear': (where, caller) => subscriberOf(where, caller).ring.clear() ?? null,
    'pubsub.export': async ({ filter, ...where }, caller) => ({
      text: await lineCsv(subscriberOf(where, caller).ring.kept, 'message', filter),
    }),
    'pubsub.channels': ({ pattern, ...where }) => activeChannels(reachOf(where), bytesFromExact(pattern)),
    'pubsub.publish': async ({ kind, name, message, ...where }) => {
      const reach = reachOf(where)
      if (reach.isReadOnly) throw new Refusal('READ_ONLY', serviceMessages.publishReadOnly)
      const outcome = await publish(reach, kind, bytesFromExact(name), bytesFromExact(message))
      if (typeof outcome === 'string' || isCoded(outcome)) throw new Refusal('REFUSED', outcome)
      return outcome
    },
  }
}

function monitorCalls(context: ServiceContext): Calls<'monitor'> {
  const { connections, log } = context
  const runs = new Listeners<MonitorRun>(context)

  return {
    'monitor.nodes': ({ connectionId }) => connections.get(connectionId).reach.nodes,
    'monitor.start': ({ connectionId, keyspace, nodeIds, durationS, filter }, caller) => {
      const { reach } = connections.get(connectionId)
      const wanted = new Set(nodeIds)
      const nodes = reach.nodes.filter(({ nodeId }) => wanted.has(nodeId))
      if (nodes.length < wanted.size) throw new Refusal('NOT_FOUND', serviceMessages.nodeGone)
      const run = runs.set(
        connectionId,
        caller,
        new MonitorRun(reach.in({ db: (keyspace ?? reach.keyspace).db }), nodes, durationS),
      )
      run.filterBy(filter)
      run.run().catch((failure: unknown) => log(`MONITOR failed: ${String(failure)}`))
      return null
    },
    'monitor.stop': ({ connectionId }, caller) => runs.get(connectionId, caller)?.stop() ?? null,
    'monitor.filter': ({ connectionId, filter }, caller) => runs.get(connectionId, caller)?.filterBy(filter) ?? null,
    'monitor.read': ({ connectionId, ...place }, caller) => runs.get(connectionId, caller)?.read(place) ?? null,
    'monitor.clear': ({ connectionId }, caller) => runs.get(connectionId, caller)?.ring.clear() ?? null,
    'monitor.export': async ({ connectionId, table, filter }, caller) => {
      const run = runs.get(connectionId, caller)
      if (run === undefined) throw new Refusal('NOT_FOUND', serviceMessages.monitorNotRun)
      return { text: await run.csv(table, filter) }
    },
  }
}

/** One listener for each page and connection. It is stopped when either goes, or when another takes its place. */
class Listeners<T extends { stop(): void }> {
  readonly #connections: ServiceContext['connections']
  readonly #all = new Map<string, { readonly sessionId: string; readonly listener: T; end(): void }>()

  constructor({ connections, onPageClosed }: ServiceContext) {
    this.#connections = connections
    onPageClosed((sessionId) => this.#all.forEach((each) => each.sessionId === sessionId && each.end()))
  }

  get(connectionId: string, { sessionId }: CallerScope): T | undefined {
    return this.#all.get(`${sessionId} ${connectionId}`)?.listener
  }

  set(connectionId: string, { sessionId }: CallerScope, listener: T): T {
    const name = `${sessionId} ${connectionId}`
    const end = (): void => {
      listener.stop()
      forget()
      this.#all.delete(name)
    }
    const forget = this.#connections.get(connectionId).onClosed(end)
    this.#all.get(name)?.end()
    this.#all.set(name, { sessionId, listener, end })
    return listener
  }
}
