import { stepMessages } from '../messages/step.ts'
import type { OperationContext, StepSpec } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { Step } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { asRefusal } from '../trib-node.ts'

const LOAD_TIMEOUT_MS = 600_000
const POLL_MS = 250

/** For steps that need replicas to answer. One that has just got another primary loads that one's data, and refuses most commands meanwhile. */
export function afterLoading<S extends Step>(spec: StepSpec<S>): StepSpec<S> {
  return {
    ...spec,
    perform: (step, context) => retryWhileLoading(context, () => spec.perform(step, context)),
    lack: (step, context) => retryWhileLoading(context, async () => spec.lack?.(step, context)),
    undo: (step, context) => retryWhileLoading(context, () => spec.undo(step, context)),
  }
}

export async function retryWhileLoading<T>(
  context: Pick<OperationContext, 'onEvent' | 'signal'>,
  act: () => Promise<T>,
): Promise<T> {
  let result: T | undefined
  await waitFor(
    context,
    async () => {
      try {
        result = await act()
        return undefined
      } catch (error) {
        const refusal = asRefusal(error)
        if (refusal instanceof TribRefusal && /\bLOADING /.test(refusal.message)) return stepMessages.someNodeLoading
        throw error
      }
    },
    LOAD_TIMEOUT_MS,
    POLL_MS,
  )
  return result as T
}
