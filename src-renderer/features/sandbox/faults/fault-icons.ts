import type { IconName } from '../../../ui/icons.ts'
import type { FaultMark } from './standing-faults.ts'

export const FAULT_ICONS: Readonly<Record<FaultMark, IconName>> = {
  cut: 'scissors',
  slow: 'hourglass',
  lossy: 'gaps',
  'disk-full': 'disk',
  'clock-jump': 'clock',
  pause: 'pause',
}
