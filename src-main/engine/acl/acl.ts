import type { Bytes } from '../../shared/bytes.ts'
import type { Config } from '../config/config.ts'
import { AclLog } from './acl-log.ts'
import type { CommandCatalogue } from './command-catalogue.ts'
import { userLine } from './descriptions.ts'
import { User } from './user.ts'
import { applyUserRule, type RuleContext } from './user-rules.ts'

export const DEFAULT_USER = 'default'

/** Who may use a node and for what: its users, and the log of refusals (acl.c). */
export class Acl {
  readonly log = new AclLog()
  readonly commands: CommandCatalogue
  /** The user of every new connection until it logs in. Always the same object. */
  readonly defaultUser: User
  private users: Map<Bytes, User>
  private readonly config: Config

  constructor(commands: CommandCatalogue, config: Config) {
    this.commands = commands
    this.config = config
    this.defaultUser = this.newDefaultUser()
    this.users = new Map([[DEFAULT_USER, this.defaultUser]])
    this.setDefaultPassword(config.get('requirepass'))
    config.onChange('requirepass', (password) => this.setDefaultPassword(password))
  }

  get ruleContext(): RuleContext {
    return { commands: this.commands, allChannelsByDefault: this.config.get('acl-pubsub-default') === 'allchannels' }
  }

  /** Whether a new connection must log in first (authRequired). */
  get asksForPassword(): boolean {
    return !this.defaultUser.needsNoPassword || !this.defaultUser.isEnabled
  }

  /** Creates a user without adding it: nobody can log in as it yet. */
  newUser(name: Bytes): User {
    return new User(name, this.ruleContext.allChannelsByDefault)
  }

  user(name: Bytes): User | undefined {
    return this.users.get(name)
  }

  /** All users, sorted by the bytes of their names, as in ACL LIST. */
  get all(): readonly User[] {
    return [...this.users.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  add(user: User): void {
    this.users.set(user.name, user)
  }

  /** Removes a user and returns it; undefined if there is none of that name. */
  remove(name: Bytes): User | undefined {
    const user = this.users.get(name)
    this.users.delete(name)
    return user
  }

  /**
   * Replaces all users (ACL LOAD). If the new ones don't include the default user, it is reset to that of an unconfigured node.
   * A user that stays remains the same object, so whoever is logged in has the new rights. `beforeChange` is told first.
   * @returns the users that are gone
   */
  replaceAll(users: readonly User[], beforeChange?: (before: User, after: User) => void): readonly User[] {
    const before = this.users
    this.users = new Map([this.newDefaultUser(), ...users].map((user) => [user.name, user]))
    for (const [name, user] of this.users) {
      const known = before.get(name)
      if (known === undefined) continue
      beforeChange?.(known, user)
      known.copyFrom(user)
      this.users.set(name, known)
    }
    return [...before.values()].filter(({ name }) => !this.users.has(name))
  }

  /** The lines that recreate all users, for CONFIG REWRITE and ACL SAVE. */
  lines(): readonly Bytes[] {
    return this.all.map((user) => userLine(user))
  }

  private newDefaultUser(): User {
    const user = this.newUser(DEFAULT_USER)
    for (const rule of ['+@all', '~*', '&*', 'on', 'nopass']) applyUserRule(user, rule, this.ruleContext)
    return user
  }

  /** `requirepass` is the default user's only password. If it is empty, that user needs none (ACLUpdateDefaultUserPassword). */
  private setDefaultPassword(password: Bytes): void {
    for (const rule of password === '' ? ['nopass'] : ['resetpass', `>${password}`])
      applyUserRule(this.defaultUser, rule, this.ruleContext)
  }
}
