import type { Bytes } from '../../../shared/bytes.ts'
import { isSameAddress } from './address.ts'
import { report } from './events.ts'
import { startFailover } from './failover.ts'
import { addressOf } from './find-address.ts'
import { isFailingOver, type Primary } from './instance.ts'
import { addPrimary, refusalText, removePrimary } from './instances.ts'
import { closeLink } from './links.ts'
import type { Periods } from './periods.ts'
import { type PrimaryChange, applyPrimaryChange } from './primary-changes.ts'
import { chooseReplica } from './replica-choice.ts'
import { resetPrimary } from './reset.ts'
import type { SentinelSettings, SimulatedFailures } from './state.ts'
import type { Step } from './step.ts'
import { vote } from './voting.ts'

/** What operators and other sentinels can ask for, besides looking. */
export type SentinelCommand =
  | {
      readonly kind: 'monitor'
      readonly name: Bytes
      readonly host: Bytes
      readonly port: number
      readonly quorum: number
    }
  | { readonly kind: 'remove'; readonly name: Bytes }
  | { readonly kind: 'reset'; readonly names: readonly Bytes[] }
  | { readonly kind: 'failover'; readonly name: Bytes }
  | { readonly kind: 'set'; readonly name: Bytes; readonly changes: readonly PrimaryChange[] }
  | { readonly kind: 'configure'; readonly settings: Partial<SentinelSettings> }
  | { readonly kind: 'set-periods'; readonly periods: Partial<Periods> }
  | { readonly kind: 'simulate-failures'; readonly failures: SimulatedFailures }
  | { readonly kind: 'save' }
  /** Another sentinel asks whether the primary at this address is down and, unless `candidate` is `*`, for our vote. */
  | {
      readonly kind: 'is-primary-down'
      readonly host: Bytes
      readonly port: number
      readonly epoch: bigint
      readonly candidate: Bytes
    }

/** The answer to a command. An error has Redis's words, without `ERR`. */
export type CommandReply =
  | { readonly kind: 'ok' }
  | { readonly kind: 'error'; readonly message: Bytes }
  | { readonly kind: 'primary-state'; readonly isDown: boolean; readonly leader: Bytes; readonly epoch: bigint }

const OK: CommandReply = { kind: 'ok' }

export function runCommand(step: Step, command: SentinelCommand): CommandReply {
  const { state } = step
  switch (command.kind) {
    case 'monitor':
      return monitor(step, command)
    case 'remove':
      return withPrimary(step, command.name, (primary) => remove(step, primary))
    case 'reset':
      return reset(step, command.names)
    case 'failover':
      return withPrimary(step, command.name, (primary) => forceFailover(step, primary))
    case 'set':
      return withPrimary(step, command.name, (primary) => change(step, primary, command.changes))
    case 'configure':
      return configure(step, command.settings)
    case 'set-periods':
      Object.assign(state.periods, command.periods)
      return OK
    case 'simulate-failures':
      Object.assign(state.simulated, command.failures)
      return OK
    case 'save':
      step.save()
      return OK
    case 'is-primary-down':
      return tellPrimaryState(step, command)
  }
}

function withPrimary(step: Step, name: Bytes, run: (primary: Primary) => CommandReply): CommandReply {
  const primary = step.state.primaries.get(name)
  return primary === undefined ? { kind: 'error', message: 'No such master with that name' } : run(primary)
}

function monitor(
  step: Step,
  { name, host, port, quorum }: Extract<SentinelCommand, { kind: 'monitor' }>,
): CommandReply {
  const primary = addPrimary(step, name, host, port, quorum)
  if (typeof primary === 'string') return { kind: 'error', message: refusalText(primary, 'primary') }
  step.save()
  report(step, 'warning', '+monitor', primary, ` quorum ${quorum}`)
  return OK
}

function remove(step: Step, primary: Primary): CommandReply {
  report(step, 'warning', '-monitor', primary)
  removePrimary(step, primary)
  step.save()
  return OK
}

function reset(step: Step, names: readonly Bytes[]): CommandReply {
  for (const name of names) {
    const primary = step.state.primaries.get(name)
    if (primary === undefined) continue
    resetPrimary(step, primary, { keepsSentinels: false })
    report(step, 'warning', '+reset-master', primary)
  }
  return OK
}

function forceFailover(step: Step, primary: Primary): CommandReply {
  if (isFailingOver(primary)) return { kind: 'error', message: 'INPROG Failover already in progress' }
  if (chooseReplica(step, primary) === undefined)
    return { kind: 'error', message: 'NOGOODSLAVE No suitable replica to promote' }
  step.log('warning', `Executing user requested FAILOVER of '${primary.name}'`)
  startFailover(step, primary, { isForced: true })
  return OK
}

function change(step: Step, primary: Primary, changes: readonly PrimaryChange[]): CommandReply {
  for (const each of changes) {
    applyPrimaryChange(step, primary, each)
    announceChange(step, primary, each)
  }
  if (changes.length > 0) step.save()
  return OK
}

function announceChange(step: Step, primary: Primary, { option, words, isSecret }: PrimaryChange): void {
  report(step, 'warning', '+set', primary, ` ${[option, ...(isSecret ? ['******'] : words)].join(' ')}`)
}

/** With other credentials, all connections to sentinels are made anew. */
function configure(step: Step, settings: Partial<SentinelSettings>): CommandReply {
  const { state } = step
  Object.assign(state.settings, settings)
  step.save()
  if (settings.sentinelUser === undefined && settings.sentinelPassword === undefined) return OK
  for (const primary of state.primaries.values())
    for (const sentinel of primary.sentinels.values()) closeLink(step, sentinel.link)
  return OK
}

/** Looks for the primary by its address, because others may know it by another name. */
function tellPrimaryState(
  step: Step,
  { host, port, epoch, candidate }: Extract<SentinelCommand, { kind: 'is-primary-down' }>,
): CommandReply {
  const { state } = step
  const address = addressOf(step, host, port)
  const primary = address && [...state.primaries.values()].find((each) => isSameAddress(each.address, address))
  const isDown = !state.isTilted && primary?.isDown === true
  if (primary === undefined || candidate === '*') return { kind: 'primary-state', isDown, leader: '', epoch: 0n }
  const given = vote(step, primary, epoch, candidate)
  return { kind: 'primary-state', isDown, leader: given.leader, epoch: given.epoch }
}
