import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { until } from '../../../tools/support/until.ts'
import type { TribCluster } from '../trib-cluster.ts'

/** A slot in the middle of the first primary's range, and a tag of it. */
export const TAG = '{Qi}'
export const KEYS = 12

export type Role = 'o' | 'a' | 'b'
const ROLES: readonly Role[] = ['o', 'a', 'b']
/** CLUSTERMSG_TYPE_PING: a node that drops pings answers none either, so all gossip rests. */
const DROP_PINGS = 0
const DROP_PONGS = 1
const DROP_NOTHING = -1
const NODE_TIMEOUT_MS = 3000

/** One slot with its keys, and verbs to break it. `o` owns the slot, `a` and `b` are the other primaries. */
export class SlotLab {
  readonly cluster: TribCluster
  readonly slot: number
  /** Keys there are beside `TAG:0` to `TAG:11`, fewer if negative. */
  extraKeys = 0
  /** Keys of the next slot. */
  neighbourKeys = 0
  private isFrozen = false
  private readonly roles: Record<Role, number>

  constructor(cluster: TribCluster, slot: number, owner: number) {
    this.cluster = cluster
    this.slot = slot
    const [a, b] = [0, 1, 2].filter((index) => index !== owner)
    this.roles = { o: owner, a: a!, b: b! }
  }

  id(role: Role): string {
    return this.cluster.ids[this.roles[role]]!
  }

  at(role: Role, ...args: (string | number)[]): Promise<unknown> {
    return this.cluster.nodes[this.roles[role]]!.call(...args)
  }

  async fill(): Promise<void> {
    for (let i = 0; i < KEYS; i++) await this.at('o', 'set', `${TAG}:${i}`, `value-${i}`)
  }

  async empty(): Promise<void> {
    for (let i = 0; i < KEYS; i++) await this.at('o', 'del', `${TAG}:${i}`)
    this.extraKeys = -KEYS
  }

  async set(role: Role, state: 'migrating' | 'importing', peer: Role): Promise<void> {
    await this.at(role, 'cluster', 'setslot', this.slot, state, this.id(peer))
  }

  async stable(...roles: Role[]): Promise<void> {
    for (const role of roles) await this.at(role, 'cluster', 'setslot', this.slot, 'stable')
  }

  /** `role` is told that `owner` serves the slot. */
  async tell(role: Role, owner: Role): Promise<void> {
    await this.at(role, 'cluster', 'setslot', this.slot, 'node', this.id(owner))
  }

  /** `role` says that the slot is its own, whoever else does. */
  async claim(role: Role, slot = this.slot): Promise<void> {
    // A built-in node tells of a new slot at once, with a PONG. Whoever heard it would end the dispute, and the loser would delete its keys.
    await until('no more pings are sent', async () =>
      (await this.linesAboutOthers()).every(([, , , , pingSent]) => pingSent !== '0'),
    )
    await this.drop(DROP_PONGS)
    // In one step, or a heartbeat between the two gives the slot back.
    for (const command of [['multi'], ['cluster', 'delslots', slot], ['cluster', 'addslots', slot]])
      await this.at(role, ...command)
    const [, added] = (await this.at(role, 'exec')) as unknown[]
    if (added instanceof Error) throw added
    await this.hearEachOther()
    await this.drop(DROP_PINGS)
  }

  /** The owner and `a` both serve the next slot, too, each with a key of its own. */
  async claimNeighbour(): Promise<void> {
    for (const role of ROLES) await this.at(role, 'cluster', 'delslots', this.slot + 1)
    for (const role of ['o', 'a'] as const) {
      await this.claim(role, this.slot + 1)
      await this.at(role, 'set', `{${tagOfSlot(this.slot + 1)}}:${role}`, role)
    }
    this.neighbourKeys = 2
  }

  async open(target: Role = 'a'): Promise<void> {
    await this.set(target, 'importing', 'o')
    await this.set('o', 'migrating', target)
  }

  /** Moves keys from `first` on out of the owner's. */
  async migrate(count: number, opts: { to?: Role; first?: number; copy?: boolean } = {}): Promise<void> {
    const keys = Array.from({ length: count }, (_, i) => `${TAG}:${(opts.first ?? 0) + i}`)
    await this.at(
      'o',
      'migrate',
      '127.0.0.1',
      this.cluster.nodes[this.roles[opts.to ?? 'a']]!.port,
      '',
      0,
      5000,
      ...(opts.copy === true ? ['copy'] : []),
      'keys',
      ...keys,
    )
  }

  copy(count: number): Promise<void> {
    return this.migrate(count, { copy: true })
  }

  /** Writes to a node that imports the slot, past its owner. */
  async asking(role: Role, name: string, ...args: string[]): Promise<void> {
    await this.cluster.nodes[this.roles[role]]!.callAsking(name, ...args)
  }

  async nobodyServes(): Promise<void> {
    for (const role of ROLES) await this.at(role, 'cluster', 'delslots', this.slot)
  }

  /** All gossip rests until `thaw`, and nobody is suspected for it. */
  async freeze(): Promise<void> {
    this.isFrozen = true
    for (const role of ROLES) await this.at(role, 'config', 'set', 'cluster-node-timeout', 300_000)
    await this.drop(DROP_PINGS)
  }

  /**
   * Pings that were dropped still wait for their answers. A link is made anew after half a node timeout of silence, and its node is suspected
   * after a whole one. So the silence must begin anew before the timeout is short again.
   */
  async thaw(): Promise<void> {
    if (!this.isFrozen) return
    await this.drop(DROP_NOTHING)
    await this.hearEachOther()
    for (const role of ROLES) await this.at(role, 'config', 'set', 'cluster-node-timeout', NODE_TIMEOUT_MS)
    this.isFrozen = false
  }

  private async drop(messageType: number): Promise<void> {
    for (const role of ROLES) await this.at(role, 'debug', 'drop-cluster-packet-filter', messageType)
  }

  /** Each node sends the others a message that says nothing of slots. When it has arrived, so has everything that was sent before. */
  private async hearEachOther(): Promise<void> {
    const heard = async (): Promise<number> => {
      const infos = await Promise.all(ROLES.map((role) => this.at(role, 'cluster', 'info')))
      return infos.reduce((sum: number, info) => sum + Number(/publish_received:(\d+)/.exec(String(info))?.[1] ?? 0), 0)
    }
    const wanted = (await heard()) + ROLES.length * (ROLES.length - 1)
    for (const role of ROLES) await this.at(role, 'publish', 'lab', 'hello')
    await until('all have heard each other', async () => (await heard()) >= wanted)
  }

  private async linesAboutOthers(): Promise<string[][]> {
    const views = await Promise.all(ROLES.map(async (role) => String(await this.at(role, 'cluster', 'nodes'))))
    return views
      .flatMap((view) => view.trim().split('\n'))
      .filter((line) => !line.includes('myself'))
      .map((line) => line.split(' '))
  }
}
