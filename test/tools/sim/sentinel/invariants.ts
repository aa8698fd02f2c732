import type { SentinelEffect } from '../../../../src-main/engine/sentinel/core/effects.ts'
import { currentAddress, isFailingOver } from '../../../../src-main/engine/sentinel/core/instance.ts'
import type { WriteGuard } from '../../../unit/engine/sentinel/model-server.ts'
import type { VirtualSentinel, VirtualSentinels } from '../../../unit/engine/sentinel/virtual-sentinels.ts'
import { TwoPrimaries } from './two-primaries.ts'

/** What must hold whatever breaks: after every step, and once all is mended. */
export const FAMILIES = [
  'one-vote',
  'saved-vote',
  'one-leader',
  'majority',
  'epochs',
  'one-address',
  'two-primaries',
  'agreement',
] as const
export type Family = (typeof FAMILIES)[number]

export interface Violation {
  readonly family: Family
  readonly atMs: number
  readonly message: string
}

/** Watches a group and notes what must not happen. */
export class SentinelInvariants {
  readonly violations: Violation[] = []
  leaders = 0
  readonly twoPrimaries: TwoPrimaries
  private readonly group: VirtualSentinels
  /** By voter and epoch. */
  private readonly votes = new Map<string, string>()
  private readonly leaderOf = new Map<bigint, number>()
  private readonly addressOf = new Map<bigint, number>()
  private readonly epochsOf = new Map<number, readonly [current: bigint, config: bigint]>()

  constructor(group: VirtualSentinels, guard: WriteGuard | undefined) {
    this.group = group
    this.twoPrimaries = new TwoPrimaries(group, guard)
    group.onReplicated = () => {
      const problem = this.twoPrimaries.check()
      if (problem !== undefined) this.violated('two-primaries', problem)
    }
    group.onStep = (sentinel, effects) => this.afterStep(sentinel, effects)
    this.addressOf.set(0n, 7000)
  }

  /** All is mended, and some time has passed: everybody must be of one mind, and the servers as the sentinels say. */
  checkEnd(): void {
    const primaries = [...this.group.sentinels.values()].map((sentinel) => this.group.primaryOf(sentinel))
    const ports = new Set(primaries.map((primary) => currentAddress(primary).port))
    const [port] = ports
    if (ports.size !== 1) return this.violated('agreement', `the sentinels name ${[...ports].join(' and ')}`)
    if (primaries.some(isFailingOver)) this.violated('agreement', 'a failover does not end')
    for (const server of this.group.servers.values()) {
      const wanted = server.port === port ? undefined : port
      if (server.primaryPort !== wanted)
        this.violated(
          'agreement',
          `${server.port} follows ${server.primaryPort ?? 'nobody'}, and the primary is ${port}`,
        )
    }
  }

  private afterStep(sentinel: VirtualSentinel, effects: readonly SentinelEffect[]): void {
    for (const effect of effects) {
      if (effect.kind !== 'event') continue
      if (effect.type === '+vote-for-leader') this.voted(sentinel, effect.text)
      if (effect.type === '+elected-leader') this.elected(sentinel)
    }
    this.checkEpochs(sentinel)
  }

  private voted(sentinel: VirtualSentinel, text: string): void {
    const [leader, epoch] = text.split(' ') as [string, string]
    const before = this.votes.get(`${sentinel.port} ${epoch}`)
    if (before !== undefined && before !== leader)
      this.violated('one-vote', `${sentinel.port} votes for ${before} and ${leader} in epoch ${epoch}`)
    this.votes.set(`${sentinel.port} ${epoch}`, leader)
    const saved = sentinel.lines.find((line) => line.startsWith('sentinel leader-epoch main '))
    if (BigInt(saved?.split(' ')[3] ?? 0) < BigInt(epoch))
      this.violated('saved-vote', `${sentinel.port} tells its vote of epoch ${epoch}, and its file says ${saved}`)
  }

  private elected(sentinel: VirtualSentinel): void {
    const { epoch } = this.group.primaryOf(sentinel).failover
    const rival = this.leaderOf.get(epoch)
    if (rival !== undefined && rival !== sentinel.port)
      this.violated('one-leader', `${rival} and ${sentinel.port} lead in epoch ${epoch}`)
    this.leaderOf.set(epoch, sentinel.port)
    this.leaders++
    const votes = [...this.votes].filter(
      ([voter, leader]) => voter.endsWith(` ${epoch}`) && leader === sentinel.core.state.myId,
    ).length
    if (votes * 2 <= this.group.sentinels.size)
      this.violated(
        'majority',
        `${sentinel.port} leads in epoch ${epoch} with ${votes} votes of ${this.group.sentinels.size}`,
      )
  }

  private checkEpochs(sentinel: VirtualSentinel): void {
    const { currentEpoch } = sentinel.core.state
    const primary = this.group.primaryOf(sentinel)
    const [current, config] = this.epochsOf.get(sentinel.port) ?? [0n, 0n]
    if (currentEpoch < current || primary.configEpoch < config)
      this.violated(
        'epochs',
        `${sentinel.port} falls from epochs ${current} and ${config} to ${currentEpoch} and ${primary.configEpoch}`,
      )
    this.epochsOf.set(sentinel.port, [currentEpoch, primary.configEpoch])
    const { port } = currentAddress(primary)
    const known = this.addressOf.get(primary.configEpoch)
    if (known !== undefined && known !== port)
      this.violated(
        'one-address',
        `in epoch ${primary.configEpoch}, ${sentinel.port} names ${port}, and another one ${known}`,
      )
    this.addressOf.set(primary.configEpoch, port)
  }

  private violated(family: Family, message: string): void {
    this.violations.push({ family, message, atMs: this.group.nowMs })
  }
}
