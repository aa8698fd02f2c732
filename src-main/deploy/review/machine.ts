import { posix } from 'node:path'
import { anyOf } from '../../shared/text-patterns.ts'
import type { Deployment, Ping, Place, Server } from './deployment.ts'
import { type FileTree, isWithin } from './file-tree.ts'
import { Findings } from './findings.ts'
import type { Image } from './images.ts'
import { OPENED, shownPath } from './opened-files.ts'
import { reportAbsent } from './settings/read-settings.ts'
import type { BashSyntax } from './shell/bash-syntax.ts'
import { type Call, optionsOf, type Program, type Status, type System, topContext } from './shell/call.ts'
import { Scope } from './shell/scope.ts'
import { ScriptReader } from './shell/script-reader.ts'
import { printUnknown } from './shell/text-tools.ts'
import { isUnknown, unknown } from './unknown.ts'

/** Programs that neither start a server nor change its settings. */
const HARMLESS = anyOf(
  /^(apk|apt|apt-get|yum|dnf|microdnf|brew|gem|pip3?|npm|chmod|chown|chgrp|umask|ulimit|sysctl|trap|kill|pkill)$/,
  /^(killall|pgrep|pidof|ps|date|id|whoami|uname|ls|stat|df|du|free|wc|sort|uniq|jq|base64|sha\d+sum|md5sum|cksum)$/,
  /^(od|xxd|openssl|uuidgen|nc|netcat|netstat|ss|lsof|ip|ifconfig|route|clear|tput|logger|sync|shopt|hash|getopts)$/,
  /^(useradd|adduser|groupadd|addgroup|usermod|rmdir|tail|paste|bc|nproc|diff|cmp|printenv|find)$/,
  /^(wait-for(-it|-port)?(\.sh)?)$/,
)
/** Of those, the uses that may end a server or take its files or its network. */
const MAY_HARM = /^(p?kill|killall|trap) |^find .*-(delete|exec)|^(ip|route) .*\b(add|del|set|flush)\b/
const BRINGS_FILES = /^(wget|curl|tar|unzip|git)$/

/** The programs that a kind of machine has. */
export type Programs = (name: string, machine: Machine) => Program | undefined

export interface MachineSetup {
  readonly name: string
  readonly deployment: Deployment
  readonly place: Place
  readonly files: FileTree
  /** undefined for the user's own machine. */
  readonly image: Image | undefined
  readonly hostname: string
  readonly environment: ReadonlyMap<string, string>
  /** Whether there may be variables that no file names. */
  readonly hasOtherVariables: boolean
  readonly folder: string
  /** Whether somebody can type into it. */
  readonly isInteractive: boolean
  readonly programs: Programs
  /** Whether the nodes already form a cluster, so that a create command fails. */
  readonly isClusterFormed?: boolean
}

/** A container, or the user's machine while one script runs: what its commands would start. */
export class Machine implements System {
  readonly setup: MachineSetup
  readonly files: FileTree
  /** They count only if it turns out to be about Redis. */
  readonly findings = new Findings()
  readonly servers: Server[] = []
  /** The ports of its own place that its commands ask. */
  readonly askedPorts: number[] = []
  readonly pings: Ping[] = []
  askedCount = 0
  /** While a probe is read: the servers of its container, which are taken to answer. */
  probed: readonly Server[] | undefined
  /** While a probe is read: all ports on which its place listens, if they are known. */
  openPorts: readonly number[] | undefined
  /** The first script that may have stopped before the present command. */
  #stoppedScript: string | undefined
  /** How often it has come to a point that it may not get beyond. */
  stopCount = 0
  /** Whether it surely comes to a create command. */
  creates = false
  /** Whether it starts a server or gives one its role. */
  isInvolved = false
  /** Whether it sends a server a command that changes it. */
  changesServer = false
  /** Whether something keeps it from ending after its last server has gone into the background. */
  isHeld = false
  /** Whether a server in the foreground keeps the script from going on. */
  isBlocked = false

  constructor(setup: MachineSetup) {
    this.setup = setup
    this.files = setup.files
  }

  /** Reads a command. @param caller the command that runs it, for one that is not the first */
  follow(words: readonly string[], caller?: Call): Status {
    const scope = caller?.files === this.files ? caller.scope.copy() : this.#firstScope()
    return new ScriptReader(this, scope, caller?.depth).start(words, caller ?? topContext(this))
  }

  #firstScope(): Scope {
    const { environment, folder, hasOtherVariables, hostname } = this.setup
    return new Scope(new Map([['HOSTNAME', hostname], ...environment]), folder, hasOtherVariables)
  }

  /** Whether the program is a script that only a shell can start: the kernel wants `#!` as its first bytes. */
  needsShell(program: string): boolean {
    const path = new ScriptReader(this, this.#firstScope()).scriptAt(program)
    const file = path === undefined ? undefined : this.files.read(path)
    return file !== undefined && (file.hasMark === true || !/^(#!|⟦|.ELF|$)/.test(file.text))
  }

  get hasSureFailure(): boolean {
    return this.creates && this.setup.isClusterFormed === true
  }

  get isExport(): boolean {
    return this.setup.deployment.isExport
  }

  program(name: string): Program | undefined {
    const known = this.setup.programs(name, this)
    return known && ((call) => (this.#isDownloaded(call) ? this.otherProgram(call) : known(call)))
  }

  /** The name of a downloaded file says nothing about what it does. */
  #isDownloaded({ program, args, scope }: Call): boolean {
    const script = program === 'ruby' ? (args[0] ?? '') : program
    const path = new ScriptReader(this, scope).scriptAt(
      program === 'ruby' && !script.includes('/') ? `./${script}` : script,
    )
    return path !== undefined && this.files.textOf(path).startsWith('⟦')
  }

  /** Of what is downloaded, only the files with the name of a known program matter. */
  #download({ program, args, scope }: Call): void {
    const { options, operands } = optionsOf(args, program.endsWith('wget') ? 'OP' : 'o')
    const named =
      options.get(program.endsWith('wget') ? 'O' : 'o') ??
      operands.filter((word) => word.includes('://')).map((url) => posix.basename(url))
    for (const path of named)
      if (this.program(posix.basename(path)) !== undefined)
        this.files.write(posix.resolve(scope.folder, options.get('P')?.[0] ?? '', path), unknown('download'))
  }

  readonly otherProgram: Program = (call) => {
    const { program, args, scope } = call
    const name = posix.basename(program)
    if (name === 'tail' && args.some((arg) => /^(-[a-z]*f|--follow)/i.test(arg))) this.keepsRunning()
    if (/^(apk|apt|apt-get|yum|dnf|openssl)$/.test(name) && args.some((arg) => /redis|valkey|^-(key)?out$/.test(arg)))
      this.files.doubt('/')
    if (name === 'apk' && args.includes('bash')) this.files.own.put('/bin/bash', { text: '' })
    if (BRINGS_FILES.test(name) && args.some((arg) => !/^-|^https?:/.test(arg) || name === 'wget'))
      this.files.doubt('/')
    if (name === 'wget' || name === 'curl') this.#download(call)
    if (this.setup.image !== undefined && MAY_HARM.test([name, ...args].join(' ')))
      this.findings.add('run-time-step', [this.setup.name], name)
    if (/^ch(mod|own|grp)$/.test(name)) this.#changeAttributes(call)
    if (HARMLESS.test(name) || BRINGS_FILES.test(name)) return printUnknown(call)
    this.keepsRunning()
    this.setup.place.hasOthers = true
    const path = posix.resolve(scope.folder, program)
    if (program.includes('/') && name.endsWith('.sh'))
      reportAbsent(path, { name: this.setup.name, files: this.files, findings: this.findings })
    else if (isUnknown(program)) this.findings.addUnknown(this.setup.name, 'command', program)
    else this.findings.add('unknown-command', [this.setup.name], name)
    // It may have written anywhere, and most likely to the files that it was given.
    this.files.doubt('/')
    for (const arg of args)
      if (arg.endsWith('.conf') && this.files.has(posix.resolve(scope.folder, arg)) === true)
        this.files.write(posix.resolve(scope.folder, arg), unknown(name))
    return printUnknown(call)
  }

  #changeAttributes({ args, scope }: Call): void {
    const { options, operands } = optionsOf(args)
    for (const path of operands.slice(1).map((each) => posix.resolve(scope.folder, each))) {
      if (options.has('R') || options.has('--recursive')) this.files.changeWithin(path)
      else this.files.change(path)
    }
  }

  notFollowed(script: string, why: string): void {
    this.findings.add('unread-script', [this.setup.name], `${shownPath(script)}: ${why}`)
    this.files.doubt('/')
    this.setup.place.hasOthers = true
    this.keepsRunning()
  }

  mistake(code: 'crlf-script' | 'failing-command', detail: string): void {
    if (this.setup.image !== undefined) this.findings.add(code, [this.setup.name], detail)
  }

  get progress(): System['progress'] {
    const { servers, creations, roleCommands, places } = this.setup.deployment
    return {
      found:
        servers.length +
        creations.length +
        roleCommands.length +
        places.length +
        this.findings.size +
        this.files.writeCount,
      asked: this.askedCount,
    }
  }

  usesBash(): void {
    if (this.#hasBusyBox && !this.files.own.files.has('/bin/bash'))
      this.findings.add('unknown-value', [this.setup.name], `bash (${this.setup.image!.name})`)
  }

  usesBashSyntax(script: string, syntax: readonly BashSyntax[]): void {
    const lacking = syntax.find(({ isInBusyBox }) => !isInBusyBox || !this.#hasBusyBox)
    if (lacking !== undefined)
      this.findings.add('bash-syntax', [this.setup.name], `${posix.basename(script)}: ${lacking.text}`)
  }

  get #hasBusyBox(): boolean {
    return /alpine|busybox/.test(this.setup.image?.name ?? '')
  }

  mayStop(script: string): void {
    this.#stoppedScript ??= script
    this.stopCount++
  }

  get hasMaybeStopped(): boolean {
    return this.#stoppedScript !== undefined
  }

  /** For a command without which the deployment doesn't come up. On the user's machine, conditions are about its arguments and programs. */
  mustReach({ isCertain, scope }: Call): void {
    const script = this.#stoppedScript ?? (isCertain ? undefined : posix.basename(scope.scriptPath))
    if (script !== undefined && this.setup.image !== undefined)
      this.findings.add('run-time-step', [this.setup.name], script === 'sh' ? 'command' : script)
  }

  keepsRunning(): void {
    this.isHeld = true
  }

  spend(steps: number): void {
    this.setup.deployment.spend(steps)
  }

  /** Makes what was found here a part of the review. */
  report(): void {
    const { deployment, name, image } = this.setup
    deployment.findings.addAll(this.findings)
    deployment.pings.push(...this.pings.splice(0))
    for (const { file, asked, found } of this.files.reads) {
      if (file.origin !== undefined) deployment.used.add(file.origin)
      if (file.madeBy !== undefined && file.madeBy !== name)
        deployment.findings.add('made-by-script', [name], file.madeBy)
      if (asked !== found && image !== undefined && !isWithin(asked, OPENED))
        deployment.findings.add('taken-from', [name], commonPart(shownPath(asked), shownPath(found)))
    }
  }
}

/** `/srv/app/conf → conf` for a file in these two folders, so that all files of one mount make one finding. */
function commonPart(asked: string, found: string): string {
  return found.includes('/') ? `${posix.dirname(asked)} → ${posix.dirname(found)}` : `${asked} → ${found}`
}
