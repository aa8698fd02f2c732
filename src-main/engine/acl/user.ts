import type { Bytes } from '../../shared/bytes.ts'
import { matchesAny } from './password-hash.ts'
import { Selector } from './selector.ts'

/** Whether to check payloads that this user RESTOREs. Only shown: this node checks them all. */
export type PayloadChecking = 'sanitize' | 'skip'

/** Someone who can log in, with passwords and permissions. */
export class User {
  readonly name: Bytes
  isEnabled = false
  /** Any password is accepted. */
  needsNoPassword = false
  payloadChecking: PayloadChecking = 'sanitize'
  /** SHA-256 of each password. */
  readonly passwordHashes = new Set<string>()
  /** The root selector comes first. */
  selectors: readonly [Selector, ...Selector[]]

  /** A new user is off and has no passwords or permissions, except all channels if `allChannels` (see `acl-pubsub-default`). */
  constructor(name: Bytes, allChannels: boolean) {
    this.name = name
    this.selectors = [new Selector(allChannels)]
  }

  get root(): Selector {
    return this.selectors[0]
  }

  /** Whether one can log in as this user with this password. */
  accepts(password: Bytes): boolean {
    if (!this.isEnabled) return false
    return this.needsNoPassword || matchesAny(password, this.passwordHashes)
  }

  /** Takes over everything from another user except its name. */
  copyFrom(other: User): void {
    this.isEnabled = other.isEnabled
    this.needsNoPassword = other.needsNoPassword
    this.payloadChecking = other.payloadChecking
    this.passwordHashes.clear()
    for (const hash of other.passwordHashes) this.passwordHashes.add(hash)
    const [root, ...rest] = other.selectors
    this.selectors = [root.clone(), ...rest.map((selector) => selector.clone())]
  }

  clone(): User {
    const copy = new User(this.name, false)
    copy.copyFrom(this)
    return copy
  }
}
