import { type SettingCode, settingFor } from '../../proxy/report/library-settings.ts'
import type { Message } from '../../shared/message.ts'
import type { ApplicationCheck } from '../drill-data.ts'
import type { Drill } from '../drill/drill-schema.ts'
import { drillMessages } from '../messages.ts'
import type { LaunchedApplication } from '../stage/launch.ts'
import type { Traffic } from './traffic.ts'

export interface Finding {
  readonly isMet: boolean
  readonly text: Message
  readonly result: Message
  readonly advice: Message
  readonly code?: SettingCode | undefined
}

export function checkOf({ isMet, text, result, advice, code }: Finding, libraries: Iterable<string>): ApplicationCheck {
  if (isMet) return { status: 'met', text, result }
  const settings = [...libraries].map((library) => code && settingFor(library, code, 'recording'))
  return { status: 'missed', text, result, advice, setting: settings.find((each) => each !== undefined) }
}

/** What is judged over the whole drill. A figure without a limit is only told. */
export function findingsOnTraffic(
  traffic: Traffic,
  limits: Drill['application'],
  stallMs: number,
  { errorLines, hasPrinted }: Partial<Pick<LaunchedApplication, 'errorLines' | 'hasPrinted'>> = {},
): Finding[] {
  // Each failover refuses commands, but none of that needs to reach the application's log.
  const { stall, errors = errorLines === undefined ? undefined : 0, staleRedirects, connectionsPerSecond } = limits
  const errorCount = errorLines ?? traffic.counts.failed
  const logged = hasPrinted ? drillMessages.errorLines(errorCount) : drillMessages.printedNothing
  return [
    {
      isMet: stallMs <= (stall ?? Infinity),
      text: stall === undefined ? drillMessages.longestStall : drillMessages.stallAtMost(stall),
      result: drillMessages.milliseconds(stallMs),
      advice: drillMessages.stallAdvice,
      code: 'recovery',
    },
    {
      isMet: errorCount <= (errors ?? Infinity),
      text: errors === undefined ? drillMessages.errors : drillMessages.errorsAtMost(errors),
      result: errorLines === undefined ? drillMessages.failedCommands(errorCount) : logged,
      advice: errorLines === undefined ? drillMessages.failedAdvice : drillMessages.errorsAdvice,
      code: errorLines === undefined ? undefined : 'retries',
    },
    {
      isMet: traffic.staleRedirects <= staleRedirects,
      text: drillMessages.learnsTable(staleRedirects),
      result: String(traffic.staleRedirects),
      advice: drillMessages.tableAdvice,
      code: 'stale-table',
    },
    {
      isMet: traffic.mostConnectionsPerSecond <= connectionsPerSecond,
      text: drillMessages.connectionsAtMost(connectionsPerSecond),
      result: String(traffic.mostConnectionsPerSecond),
      advice: drillMessages.connectionsAdvice,
      code: 'reconnects',
    },
  ]
}
