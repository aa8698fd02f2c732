import { type Address, announcedHost } from './address.ts'
import type { Primary } from './instance.ts'
import { scheduleScript } from './scripts.ts'
import type { Step } from './step.ts'

/** Runs the script that tells clients of a new primary, if there is one (sentinelCallClientReconfScript). */
export function callReconfigScript(
  { state }: Step,
  primary: Primary,
  role: 'leader' | 'observer',
  from: Address,
  to: Address,
): void {
  if (primary.clientReconfigScript === '') return
  const places = [from, to].flatMap((address) => [announcedHost(state.settings, address), String(address.port)])
  scheduleScript(state, primary.clientReconfigScript, [primary.name, role, 'start', ...places])
}
