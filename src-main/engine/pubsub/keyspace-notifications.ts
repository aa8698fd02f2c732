import type { Bytes } from '../../shared/bytes.ts'
import type { Config } from '../config/config.ts'
import { EVENT_LETTERS, type EventClass } from '../keyspace/event-class.ts'
import type { PubSub } from './pubsub.ts'

const DIRECTIVE = 'notify-keyspace-events'
/** What the letter A stands for: everything except new keys and misses, which have to be named (NOTIFY_ALL). */
const ALL_LETTERS = 'g$lshzxetd'

/**
 * Publishes changes to keys as `notify-keyspace-events` asks: the event on `__keyspace@<db>__:<key>`, the key on
 * `__keyevent@<db>__:<event>` (notifyKeyspaceEvent). These messages stay on this node and don't cross the cluster bus.
 */
export class KeyspaceNotifications {
  private letters = ''
  private readonly pubsub: PubSub

  /** Follows the configuration, and sets `notifies` on the databases while any event is asked for. */
  constructor(config: Config, pubsub: PubSub, databases: readonly { notifies: boolean }[]) {
    this.pubsub = pubsub
    const apply = (): void => {
      this.letters = config.get(DIRECTIVE).replace('A', ALL_LETTERS)
      const isOn = /[KE]/.test(this.letters) && /[^KE]/.test(this.letters)
      for (const database of databases) database.notifies = isOn
    }
    apply()
    config.onChange(DIRECTIVE, apply)
  }

  /** Publishes an event if its class is asked for. */
  publish(dbIndex: number, kind: EventClass, event: string, key: Bytes): void {
    if (!this.letters.includes(EVENT_LETTERS[kind])) return
    if (this.letters.includes('K')) this.pubsub.publish('channel', `__keyspace@${dbIndex}__:${key}`, event)
    if (this.letters.includes('E')) this.pubsub.publish('channel', `__keyevent@${dbIndex}__:${event}`, key)
  }
}
