import type { Message } from '../../shared/message.ts'
import { sandboxMessages } from '../messages.ts'
import { SandboxRefusal } from '../refusal.ts'
import type { Fault, FaultKind } from './fault-data.ts'

export const FAULT_KINDS = [
  'kill',
  'shutdown',
  'pause',
  'resume',
  'restart',
  'restart-empty',
  'cut',
  'slow',
  'lossy',
  'disk-full',
  'clock-jump',
  'heal',
] as const satisfies readonly FaultKind[]

const TEN_YEARS_MS = 10 * 366 * 86_400_000

/** The number that a fault needs, with its range. */
export const FAULT_AMOUNTS = {
  slow: { field: 'delayMs', what: sandboxMessages.aDelay, least: 1, most: 60_000 },
  lossy: { field: 'lossPercent', what: sandboxMessages.aLoss, least: 1, most: 90 },
  'clock-jump': { field: 'byMs', what: sandboxMessages.aJump, least: -TEN_YEARS_MS, most: TEN_YEARS_MS },
} as const

/** Faults also come from programs without types, and from other processes. @throws SandboxRefusal BAD_OPTIONS */
export function checkFault(fault: Fault): void {
  const fields = (fault ?? {}) as unknown as Readonly<Record<string, unknown>>
  const { kind, ports, others } = fields
  if (!FAULT_KINDS.some((known) => known === kind))
    throw bad(`there is no fault "${String(kind)}"; there are ${FAULT_KINDS.join(', ')}`)
  const healsAll = kind === 'heal' && ports === undefined && others === undefined
  if (!healsAll && !isPortList(ports)) throw bad(sandboxMessages.needsNode(fault.kind))
  if (others !== undefined && !isPortList(others)) throw bad(sandboxMessages.needsOtherSide)
  const onBothSides = isPortList(ports) && isPortList(others) ? ports.find((port) => others.includes(port)) : undefined
  if (onBothSides !== undefined) throw bad(sandboxMessages.onBothSides(onBothSides))
  if (fault.kind in FAULT_AMOUNTS) checkAmount(fault.kind as keyof typeof FAULT_AMOUNTS, fields)
}

function checkAmount(kind: keyof typeof FAULT_AMOUNTS, fields: Readonly<Record<string, unknown>>): void {
  const { field, what, least, most } = FAULT_AMOUNTS[kind]
  const amount = fields[field]
  if (typeof amount !== 'number' || !Number.isInteger(amount) || amount < least || amount > most)
    throw bad(sandboxMessages.needsAmount(kind, what, least, most))
}

function isPortList(value: unknown): value is readonly number[] {
  return Array.isArray(value) && value.length > 0 && value.every(Number.isInteger)
}

function bad(message: Message): SandboxRefusal {
  return new SandboxRefusal('BAD_OPTIONS', message)
}
