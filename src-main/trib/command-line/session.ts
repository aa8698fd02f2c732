import { givenCredentials } from '../../client/credentials.ts'
import { asciiTrim } from '../../shared/ascii.ts'
import { shellLine } from '../shell-line.ts'
import { linesOf } from '../transcript/lines.ts'
import type { ChangeRequest, OperationPlan, RestartNode, TribEvent, TribListener } from '../api.ts'
import type { NodeAccess } from '../../client/target.ts'
import { NetworkPath } from '../../client/transport/network-path.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { english } from '../../shared/message.ts'
import { shellWord } from '../../shared/quoting/shell-word.ts'
import { wayWords } from '../../shared/way-options.ts'
import type { NamedTarget, TribConsole } from './console.ts'
import { type Targets, waysIn } from './targets.ts'
import { savePlan } from './plan-file.ts'
import {
  accessOptions,
  givenJournalPlace,
  givesAccess,
  moveSettings,
  plainWords,
  type TribArguments,
  typedHosts,
} from './arguments.ts'

/** One run of a trib subcommand: where it prints, how it asks questions, and how it is stopped. */
export class TribSession {
  readonly args: TribArguments
  readonly io: Pick<TribConsole, 'env' | 'problem'>
  readonly onEvent: TribListener
  readonly questions: Pick<TribConsole, 'ask'>
  /** What --from-connection and the like name. */
  readonly source: NamedTarget | undefined
  /** The operation has ended, but says that its outcome is not fully verified. */
  isUnverified = false
  private readonly cluster: NamedTarget | undefined
  private readonly console: TribConsole
  private readonly abort = new AbortController()
  private planCount = 0
  private stopListening: () => void = () => undefined

  constructor(args: TribArguments, console: TribConsole, { cluster, source }: Targets = {}) {
    this.args = args
    this.cluster = cluster
    this.source = source
    this.io = console
    this.console = console
    this.questions = console
    const print = printer(args, console)
    this.onEvent = (event) => {
      if (event.kind === 'journal') this.stopAtSafePoints()
      if (event.kind === 'warning' && event.isVerdict) this.isUnverified = true
      print(event)
    }
  }

  /** From now on, when the user stops the operation, it stops at a safe point. */
  stopAtSafePoints(): void {
    this.stopListening()
    this.stopListening = this.console.onStop(() => this.abort.abort())
  }

  has(option: string): boolean {
    return this.args.options.has(option)
  }

  get isInteractive(): boolean {
    return !this.has('yes') && !this.has('json')
  }

  /** Whether answers come from a person, and not from a pipe or a file. */
  get hasTerminal(): boolean {
    return this.console.hasTerminal?.() ?? true
  }

  get signal(): AbortSignal {
    return this.abort.signal
  }

  /** The database that the user has chosen. */
  get database(): number {
    return this.cluster?.db ?? this.console.database ?? 0
  }

  /** Credentials and TLS settings from the options, or else from the console. The console's network path is used either way. @throws UsageError */
  get access(): NodeAccess {
    const { options } = this.args
    const { access } = this.console
    if (this.cluster !== undefined) return { credentials: this.cluster.credentials, path: this.cluster.path }
    return access !== undefined && !givesAccess(options)
      ? access
      : { ...accessOptions(options, this.io.env, typedHosts(this.args)), path: access?.path }
  }

  /** Credentials and network path for the server that keys are imported from. */
  get sourceAccess(): NodeAccess {
    if (this.source !== undefined) return { credentials: this.source.credentials, path: this.source.path }
    const { options } = this.args
    const password = options.get('from-pass') ?? (this.io.env['SLOTSCOPE_FROM_AUTH'] || undefined)
    return {
      credentials: givenCredentials(options.get('from-user'), password),
      // The source is outside the cluster, so it has its own path. It shares the guard, because MIGRATE is sent to the source but
      // writes to the target.
      path: new NetworkPath({ guard: this.access.path?.guard }),
    }
  }

  /** The same for the sentinels that watch it. They often have the password of their servers, or none. */
  get sentinelAccess(): NodeAccess {
    const { options } = this.args
    const { credentials, path } = this.sourceAccess
    const password = options.get('from-sentinel-pass') ?? (this.io.env['SLOTSCOPE_FROM_SENTINEL_AUTH'] || undefined)
    const own = this.source?.sentinelCredentials ?? givenCredentials(options.get('from-sentinel-user'), password)
    return { credentials: own ?? credentials, path }
  }

  get sentinelUsername(): string | undefined {
    return this.args.options.get('sentinel-user') ?? this.cluster?.sentinelCredentials?.username
  }

  /** Undefined if the source is simply an address from here. */
  get sourceWay(): ChangeRequest['sourceWay'] {
    const { connection, kube, ssh, proxy } = waysIn(this.args, 'from-')
    const options = wayWords({ connection, kube, ssh, proxy }, '--from-').map(shellWord).join(' ')
    return options === '' ? undefined : { options, digest: this.source!.routeDigest, connection }
  }

  get isClusterRouted(): boolean {
    return this.cluster?.isRouted === true
  }

  /** Asks whether a live import should switch over. Undefined where output is for programs, which can't answer. */
  get askSwitchOver(): ChangeRequest['askSwitchOver'] {
    if (this.has('yes')) return async () => true
    if (this.has('json')) return undefined
    return async () => {
      const answer = await this.questions.ask("Type 'yes' to switch over: ")
      return answer === undefined ? undefined : asciiTrim(answer) === 'yes'
    }
  }

  get restartNode(): RestartNode | undefined {
    return this.console.restartNode
  }

  /** The part of the request that all changing subcommands share. @throws UsageError */
  changeRequest(seed: NodeAddress): ChangeRequest {
    const { options } = this.args
    const planFile = options.get('plan-out')
    return {
      seed,
      ...this.access,
      sourceAccess: this.sourceAccess,
      sentinelAccess: this.sentinelAccess,
      sourceWay: this.sourceWay,
      askSwitchOver: this.askSwitchOver,
      ...givenJournalPlace(options, this.io.env),
      settings: moveSettings(options),
      onEvent: this.onEvent,
      signal: this.signal,
      restartNode: this.restartNode,
      command: shellLine([
        ...plainWords(this.args),
        ...wayWords(waysIn(this.args)),
        ...wayWords(waysIn(this.args, 'from-'), '--from-'),
      ]),
      isDryRun: this.has('dry-run'),
      confirm: this.isInteractive
        ? async (question) => asciiTrim(await this.questions.ask(question)) === 'yes'
        : undefined,
      savePlan: planFile === undefined ? undefined : (plan) => this.saveFirstPlan(planFile, plan),
    }
  }

  /** For restores and imports. A script cannot answer, and its --replace is explicit. Nothing is lost by it, since the former values are saved. */
  overwritingRequest(seed: NodeAddress): ChangeRequest {
    const request = this.changeRequest(seed)
    return this.hasTerminal ? request : { ...request, confirm: undefined }
  }

  close(): void {
    this.stopListening()
  }

  /** fix makes a plan for each repair, and each relies on those before it. */
  private saveFirstPlan(path: string, plan: OperationPlan): void {
    if (++this.planCount === 1) savePlan(path, plan)
    else if (this.planCount === 2)
      this.onEvent({ kind: 'warning', text: `${path} has only the first repair. Run fix again after it.` })
  }
}

function printer({ options }: TribArguments, console: TribConsole): TribListener {
  if (options.has('json')) return (event: TribEvent) => console.print(JSON.stringify(event))
  return (event) => {
    if (event.kind === 'progress' && console.progress !== undefined) console.progress(event)
    else if (event.kind === 'settling' && console.progress !== undefined) console.print(english(event.text))
    else for (const line of linesOf(event)) console.print(console.paint(line))
  }
}
