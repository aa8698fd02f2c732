import { Refusal } from '../contract/errors.ts'
import type { TourAnswers } from '../contract/tour.ts'
import { addSampleKeys } from '../keys/samples/sample-keys.ts'
import type { CallTable } from './call-table.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import type { ServiceContext } from './service-context.ts'

export function tourCalls({ connections }: ServiceContext): CallTable<keyof TourAnswers> {
  return {
    'tour.samples': async ({ connectionId }) => {
      const { info, reach } = connections.getForChange(connectionId)
      // Checked here, so that no mistake in the page can make the tour write elsewhere.
      if (info.sandboxId === undefined) throw new Refusal('REFUSED', serviceMessages.samplesNeedSandbox)
      const { addedCount, failure } = await addSampleKeys(reach)
      if (failure !== undefined) throw new Refusal('REFUSED', failure)
      return { addedCount }
    },
  }
}
