import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { Executor } from '../../../../src-main/trib/operation/executor.ts'
import type { OperationContext, StepSpec } from '../../../../src-main/trib/operation/operation-context.ts'
import type { Step } from '../../../../src-main/trib/plan/step.ts'
import { forget, replicate, reset } from '../../../../src-main/trib/steps/membership.ts'
import { moveSlots } from '../../../../src-main/trib/steps/move-slots.ts'
import { addSlots, setOwner, tellOwner } from '../../../../src-main/trib/steps/slot-ownership.ts'

const ranges = [[0, 9]] as const
const STEPS: Readonly<Record<string, (a: string, b: string) => Step>> = {
  move: (sourceId, targetId) => ({ do: 'move-slots', sourceId, targetId, ranges }),
  add: (nodeId) => ({ do: 'add-slots', nodeId, ranges }),
  own: (nodeId) => ({ do: 'set-owner', nodeId, ranges }),
  tell: (nodeId, ownerId) => ({ do: 'tell-owner', nodeId, ownerId, ranges }),
  replicate: (nodeId, primaryId) => ({ do: 'replicate', nodeId, primaryId, previousId: null }),
  reset: (nodeId) => ({ do: 'reset', nodeId }),
  forget: (nodeId) => ({ do: 'forget', nodeId }),
}

/** `move a b` and the like. */
function stepOf(text: string): Step {
  const [name = '', a = '', b = ''] = text.split(' ')
  return STEPS[name]!(a, b)
}

beforeEach(() => {
  for (const spec of [moveSlots, addSlots, setOwner, tellOwner, replicate, reset, forget] as StepSpec<Step>[]) {
    vi.spyOn(spec, 'perform').mockResolvedValue()
    if (spec.lack !== undefined) vi.spyOn(spec as Required<StepSpec<Step>>, 'lack').mockResolvedValue('It is lacking.')
  }
})
afterEach(() => vi.restoreAllMocks())

async function outcomeOf(steps: readonly string[]): Promise<string> {
  const context = {
    nodes: { get: async () => Promise.reject(new Error('nobody')) },
    meter: { foresee: () => undefined },
    onEvent: () => undefined,
  } as unknown as OperationContext
  return new Executor(steps.map(stepOf), { append: () => undefined }, context).run().then(
    () => 'done',
    (error: unknown) => (error as Error).message,
  )
}

describe('what a step did is looked at when all are done', () => {
  it.each([
    ['move a b'],
    ['add a'],
    ['own a'],
    ['replicate a b'],
    ['forget a'],
    ['move a b', 'tell b a'],
    ['add a', 'reset b'],
    ['own a', 'reset b'],
    ['replicate a b', 'reset c'],
    ['forget a', 'reset a'],
  ])('after %s %s', async (...steps) => {
    expect(await outcomeOf(steps)).toBe('Verification failed: It is lacking.')
  })

  it.each([
    ['slots moved on', 'move a b', 'move b c'],
    ['slots given to another', 'move a b', 'own c'],
    ['first slots that went on', 'add a', 'move a b'],
    ['first slots of which others are told', 'add a', 'tell b c'],
    ['first slots that another takes', 'add a', 'own c'],
    ['slots taken that went on', 'own a', 'move a b'],
    ['a replica that left', 'replicate a b', 'reset a'],
  ])('but not of %s', async (_, first, later) => {
    vi.spyOn(moveSlots as Required<typeof moveSlots>, 'lack').mockImplementation(async ({ sourceId }) =>
      sourceId === 'a' && first.startsWith('move') ? 'It is lacking.' : undefined,
    )
    vi.spyOn(setOwner as Required<typeof setOwner>, 'lack').mockImplementation(async ({ nodeId }) =>
      nodeId === 'a' ? 'It is lacking.' : undefined,
    )
    expect(await outcomeOf([first, later])).toBe('done')
  })

  it('where a later move takes slots from a third node, or is told the same owner', async () => {
    expect(await outcomeOf(['move a b', 'move a c'])).toContain('lacking')
    vi.spyOn(setOwner as Required<typeof setOwner>, 'lack').mockResolvedValue(undefined)
    expect(await outcomeOf(['move a b', 'own b'])).toContain('lacking')
  })

  it('and a replica that was given another primary is looked at once', async () => {
    const looks = vi.spyOn(replicate as Required<typeof replicate>, 'lack').mockResolvedValue(undefined)
    await outcomeOf(['replicate a b', 'replicate c b', 'replicate a d'])
    expect(looks.mock.calls.map(([{ nodeId, primaryId }]) => nodeId + primaryId)).toEqual(['cb', 'ad'])
  })
})
