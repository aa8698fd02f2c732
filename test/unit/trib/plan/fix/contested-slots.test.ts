import { describe, expect, it } from 'vitest'
import { planBelief, planRivalClaims, planStray } from '../../../../../src-main/trib/plan/fix/contested-slots.ts'
import { factsOf, inWords } from './slot-words.ts'

const BOTH_KEPT =
  'A key that is at both with different values stops the repair; both are kept. If these are old copies, keys that clients have deleted since come back.'

describe('slots that several primaries claim', () => {
  it('stay with the one that has most keys, once all others have dropped their claims', () => {
    const facts = [
      [5, factsOf('a owns it, 1 keys', 'b owns it, 2 keys', 'c, 4 keys', 'd')],
      [6, factsOf('a owns it, 1 keys', 'b owns it, 2 keys', 'c', 'd')],
      [7, factsOf('a owns it, 2 keys', 'b owns it', 'c', 'd')],
    ] as const
    expect(inWords(planRivalClaims(new Map(facts)))).toEqual({
      slots: [5, 6, 7],
      lines: [
        '>>> Fixing multiple owners for slot 5...',
        '>>> Setting slot 5 owner: B',
        '>>> Fixing multiple owners for slot 6...',
        '>>> Setting slot 6 owner: B',
        '>>> Fixing multiple owners for slot 7...',
        '>>> Setting slot 7 owner: A',
      ],
      why: 'A and B say of the same 3 slot(s) that they serve them. Whoever has most keys of a slot keeps it.',
      risk: "None for the keys: they stay where they are, and those that are not at their slot's owner are moved to it next.",
      steps: [
        'tell a that b owns 2 slots: 5-6',
        'tell b that a owns 1 slot: 7',
        'make b the owner of 2 slots: 5-6',
        'make a the owner of 1 slot: 7',
        'tell a that b owns 2 slots: 5-6',
        'tell c that b owns 2 slots: 5-6',
        'tell d that b owns 2 slots: 5-6',
        'tell b that a owns 1 slot: 7',
        'tell c that a owns 1 slot: 7',
        'tell d that a owns 1 slot: 7',
      ],
    })
  })
})

describe('keys at nodes that do not serve their slot', () => {
  it('are brought to its owner, however few it has', () => {
    expect(inWords(planStray(5, factsOf('a, 2 keys', 'b owns it, 1 keys', 'c, 3 keys', 'd')))).toEqual({
      slots: [5],
      lines: ['>>> Moving 5 stray key(s) of slot 5 to its owner B'],
      why: 'Slot 5 belongs to B, but A and C have keys of it that no client can reach.',
      risk: BOTH_KEPT,
      steps: [
        'open slot 5 at a (importing)',
        'open slot 5 at c (importing)',
        'bring the keys of slot 5 from a to b',
        'close slot 5 at a',
        'bring the keys of slot 5 from c to b',
        'close slot 5 at c',
      ],
    })
    expect(planStray(5, factsOf('a, 2 keys', 'b owns it')).steps[0]).toEqual({
      do: 'open-slot',
      slot: 5,
      nodeId: 'a',
      state: 'importing',
      peerId: 'b',
    })
  })
})

describe('a node that does not know who serves some slots', () => {
  const belief = { nodeId: 'a', name: 'A', ownerId: 'b', ownerName: 'B', slots: [10, 9, 2], isReplica: false }

  it('is told, and the owner claims them anew', () => {
    expect(inWords(planBelief(belief))).toEqual({
      slots: [10, 9, 2],
      lines: ['>>> Telling A that B serves 3 slot(s)'],
      why: 'A does not know that B serves 3 slot(s) and sends clients elsewhere.',
      risk: 'None: only what a node believes is changed.',
      steps: ['tell a that b owns 3 slots: 2,9-10', 'make b the owner of 3 slots: 2,9-10'],
    })
  })

  it('hears it by gossip alone if it is a replica, which cannot be told', () => {
    expect(inWords(planBelief({ ...belief, isReplica: true })).steps).toEqual(['make b the owner of 3 slots: 2,9-10'])
  })
})
