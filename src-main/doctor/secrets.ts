import { createHash } from 'node:crypto'
import { SECRET_SETTING } from '../shared/setting-kinds.ts'
import type { Fields } from './snapshot.ts'

const PATTERN = /(?<=[~&])(?!\*\)?( |$)|__sentinel__:)[^ ]+/
/** As in `+get|name`. After these commands it is a subcommand or a database. */
const FIRST_ARGUMENT =
  /(?<=\+(?!(acl|client|cluster|command|commandlog|config|debug|function|latency|memory|module|object|pubsub|script|select|sentinel|slowlog|xgroup|xinfo)\|)[\w.-]{1,40}\|)[^ ]+/
const PRIVATE_IN_ACL = new RegExp(`${PATTERN.source}|${FIRST_ARGUMENT.source}`, 'g')

/**
 * Replaces the passwords of one snapshot with labels, `<secret-1>`. Equal passwords get equal labels, so rules can compare them. Unlike a hash,
 * a label is of no use for guessing.
 */
export class SecretLabels {
  readonly #labels = new Map<string, string>()

  ofPassword(password: string): string {
    return password === '' ? '' : this.ofHash(createHash('sha256').update(password, 'latin1').digest('hex'))
  }

  /** @param hash SHA-256 in hex, as in ACL LIST */
  ofHash(hash: string): string {
    if (!this.#labels.has(hash)) this.#labels.set(hash, `<secret-${this.#labels.size + 1}>`)
    return this.#labels.get(hash)!
  }

  /** An ACL pattern or first argument can be the name of a key or a channel. */
  inUsers(users: Fields): Fields {
    const hidden = (rules: string): string =>
      rules.replace(PRIVATE_IN_ACL, (pattern) => this.ofPassword(pattern).replace('secret', 'pattern'))
    return new Map([...users].map(([name, rules]) => [name, hidden(rules)]))
  }

  inSettings(config: Fields): Fields {
    return new Map(
      [...config].map(([name, value]) => [name, SECRET_SETTING.test(name) ? this.ofPassword(value) : value]),
    )
  }
}
