import type { Fault } from '../../../../src-main/contract/model.ts'
import { formatExactly } from '../../../../src-main/shared/format.ts'
import type { StandingFault } from './standing-faults.ts'
import type { Messages } from '../../../i18n/en.ts'

const MAX_NAMED = 6

export function portsText(ports: readonly number[], { faults }: Messages): string {
  const named = ports.slice(0, MAX_NAMED).join(faults.comma)
  return ports.length <= MAX_NAMED ? named : faults.andMore(named, ports.length - MAX_NAMED)
}

/** A fault as an order: "Cut 7000 off from the others". */
export function faultText(fault: Fault, messages: Messages): string {
  const text = messages.faults.do
  const others = 'others' in fault && fault.others !== undefined ? portsText(fault.others, messages) : undefined
  if (fault.kind === 'heal') return text.heal(fault.ports && portsText(fault.ports, messages), others)
  const nodes = portsText(fault.ports, messages)
  switch (fault.kind) {
    case 'clock-jump':
      return text.clock(nodes, formatExactly(Math.abs(fault.byMs)), fault.byMs > 0)
    case 'cut':
      return text.cut(nodes, others, fault.oneWay === true)
    case 'slow':
      return text.slow(nodes, others, fault.oneWay === true, formatExactly(fault.delayMs))
    case 'lossy':
      return text.lossy(nodes, others, fault.oneWay === true, fault.lossPercent)
    default:
      return text[fault.kind](nodes)
  }
}

/** A fault that lasts, in few words: "Slow 200 ms: 7000 → 7003". */
export function standingText(fault: StandingFault, messages: Messages): string {
  const { marks, allOthers } = messages.faults
  const far =
    'others' in fault
      ? ` ${'oneWay' in fault && fault.oneWay ? '→' : '↔'} ${fault.others === undefined ? allOthers : portsText(fault.others, messages)}`
      : ''
  return `${marks[fault.kind]}${amountOf(fault)}${messages.app.colon}${portsText(fault.ports, messages)}${far}`
}

function amountOf(fault: Fault): string {
  if (fault.kind === 'slow') return ` ${formatExactly(fault.delayMs)}`
  if (fault.kind === 'lossy') return ` ${fault.lossPercent}%`
  return fault.kind === 'clock-jump' ? ` ${fault.byMs > 0 ? '+' : '−'}${formatExactly(Math.abs(fault.byMs))}` : ''
}
