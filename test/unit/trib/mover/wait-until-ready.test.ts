import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../../src-main/client/replies/nodes.ts'
import { parseInfoFields } from '../../../../src-main/client/replies/info.ts'
import { rivalEpoch as rivalEpochOf } from '../../../../src-main/trib/mover/wait-until-ready.ts'
import type { NodeView } from '../../../../src-main/trib/trib-node.ts'

const [SOURCE, TARGET, THIRD] = ['a', 'b', 'c'].map((letter) => letter.repeat(40)) as [string, string, string]

interface Known {
  readonly of: string
  readonly epoch: number
  readonly flags?: string
}

function viewOf(nodeId: string, currentEpoch: number, known: readonly Known[]): NodeView {
  const text = known
    .map(
      ({ of, epoch, flags = 'master' }) =>
        `${of} 127.0.0.1:1@2 ${of === nodeId ? 'myself,' : ''}${flags} - 0 0 ${epoch} connected`,
    )
    .join('\n')
  const lines = parseClusterNodes(text)
  return {
    lines,
    myself: lines.find(({ flags }) => flags.has('myself'))!,
    info: parseInfoFields(`cluster_current_epoch:${currentEpoch}\r\n`),
  }
}

/** @param others nodes that can be asked themselves */
const rivalEpoch = (
  source: NodeView,
  target: NodeView,
  others: readonly NodeView[] = [],
): Promise<string | undefined> =>
  rivalEpochOf(source, target, async ({ nodeId }) => others.find(({ myself }) => myself.nodeId === nodeId)?.myself)

describe('slots go from a source', () => {
  const known = [
    { of: SOURCE, epoch: 5 },
    { of: TARGET, epoch: 2 },
    { of: THIRD, epoch: 3 },
  ]

  it('whose epoch the target has heard of', async () => {
    expect(await rivalEpoch(viewOf(SOURCE, 5, known), viewOf(TARGET, 5, known))).toBeUndefined()
    expect(await rivalEpoch(viewOf(SOURCE, 5, known), viewOf(TARGET, 10, known))).toBeUndefined()
  })

  it('but not while the target would take the same epoch, or a smaller one', async () => {
    const late = [
      { of: SOURCE, epoch: 1 },
      { of: TARGET, epoch: 2 },
      { of: THIRD, epoch: 3 },
    ]
    expect(await rivalEpoch(viewOf(SOURCE, 5, known), viewOf(TARGET, 4, late))).toContain('has not heard of epoch 5')
  })

  it.each([SOURCE, TARGET])('nor while another primary has the same one, by the word of %s', async (witness) => {
    const twins = [
      { of: SOURCE, epoch: 5 },
      { of: TARGET, epoch: 2 },
      { of: THIRD, epoch: 5 },
    ]
    const [source, target] = [
      viewOf(SOURCE, 5, witness === SOURCE ? twins : known),
      viewOf(TARGET, 5, witness === TARGET ? twins : known),
    ]
    expect(await rivalEpoch(source, target)).toContain('have the same epoch, 5')
  })

  it.each(['slave', 'master,fail'])('a node marked %s disputes nothing', async (flags) => {
    const other = [
      { of: SOURCE, epoch: 5 },
      { of: TARGET, epoch: 2 },
      { of: THIRD, epoch: 5, flags },
    ]
    expect(await rivalEpoch(viewOf(SOURCE, 5, other), viewOf(TARGET, 5, other))).toBeUndefined()
  })

  it('although others remember a greater epoch of a node than it has: it was a replica meanwhile, and showed that of its primary', async () => {
    const remembered = [
      { of: SOURCE, epoch: 5 },
      { of: TARGET, epoch: 5 },
      { of: THIRD, epoch: 3 },
    ]
    const target = viewOf(TARGET, 5, known)
    expect(await rivalEpoch(viewOf(SOURCE, 5, remembered), target, [target])).toBeUndefined()
    expect(await rivalEpoch(viewOf(SOURCE, 5, remembered), target)).toContain('have the same epoch, 5')
  })
})
