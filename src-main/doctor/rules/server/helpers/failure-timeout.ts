import { least } from '../../../../shared/extremes.ts'
import type { Deployment } from '../../../deployment.ts'
import { numberAt } from '../../../fields.ts'
import type { RemedyStep } from '../../../finding.ts'
import { logMessages } from '../../../messages/log.ts'
import type { Fields, ServerSnapshot } from '../../../snapshot.ts'
import { type Group, groupsOf } from '../../sentinel/helpers/groups.ts'
import { dataServers } from './servers.ts'
import { commandAt, configSet, KEEP_SETTINGS } from './steps.ts'

export const TIMEOUT_SETTINGS = { cluster: 'cluster-node-timeout', sentinel: 'down-after-milliseconds' }
const DEFAULTS_MS = { cluster: 15_000, sentinel: 30_000 }

/** How long a node may be silent before the others take it for failed. */
export interface FailureTimeout {
  readonly setting: string
  readonly limitMs: number
  readonly isAssumed: boolean
  raiseTo(limitMs: number): RemedyStep[]
}

/** @returns the timeout by the address of a data node; none where nothing fails over by itself */
export function failureTimeouts(deployment: Deployment): (address: string) => FailureTimeout | undefined {
  if (deployment.kind === 'cluster') {
    const timeout = ofCluster(dataServers(deployment))
    return () => timeout
  }
  const byAddress = new Map(
    groupsOf(deployment).flatMap((group) => {
      const timeout = ofGroup(group)
      return group.dataNodes.map((address) => [address, timeout])
    }),
  )
  return (address) => byAddress.get(address)
}

function ofCluster(servers: readonly ServerSnapshot[]): FailureTimeout {
  const setting = TIMEOUT_SETTINGS.cluster
  return {
    ...shortest(
      'cluster',
      servers.map(({ config }) => config),
    ),
    raiseTo(limitMs) {
      const lower = servers.filter(({ config }) => (numberAt(config, setting) ?? Infinity) < limitMs)
      return [
        { text: logMessages.raiseTimeout(setting), commands: configSet(lower, setting, String(limitMs)) },
        KEEP_SETTINGS,
      ]
    },
  }
}

function ofGroup({ name, views }: Group): FailureTimeout {
  const setting = TIMEOUT_SETTINGS.sentinel
  return {
    ...shortest(
      'sentinel',
      views.map(({ primary }) => primary),
    ),
    raiseTo(limitMs) {
      const lower = views.filter(({ primary }) => (numberAt(primary, setting) ?? Infinity) < limitMs)
      return [
        {
          text: logMessages.raiseTimeout(setting),
          commands: commandAt(lower, 'SENTINEL', 'SET', name, setting, String(limitMs)),
        },
      ]
    },
  }
}

function shortest(
  by: keyof typeof DEFAULTS_MS,
  settings: readonly (Fields | undefined)[],
): Omit<FailureTimeout, 'raiseTo'> {
  const setting = TIMEOUT_SETTINGS[by]
  const known = settings.flatMap((fields) => numberAt(fields, setting) ?? [])
  return { setting, limitMs: known.length > 0 ? least(known) : DEFAULTS_MS[by], isAssumed: known.length === 0 }
}
