import type { Bytes } from '../../../shared/bytes.ts'
import type { LogLevel } from '../../log.ts'
import { announcedHost } from './address.ts'
import { type Instance, type Primary, primaryOf } from './instance.ts'
import { scheduleScript } from './scripts.ts'
import type { Step } from './step.ts'

/** What Redis's messages call each kind of instance. */
const WORDS = { primary: 'master', replica: 'slave', sentinel: 'sentinel' } as const

/** Tells of something that happened to an instance, which the text begins with (sentinelEvent with %@). */
export function report(step: Step, level: LogLevel, type: Bytes, about: Instance, more: Bytes = ''): void {
  announce(step, level, type, primaryOf(about), `${introduction(step, about)}${more}`)
}

/** Tells of an event in words of its own. Warnings also run the notification script of the primary they concern. */
export function announce(step: Step, level: LogLevel, type: Bytes, concerned: Primary | undefined, text: Bytes): void {
  step.event(level, type, text)
  if (level === 'warning' && concerned !== undefined && concerned.notificationScript !== '') {
    scheduleScript(step.state, concerned.notificationScript, [type, text])
  }
}

/** `slave 127.0.0.1:7001 127.0.0.1 7001 @ mymaster 127.0.0.1 7000` */
function introduction(step: Step, about: Instance): Bytes {
  const own = `${WORDS[about.kind]} ${placeOf(step, about)}`
  return about.kind === 'primary' ? own : `${own} @ ${placeOf(step, about.primary)}`
}

function placeOf(step: Step, { name, address }: Instance): Bytes {
  return `${name} ${announcedHost(step.state.settings, address)} ${address.port}`
}
