import type { Message } from '../../shared/message.ts'
import { deploymentOf, type DeploymentKind } from '../deployment.ts'
import { allFindings, diagnose } from '../diagnose.ts'
import type { Diagnosis } from '../finding.ts'
import type { Timeline } from '../logs/log-data.ts'
import { timelineOf } from '../logs/timeline.ts'
import { RULES } from '../rules/index.ts'
import type { ShellLogin } from '../shell-lines.ts'
import type { Snapshot } from '../snapshot.ts'
import { unaskedServers } from '../unasked-servers.ts'
import type { WhatIf } from '../what-if-data.ts'
import { whatIf } from '../what-if.ts'

/** All that the doctor says of one snapshot. */
export interface Report extends Diagnosis {
  readonly source: Snapshot['source']
  readonly takenAtMs: number | undefined
  readonly kind: DeploymentKind
  readonly nodeCount: number
  readonly sentinelCount: number
  /** The servers that could not be asked. */
  readonly unasked: readonly { readonly node: string; readonly reason: Message }[]
  /** What each file held. */
  readonly read: readonly Message[]
  readonly whatIf: WhatIf
  readonly timeline: Timeline
}

export interface ReportOptions {
  readonly read?: readonly Message[] | undefined
  readonly login?: ShellLogin | undefined
}

export function reportOf(snapshot: Snapshot, { read = [], login }: ReportOptions = {}): Report {
  const deployment = deploymentOf(snapshot)
  const diagnosis = diagnose(snapshot, RULES, login)
  return {
    ...diagnosis,
    source: snapshot.source,
    takenAtMs: snapshot.takenAtMs,
    kind: deployment.kind,
    nodeCount: deployment.members.size,
    sentinelCount: deployment.sentinels.length,
    unasked: unaskedServers(deployment).flatMap(({ address, failure }) =>
      failure ? [{ node: address, reason: failure.text }] : [],
    ),
    read,
    whatIf: whatIf(deployment, allFindings(diagnosis)),
    timeline: timelineOf(snapshot),
  }
}
