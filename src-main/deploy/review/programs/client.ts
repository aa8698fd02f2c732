import { posix } from 'node:path'
import { asciiLower } from '../../../shared/ascii.ts'
import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import { anyOf } from '../../../shared/text-patterns.ts'
import { isLoopback } from '../../../shared/address.ts'
import { accepts } from '../checks/logins.ts'
import { isAddressOf } from '../checks/reach.ts'
import { answersAt } from '../checks/transport.ts'
import type { Login, Transport } from '../deployment.ts'
import type { Machine } from '../machine.ts'
import type { Call, Status } from '../shell/call.ts'
import { print, printUnknown } from '../shell/text-tools.ts'
import { isUnknown } from '../unknown.ts'

const TAKES_VALUE =
  /^(-[hpasunrid]|--(user|pass|cacert|cacertdir|cert|key|sni|(cluster-)?replicas|cluster-master-id|timeout))$/
const CREATE_OPTION =
  /^(-[achp]|--(cluster(-yes|-replicas)?|replicas|yes|user|pass|askpass|no-auth-warning|verbose|tls|insecure|cacert|cacertdir|cert|key|sni))$/

/** Commands that only ask, and those that change single keys. */
const CHANGES_NO_SERVER = anyOf(
  /^(ping|echo|info|role|dbsize|time|get|set|incr|keys|scan|check|(bg|last)?save|bgrewriteaof)( |$)/,
  /^(cluster (info|nodes|slots|shards|myid)|config get|client list)( |$)/,
  /^(sentinel (masters?|slaves|replicas|sentinels|ckquorum|get-master-addr-by-name))( |$)/,
)

/** `redis-cli`, `redis-trib.rb` and `slotscope trib`: the commands that make a cluster or give a node its role. */
export function followClient(machine: Machine, call: Call): Status {
  const { deployment, name: by, place } = machine.setup
  machine.askedCount++
  const options = new Map<string, string>()
  const operands: string[] = []
  for (let at = 0; at < call.args.length; at++) {
    const arg = call.args[at]!
    if (/^-/.test(arg)) options.set(arg, TAKES_VALUE.test(arg) ? (call.args[++at] ?? '') : '')
    else if (arg !== 'trib') operands.push(arg)
  }
  const [host, port] = [options.get('-h') ?? '127.0.0.1', options.get('-p') ?? '6379']
  const command = asciiLower(
    operands
      .filter((word) => !isUnknown(word))
      .slice(0, 2)
      .join(' '),
  )
  const role = /^cluster addslots/.test(command) ? 'primary' : command === 'cluster replicate' ? 'replica' : undefined
  if (operands.includes('create') && (options.has('--cluster') || !call.program.endsWith('cli')))
    return create(machine, call, operands.slice(operands.indexOf('create') + 1), options)
  if (role !== undefined) {
    deployment.roleCommands.push({
      by,
      place,
      address: `${host}:${port}`,
      role,
      slots: slotsOf(command, operands.slice(2)),
    })
    machine.isInvolved = true
    // Whether the nodes have met by then is not followed.
    machine.findings.add('run-time-step', [by], `cluster ${role === 'primary' ? 'addslots' : 'replicate'}`)
  } else if (
    /^(replicaof|slaveof|sentinel (monitor|set)|config set|acl setuser)\b/.test(command) &&
    machine.setup.image !== undefined
  ) {
    machine.findings.add('run-time-step', [by], /^(replicaof|slaveof)/.exec(command)?.[0] ?? command)
    deployment.hasRolesSetLater = true
    machine.isInvolved = true
  } else if (CHANGES_NO_SERVER.test(command) && !options.has('--eval'))
    return ask(machine, call, { host, port, command, options })
  else if (machine.setup.image !== undefined || (command !== '' && !command.startsWith('shutdown'))) {
    machine.findings.add('run-time-step', [by], stepOf(command) || posix.basename(call.program))
    machine.changesServer = true
  }
  return printUnknown(call)
}

/** A command's name, without operands that may be secret. */
function stepOf(command: string): string {
  return /^(cluster|config|acl|sentinel|client|script|function) /.test(command) ? command : command.split(' ')[0]!
}

interface Question {
  readonly host: string
  readonly port: string
  readonly command: string
  readonly options: ReadonlyMap<string, string>
}

/** A probe gets the reply of a running server. A script may wait for a reply, which is known only of PING. */
function ask(machine: Machine, call: Call, { host, port, command, options }: Question): Status {
  const { name: by, place, image, hostname } = machine.setup
  const [isPing, transport, login] = [command === 'ping', transportIn(options), loginOf(call, options)]
  const hasAddress = !options.has('-s') && !options.has('-u')
  const isOwn = hasAddress && (isLoopback(host) || host === hostname || isAddressOf(place, host))
  if (isOwn) machine.askedPorts.push(Number(port))
  if (isOwn && Number(port) > 0 && machine.openPorts?.includes(Number(port)) === false) return false
  const server = machine.probed?.find((each) => isOwn && answersAt(each, Number(port), transport))
  if (server !== undefined) {
    const isLetIn = login !== undefined && accepts(server, login) === true
    if (isPing && isLetIn) return print(call, 'PONG\n')
    // Without -e, an error of the server is no failure of the client.
    return printUnknown(call) ?? (isLetIn || !options.has('-e') || undefined)
  }
  if (isPing && hasAddress && image !== undefined)
    machine.pings.push({
      by,
      place,
      address: `${host}:${port}`,
      login: call.isOutputUsed ? login : undefined,
      transport,
      isBeforeOwnServer: machine.servers.length === 0,
    })
  else if (call.isOutputUsed || !hasAddress) machine.mayStop(posix.basename(call.scope.scriptPath))
  return printUnknown(call)
}

/** A single slot is mostly one round of a loop, which is not followed to its end. */
function slotsOf(command: string, words: readonly string[]): number[] | undefined {
  const numbers = words.map(Number)
  if (numbers.length < 2 || !numbers.every((slot) => slot >= 0 && slot < SLOT_COUNT)) return undefined
  if (command === 'cluster addslots') return numbers
  const ranges = numbers.flatMap((first, at) =>
    at % 2 === 0 ? [{ first, length: (numbers[at + 1] ?? first) - first + 1 }] : [],
  )
  return ranges.reduce((sum, { length }) => sum + Math.max(0, length), 0) > SLOT_COUNT
    ? undefined
    : ranges.flatMap(({ first, length }) => Array.from({ length }, (_, at) => first + at))
}

function create(
  machine: Machine,
  call: Call,
  members: readonly string[],
  options: ReadonlyMap<string, string>,
): Status {
  const { deployment, name: by, place, image, isClusterFormed } = machine.setup
  machine.isInvolved = true
  if (call.isCertain && call.startedIn === machine) {
    machine.creates = true
    // Whatever the script has waited for is over, so only what follows can keep the container running.
    if (!call.isBackground) machine.isHeld = machine.isBlocked
    if (isClusterFormed === true) return printUnknown(call) ?? false
  }
  if (call.startedIn === machine) machine.mustReach(call)
  if (machine.isBlocked && call.isCertain && call.startedIn === machine) machine.findings.add('blocks-script', [by])
  for (const option of options.keys())
    if (!CREATE_OPTION.test(option)) machine.findings.add('unread-part', [by], option.split('=')[0])
  const isConfirmed =
    ['--cluster-yes', '--yes'].some((option) => options.has(option)) || call.scope.get('REDISCLI_CLUSTER_YES') === '1'
  if (!isConfirmed) checkAnswer(machine, call)
  const replicasEach = Number(options.get('--cluster-replicas') ?? options.get('--replicas') ?? 0)
  deployment.creations.push({
    by,
    place,
    members,
    replicasEach,
    transport: transportIn(options),
    login: loginOf(call, options),
    version: call.program.endsWith('cli') ? image?.version : undefined,
    needsThree: /redis-(cli|trib)/.test(call.program) && image?.version?.server !== 'valkey',
  })
  return printUnknown(call)
}

/** redis-cli looks at the first three letters of its input, and the others at the first line. */
function checkAnswer(machine: Machine, { input, program, startedIn }: Call): void {
  const { name, image, isInteractive } = machine.setup
  if (input === undefined)
    return image !== undefined && startedIn === machine && !isInteractive
      ? machine.findings.add('not-confirmed', [name])
      : undefined
  if ((program.endsWith('cli') ? /^yes/ : /^yes\r?(\n|$)/i).test(input.text)) return
  if (isUnknown(input.text.split('\n')[0]!)) machine.findings.addUnknown(name, '--cluster create < stdin', input.text)
  else machine.findings.add('not-confirmed', [name])
}

function transportIn(options: ReadonlyMap<string, string>): Transport {
  return options.has('--tls') ? (options.has('--cert') ? 'certified' : 'anonymous') : 'plain'
}

function loginOf({ scope }: Call, options: ReadonlyMap<string, string>): Login | undefined {
  const password =
    options.get('-a') ??
    options.get('--pass') ??
    scope.environment.get('REDISCLI_AUTH') ??
    scope.environment.get('VALKEYCLI_AUTH')
  return password === undefined && (scope.isOpen || options.has('--askpass'))
    ? undefined
    : { user: options.get('--user'), password: password || undefined }
}
