import { Refusal } from '../contract/errors.ts'
import type { ClusterClient } from '../client/router/cluster-client.ts'
import { keysOfSlot } from '../topology/slots/slot-keys.ts'
import { SlotSurvey } from '../topology/slots/slot-survey.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'

const DEFAULT_KEYS = 50

/** Calls about the load of slots. A connection's survey starts with the first of these calls. */
export function slotLoadCalls(connections: Connections): CallTable<'slots.load' | 'slots.keys'> {
  const surveys = new Map<string, { readonly asker: ClusterClient; readonly survey: SlotSurvey }>()

  const surveyOf = (connectionId: string): { readonly asker: ClusterClient; readonly survey: SlotSurvey } => {
    const connection = connections.get(connectionId)
    const known = surveys.get(connectionId)
    if (known !== undefined) return known
    const asker = connection.newClient(undefined)
    const made = { asker, survey: new SlotSurvey(asker, () => connection.watch.topology) }
    surveys.set(connectionId, made)
    connection.onClosed(() => {
      surveys.delete(connectionId)
      made.survey.stop()
      asker.close()
    })
    return made
  }

  return {
    'slots.load': ({ connectionId, metric, knownVersion }) => surveyOf(connectionId).survey.look(metric, knownVersion),
    'slots.keys': async ({ connectionId, slot, limit = DEFAULT_KEYS }) => {
      const { topology } = connections.get(connectionId).watch
      if (topology === undefined) throw new Refusal('REFUSED', serviceMessages.noSnapshotYet)
      return keysOfSlot(surveyOf(connectionId).asker, topology, slot, limit)
    },
  }
}
