import { NetworkPath } from '../../client/transport/network-path.ts'
import { ClusterProxy } from '../../proxy/proxy.ts'
import { environmentOf } from '../../sandbox/environment.ts'
import { HOST } from '../../sandbox/host.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import type { ApplicationCheck, ApplicationReport, ApplicationSettings } from '../drill-data.ts'
import type { Drill } from '../drill/drill-schema.ts'
import { drillMessages } from '../messages.ts'
import type { LaunchedApplication } from '../stage/launch.ts'
import { type CastShard, RunFailure, type Stage } from '../stage/stage.ts'
import { checkOf, type Finding, findingsOnTraffic } from './checks.ts'
import { isHealthy } from './health.ts'
import { type Promotion, Promotions } from './promotions.ts'
import { Traffic } from './traffic.ts'

const COMMAND_START_MINUTES = 2
const USER_START_MINUTES = 30
const HEALTH_EVERY_MS = 200
/** So that it has used each shard before the first fault. */
const WARM_UP_MS = 1000
/** Long enough for a redirect to count as stale. */
const COOL_DOWN_MS = 2000

/** The user's application during a drill. It reaches the cluster through a proxy, which tells what it meets. */
export class Application {
  readonly #stage: Stage
  readonly #cast: readonly CastShard[]
  readonly #settings: ApplicationSettings
  readonly #limits: Drill['application']
  readonly #traffic: Traffic
  readonly #checks: ApplicationCheck[] = []
  #proxy: ClusterProxy | undefined
  #addresses: readonly NodeAddress[] = []
  #launched: LaunchedApplication | undefined
  #promotions: Promotions | undefined
  #exitCode: number | undefined
  #isAwaited = true
  #hasMissedFault = false

  constructor(stage: Stage, cast: readonly CastShard[], settings: ApplicationSettings, limits: Drill['application']) {
    this.#stage = stage
    this.#cast = cast
    this.#settings = settings
    this.#limits = limits
    this.#traffic = new Traffic(cast)
  }

  get report(): ApplicationReport {
    return {
      addresses: this.#addresses.map(formatAddress),
      isAwaited: this.#isAwaited,
      libraries: [...this.#traffic.libraries],
      counts: { ...this.#traffic.counts, errorLines: this.#launched?.errorLines },
      checks: [...this.#checks],
    }
  }

  get hasEnded(): boolean {
    return this.#exitCode !== undefined
  }

  /** Starts it, unless the user does, and waits until it is at work. @throws RunFailure, ProxyRefusal */
  async start(): Promise<void> {
    await this.#openProxy()
    this.#launched = this.#stage.launch?.(environmentOf(this.#stage.sandbox, this.#addresses))
    void this.#launched?.ended.then(({ exitCode }) => (this.#exitCode = exitCode))
    const minutes = this.#launched === undefined ? USER_START_MINUTES : COMMAND_START_MINUTES
    const isReady = await this.#stage.until(
      async () => this.hasEnded || (await this.#isAtWork()),
      minutes * 60_000,
      HEALTH_EVERY_MS,
    )
    this.#isAwaited = false
    if (this.hasEnded)
      throw new RunFailure((await this.#launched!.ended).failure ?? drillMessages.endedBeforeFaults(this.#exitCode!))
    if (!isReady) throw new RunFailure(drillMessages.neverReady(minutes))
    await this.#stage.sleep(WARM_UP_MS)
    this.#traffic.beginMeasuring(performance.now())
    this.#promotions = new Promotions(this.#stage, this.#cast, this.#traffic)
  }

  /** Waits until it has used the shards that the next step hits. Otherwise it would pass without having met the fault. */
  async beforeStep(hitPorts: readonly number[]): Promise<void> {
    const hit = this.#cast.filter(({ primary }) => hitPorts.includes(primary))
    const usesAll = (): boolean => hit.every((shard) => this.#traffic.shards.has(shard))
    this.#hasMissedFault ||= !usesAll() && !(await this.#within(performance.now(), usesAll))
    this.#traffic.commands.stepBegins(performance.now())
  }

  /** Waits for it after a step. The next one might bring the old primary back, whose redirects would hide that it can't find the new one. */
  async followPromotions(): Promise<void> {
    for (const finding of await Promise.all((await this.#promotions!.take()).map((each) => this.#follow(each))))
      this.#note(finding)
  }

  /** Ends it, and gives the verdict. */
  async finish(): Promise<void> {
    await this.followPromotions()
    await this.#promotions!.stop()
    const lack = await this.#untilRecovered()
    const { healthUrl } = this.#settings
    if (healthUrl !== undefined) this.#note(await this.#healthFinding(healthUrl))
    const [exitCode, nowMs] = [this.#exitCode, performance.now()]
    if (this.#hasMissedFault)
      this.#note({
        isMet: false,
        text: drillMessages.usesHitShards,
        result: drillMessages.no,
        advice: drillMessages.unusedAdvice,
      })
    const stallMs = this.#traffic.longestStallMs(nowMs)
    this.#traffic.isEnding = true
    // It may write its log only now.
    await this.#launched?.stop()
    const figures = findingsOnTraffic(this.#traffic, this.#limits, stallMs, this.#launched)
    this.#note({
      isMet: lack === undefined && exitCode === undefined,
      text: drillMessages.staysUp,
      result: exitCode === undefined ? (lack ?? drillMessages.yes) : drillMessages.endedEarly(exitCode),
      advice: exitCode !== undefined ? drillMessages.endedAdvice : drillMessages.recoveryAdvice,
      code: exitCode !== undefined ? undefined : 'recovery',
    })
    for (const finding of figures) this.#note(finding)
  }

  /** It gets SIGTERM while the cluster still answers, so that it can end in order. */
  async close(): Promise<void> {
    await this.#launched?.stop()
    this.#proxy?.close()
  }

  async #openProxy(): Promise<void> {
    const [seed, port] = [{ host: HOST, port: this.#cast[0]!.primary }, this.#settings.port ?? 0]
    const proxy = (this.#proxy = await ClusterProxy.start({
      seed,
      path: new NetworkPath({}),
      place: { host: HOST, port },
      login: { kind: 'own' },
      mode: 'recording',
      observer: this.#traffic,
    }))
    const ports = [...this.#cast.map(({ primary }) => primary), ...this.#cast.flatMap(({ replicas }) => replicas)]
    await proxy.expect(ports.map((each) => ({ host: HOST, port: each })))
    const nodePorts = ports.flatMap((each) => proxy.nodePorts.find(({ node }) => node.port === each)?.port ?? [])
    this.#addresses = [...(port === 0 ? [] : [port]), ...nodePorts].map((each) => ({ host: HOST, port: each }))
  }

  async #isAtWork(): Promise<boolean> {
    const { healthUrl } = this.#settings
    return healthUrl === undefined ? this.#traffic.counts.answered > 0 : isHealthy(healthUrl, this.#stage)
  }

  /** Until it holds, the application has ended, or the time for a recovery has passed. */
  async #within(sinceMs: number, holds: () => boolean, limitMs = this.#limits.recovery): Promise<boolean> {
    await this.#stage.until(() => this.hasEnded || holds(), sinceMs + limitMs - performance.now())
    return holds()
  }

  async #follow({ port, shard, atMs, answers }: Promotion): Promise<Finding> {
    const name =
      String.fromCharCode(65 + this.#cast.indexOf(shard)) + ([shard.primary, ...shard.replicas].indexOf(port) || '')
    const use = this.#traffic.shards.get(shard)
    const text = (use?.hasWritten === false ? drillMessages.readsAfter : drillMessages.writesAfter)(
      name,
      this.#limits.recovery,
    )
    if (use === undefined)
      return { isMet: false, text, result: drillMessages.shardUnused, advice: drillMessages.unusedAdvice }
    const firstAtMs = (): number | undefined => answers.writeAtMs ?? (use.hasWritten ? undefined : answers.readAtMs)
    const isFound = await this.#within(atMs, () => firstAtMs() !== undefined)
    const recoveryMs = isFound ? Math.max(0, Math.round(firstAtMs()! - atMs)) : Infinity
    return {
      isMet: recoveryMs <= this.#limits.recovery,
      text,
      result: isFound ? drillMessages.milliseconds(recoveryMs) : drillMessages.no,
      advice: this.hasEnded ? drillMessages.endedAdvice : drillMessages.recoveryAdvice,
      code: this.hasEnded ? undefined : 'recovery',
    }
  }

  /** Looks again after a while, since it may end or hang soon after its first answers. @returns what is still wrong */
  async #untilRecovered(): Promise<Message | undefined> {
    if (!(await this.#untilServedAgain())) return drillMessages.notServedAgain
    const servedAtMs = performance.now()
    this.#traffic.forgetRedirects()
    if (!this.hasEnded) await this.#stage.sleep(COOL_DOWN_MS)
    await this.#whileRedirected()
    const { commands } = this.#traffic
    const missing = (): string[] => commands.missingSince(servedAtMs)
    const unfollowed = (): number => this.#traffic.unfollowedCount(performance.now())
    await this.#within(servedAtMs, () => !commands.hasOpenFailure && missing().length + unfollowed() === 0)
    await this.#within(servedAtMs, () => missing().length === 0, commands.returnTimeoutMs)
    const failing = commands.failingSince(servedAtMs)
    if (failing.length > 0) return drillMessages.keepsFailing(failing.join(', '))
    if (unfollowed() > 0) return drillMessages.ignoresMoved(unfollowed())
    if (missing().length > 0) return drillMessages.notSentAgain(missing().join(', '))
    return (await this.#untilServedAgain()) ? undefined : drillMessages.stoppedAgain
  }

  /** An application that sends little takes longer to pass the limit. */
  async #whileRedirected(): Promise<void> {
    const traffic = this.#traffic
    await this.#within(
      performance.now(),
      () =>
        traffic.staleRedirects > this.#limits.staleRedirects ||
        performance.now() - traffic.lastStaleAtMs > COOL_DOWN_MS,
    )
  }

  async #untilServedAgain(): Promise<boolean> {
    const [sinceMs, { shards }] = [performance.now(), this.#traffic]
    return this.#within(
      sinceMs,
      () => shards.size > 0 && [...shards.values()].every(({ answeredAtMs }) => answeredAtMs > sinceMs),
    )
  }

  async #healthFinding(url: string): Promise<Finding> {
    const isMet =
      (await this.#stage.until(
        () => isHealthy(url, this.#stage),
        this.hasEnded ? 0 : this.#limits.recovery,
        HEALTH_EVERY_MS,
      )) === true
    return {
      isMet,
      text: drillMessages.healthyAtEnd,
      result: isMet ? drillMessages.yes : drillMessages.no,
      advice: drillMessages.healthAdvice,
    }
  }

  #note(finding: Finding): void {
    this.#checks.push(checkOf(finding, this.#traffic.libraries))
  }
}
