import { createContext } from 'svelte'
import type { CallAnswers, CallArgument, CallName } from '../../../../src-main/contract/contract.ts'
import type { MonitorNews, PubSubNews } from '../../../../src-main/contract/listening.ts'
import { saveTextFile } from '../../../ui/save-text-file.ts'
import { LineFeed } from '../../../ui/line-feed.svelte.ts'
import type { FeatureContext } from '../../../app/feature-context.ts'

interface Feeds {
  readonly connectionId: string
  readonly messages: LineFeed<PubSubNews>
  readonly commands: LineFeed<MonitorNews>
}

/** Pub/sub and MONITOR. The services keep the subscriptions and the latest lines of each connection, so only those of one are kept here. */
export class Listening {
  readonly #around: FeatureContext
  #feeds: Feeds | undefined

  constructor(around: FeatureContext) {
    this.#around = around
  }

  feedsOf(connectionId: string): Feeds {
    if (this.#feeds?.connectionId === connectionId) return this.#feeds
    const { bridge, connections } = this.#around
    const messages = new LineFeed<PubSubNews>((place) =>
      bridge.call('pubsub.read', { ...connections.addressOf(connectionId), ...place }),
    )
    const commands = new LineFeed<MonitorNews>((place) => bridge.call('monitor.read', { connectionId, ...place }))
    return (this.#feeds = { connectionId, messages, commands })
  }

  /** @returns undefined if the call has failed, which a notice then says */
  async ask<N extends Extract<CallName, `${'pubsub' | 'monitor'}.${string}`>>(
    call: N,
    arg: CallArgument<N>,
  ): Promise<CallAnswers[N] | undefined> {
    const result = await this.#around.bridge.call(call, {
      ...arg,
      ...this.#around.connections.addressOf(arg.connectionId),
    })
    if (result.ok) return result.value
    this.#around.notices.fail(result)
    return undefined
  }

  async save<N extends 'pubsub.export' | 'monitor.export'>(name: string, call: N, arg: CallArgument<N>): Promise<void> {
    const file = await this.ask(call, arg)
    if (file !== undefined) saveTextFile(`${name}.csv`, file.text, 'text/csv')
  }
}

export const [getListening, setListening] = createContext<Listening>()
