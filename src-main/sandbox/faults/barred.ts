import type { Message } from '../../shared/message.ts'
import { sandboxMessages } from '../messages.ts'
import type { BarredFaults, FaultBar } from './fault-data.ts'

const ONLY_EMBEDDED = { 'disk-full': 'embedded-only', 'clock-jump': 'embedded-only' } as const
const ONLY_WITH_RELAY = { cut: 'needs-relay', slow: 'needs-relay', lossy: 'needs-relay' } as const

export const BAR_WORDS: Readonly<Record<FaultBar, Message>> = {
  'needs-relay': sandboxMessages.needsRelay,
  'embedded-only': sandboxMessages.embeddedOnly,
}

/** The faults that such a sandbox can't have. */
export function barredFaultsOf({
  engine,
  relay = false,
}: {
  readonly engine: string
  readonly relay?: boolean | undefined
}): BarredFaults {
  if (engine === 'embedded') return {}
  return relay ? ONLY_EMBEDDED : { ...ONLY_EMBEDDED, ...ONLY_WITH_RELAY }
}
