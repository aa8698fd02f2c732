import { asciiLower } from '../../../engine/ascii.ts'
import { SLOT_COUNT } from '../../../engine/key-slot.ts'
import { isLoopback } from '../../../explorer/address.ts'
import type { Login } from '../deployment.ts'
import type { Machine } from '../machine.ts'
import type { Call, Status } from '../shell/call.ts'
import { printUnknown } from '../shell/text-tools.ts'
import { isUnknown } from '../unknown.ts'

const TAKES_VALUE = /^(-[hpasunrid]|--(user|pass|cacert|cacertdir|cert|key|sni|(cluster-)?replicas|cluster-master-id|timeout))$/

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
  const command = asciiLower(operands.filter((word) => !isUnknown(word)).slice(0, 2).join(' '))
  const role = /^cluster addslots/.test(command) ? 'primary' : command === 'cluster replicate' ? 'replica' : undefined
  if (operands.includes('create') && (options.has('--cluster') || !call.program.endsWith('cli'))) create(machine, call, operands.slice(operands.indexOf('create') + 1), options)
  else if (role !== undefined) {
    deployment.roleCommands.push({ by, place, address: `${host}:${port}`, role, slots: slotsOf(command, operands.slice(2)) })
    machine.isInvolved = true
  } else if (/^(replicaof|slaveof|sentinel (monitor|set)|config set|acl setuser)\b/.test(command) && machine.setup.image !== undefined) {
    machine.findings.add('unread-part', [by], /^(replicaof|slaveof)/.exec(command)?.[0] ?? command)
    deployment.hasRolesSetLater = true
    machine.isInvolved = true
  } else if (isLoopback(host) && !options.has('-s') && !options.has('-u') && !operands.some(isUnknown)) machine.askedPorts.push(Number(port))
  return printUnknown(call)
}

/** A single slot is mostly one round of a loop, which is not followed to its end. */
function slotsOf(command: string, words: readonly string[]): number[] | undefined {
  const numbers = words.map(Number)
  if (numbers.length < 2 || !numbers.every((slot) => slot >= 0 && slot < SLOT_COUNT)) return undefined
  if (command === 'cluster addslots') return numbers
  const ranges = numbers.flatMap((first, at) => (at % 2 === 0 ? [{ first, length: (numbers[at + 1] ?? first) - first + 1 }] : []))
  return ranges.reduce((sum, { length }) => sum + Math.max(0, length), 0) > SLOT_COUNT ? undefined : ranges.flatMap(({ first, length }) => Array.from({ length }, (_, at) => first + at))
}

function create(machine: Machine, call: Call, members: readonly string[], options: ReadonlyMap<string, string>): void {
  const { deployment, name: by, place, image } = machine.setup
  machine.isInvolved = true
  if (machine.isBlocked && call.isCertain && call.startedIn === machine) machine.findings.add('blocks-script', [by])
  const isConfirmed = ['--cluster-yes', '--yes'].some((option) => options.has(option)) || call.input !== undefined || call.scope.get('REDISCLI_CLUSTER_YES') === '1'
  if (!isConfirmed && image !== undefined && call.startedIn === machine && !machine.setup.isInteractive) machine.findings.add('not-confirmed', [by])
  const replicasEach = Number(options.get('--cluster-replicas') ?? options.get('--replicas') ?? 0)
  deployment.creations.push({ by, place, members, replicasEach, usesTls: options.has('--tls'), login: loginOf(call, options), version: call.program.endsWith('cli') ? image?.version : undefined, needsThree: /redis-(cli|trib)/.test(call.program) && image?.version?.server !== 'valkey' })
}

function loginOf({ scope }: Call, options: ReadonlyMap<string, string>): Login | undefined {
  const password = options.get('-a') ?? options.get('--pass') ?? scope.environment.get('REDISCLI_AUTH') ?? scope.environment.get('VALKEYCLI_AUTH')
  return password === undefined && (scope.isOpen || options.has('--askpass')) ? undefined : { user: options.get('--user'), password: password || undefined }
}
