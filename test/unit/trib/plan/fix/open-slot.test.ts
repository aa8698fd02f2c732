import { describe, expect, it } from 'vitest'
import { planOpenSlot } from '../../../../../src-main/trib/plan/fix/open-slot.ts'
import { factsOf, inWords } from './slot-words.ts'

interface Situation {
  /** What primaries say of slot 5. */
  readonly says: readonly string[]
  /** What is said after the first line, in redis-cli's words. */
  readonly lines: readonly string[]
  readonly why: string
  readonly steps: readonly string[]
}

const ELECTION = '>>> No single clear owner for the slot, selecting an owner by # of keys...'
const FINISHED = 'Slot 5 is on its way from A to B: a reshard that was interrupted. It is finished.'
const OUT_OF_REACH = "Keys there are out of clients' reach until they are brought to the owner."

const SITUATIONS: Readonly<Record<string, Situation>> = {
  'is moved on where its keys are still at the source': {
    says: ['a owns it, 3 keys, to b', 'b from a', 'c'],
    lines: ['Set as migrating in: A', 'Set as importing in: B', '>>> Case 1: Moving slot 5 from A to B'],
    why: FINISHED,
    steps: ['move 1 slot from a to b: 5'],
  },
  'is moved on where all of its keys have arrived, and never back': {
    says: ['a owns it, to b', 'b, 3 keys, from a', 'c'],
    lines: [
      '*** Found keys about slot 5 in non-owner node B!',
      'Set as migrating in: A',
      'Set as importing in: B',
      '>>> Case 1: Moving slot 5 from A to B',
    ],
    why: FINISHED,
    steps: ['move 1 slot from a to b: 5'],
  },
  'is moved on where most of its keys have arrived, and the target has forgotten that it takes them': {
    says: ['a owns it, 1 keys, to b', 'b, 3 keys', 'c'],
    lines: [
      '*** Found keys about slot 5 in non-owner node B!',
      'Set as migrating in: A',
      'Set as importing in: B',
      ELECTION,
      '*** Configuring B as the slot owner',
      '>>> Case 1: Moving slot 5 from A to B',
    ],
    why: FINISHED,
    steps: ['move 1 slot from a to b: 5'],
  },
  'is moved on after a node has closed it that has nothing to do with it': {
    says: ['a owns it, 3 keys, to b', 'b from a', 'c to a'],
    lines: ['Set as migrating in: A,C', 'Set as importing in: B', '>>> Case 1: Moving slot 5 from A to B'],
    why: FINISHED,
    steps: ['close slot 5 at c', 'move 1 slot from a to b: 5'],
  },
  'stays where no node takes it in': {
    says: ['a owns it, to b', 'b', 'c to a'],
    lines: ['Set as migrating in: A,C', '>>> Case 4: Closing slot 5 on A'],
    why: 'Slot 5 is on its way from A, but no node takes it in: probably a reshard that was interrupted at its beginning. It stays where it is. If the target has restarted since, keys that had moved may be only in its files or a backup.',
    steps: ['close slot 5 at c', 'close slot 5 at a'],
  },
  'is closed where it is leaving a node that does not have it': {
    says: ['a owns it, 3 keys', 'b to c', 'c to b'],
    lines: ['Set as migrating in: B,C', '>>> Case 4: Closing slot 5 on B', '>>> Case 4: Closing slot 5 on C'],
    why: 'Slot 5 belongs to A; no other node has keys of it. What is open elsewhere is closed.',
    steps: ['close slot 5 at b', 'close slot 5 at c', 'tell b that a owns 1 slot: 5', 'tell c that a owns 1 slot: 5'],
  },
  'gets an owner first if nobody serves it': {
    says: ['a, 3 keys, to b', 'b from a', 'c'],
    lines: [
      '*** Found keys about slot 5 in non-owner node A!',
      'Set as migrating in: A',
      'Set as importing in: B',
      ELECTION,
      '*** Configuring A as the slot owner',
      '>>> Case 2: Moving all the 5 slot keys to its owner A',
    ],
    why: 'Slot 5 belongs to A, and B should not have it open.',
    steps: [
      'make a the owner of 1 slot: 5',
      'bring the keys of slot 5 from b to a',
      'close slot 5 at b',
      'tell b that a owns 1 slot: 5',
      'tell c that a owns 1 slot: 5',
    ],
  },
  'is closed if only its owner has it open': {
    says: ['a owns it, 3 keys, from b', 'b'],
    lines: ['Set as importing in: A', '>>> Case 2: Moving all the 5 slot keys to its owner A'],
    why: 'Slot 5 belongs to A, which should not have it open.',
    steps: ['close slot 5 at a', 'tell b that a owns 1 slot: 5'],
  },
  'goes to the one it was meant for where several would take it': {
    says: ['a owns it, 3 keys, to c', 'b from a', 'c from a', 'd to a'],
    lines: [
      'Set as migrating in: A,D',
      'Set as importing in: B,C',
      '>>> Case 3: Moving slot 5 from A to C and closing it on all the other importing nodes.',
    ],
    why: 'Slot 5 is on its way from A to C: a reshard that was interrupted. It is finished.',
    steps: ['close slot 5 at d', 'move 1 slot from a to c: 5', 'close slot 5 at b'],
  },
  'stays where several would take it, but not the one it was meant for': {
    says: ['a owns it, 3 keys, to d', 'b from a', 'c from a', 'd'],
    lines: [
      'Set as migrating in: A',
      'Set as importing in: B,C',
      '>>> Case 3: Closing slot 5 on both migrating and importing nodes.',
    ],
    why: 'Slot 5 is open at A and at B, C, but none of them is whom it was to go to, and none has a key. It stays where it is.',
    steps: ['close slot 5 at a', 'close slot 5 at b', 'close slot 5 at c'],
  },
  'is closed at nodes that would take it though nobody gives it': {
    says: ['a owns it, 3 keys, from c', 'b from a', 'c from a'],
    lines: ['Set as importing in: A,B,C', '>>> Case 2: Moving all the 5 slot keys to its owner A'],
    why: `Slot 5 belongs to A, and B and C should not have it open.`,
    steps: [
      'close slot 5 at a',
      'bring the keys of slot 5 from b to a',
      'close slot 5 at b',
      'bring the keys of slot 5 from c to a',
      'close slot 5 at c',
      'tell b that a owns 1 slot: 5',
      'tell c that a owns 1 slot: 5',
    ],
  },
  'gets its keys back from a node that is ready to give them, with no more commands than that takes': {
    says: ['a owns it, 3 keys, to c', 'b, 1 keys, from a', 'c'],
    lines: [
      '*** Found keys about slot 5 in non-owner node B!',
      'Set as migrating in: A',
      'Set as importing in: B',
      ELECTION,
      '*** Configuring A as the slot owner',
      '>>> Case 2: Moving all the 5 slot keys to its owner A',
    ],
    why: `Slot 5 belongs to A, and B should not have it open or hold keys of it. ${OUT_OF_REACH}`,
    steps: [
      'close slot 5 at a',
      'bring the keys of slot 5 from b to a',
      'close slot 5 at b',
      'tell b that a owns 1 slot: 5',
      'tell c that a owns 1 slot: 5',
    ],
  },
  'gets its keys back from a node that first has to be made ready to give them': {
    says: ['a owns it, 3 keys, to b', 'b, 1 keys', 'c'],
    lines: [
      '*** Found keys about slot 5 in non-owner node B!',
      'Set as migrating in: A',
      'Set as importing in: B',
      ELECTION,
      '*** Configuring A as the slot owner',
      '>>> Case 2: Moving all the 5 slot keys to its owner A',
    ],
    why: `Slot 5 belongs to A, and B should not have it open or hold keys of it. ${OUT_OF_REACH}`,
    steps: [
      'tell b that a owns 1 slot: 5',
      'make a the owner of 1 slot: 5',
      'open slot 5 at b (importing)',
      'bring the keys of slot 5 from b to a',
      'close slot 5 at b',
      'tell b that a owns 1 slot: 5',
      'tell c that a owns 1 slot: 5',
    ],
  },
  'goes to the node with most keys where three have some': {
    says: ['a owns it, 1 keys, to b', 'b, 1 keys, from a', 'c, 3 keys'],
    lines: [
      '*** Found keys about slot 5 in non-owner node B!',
      '*** Found keys about slot 5 in non-owner node C!',
      'Set as migrating in: A',
      'Set as importing in: B,C',
      ELECTION,
      '*** Configuring C as the slot owner',
      '>>> Case 2: Moving all the 5 slot keys to its owner C',
    ],
    why: `Slot 5 belongs to C, and A and B should not have it open or hold keys of it. ${OUT_OF_REACH}`,
    steps: [
      'tell a that c owns 1 slot: 5',
      'tell b that c owns 1 slot: 5',
      'make c the owner of 1 slot: 5',
      'open slot 5 at a (importing)',
      'open slot 5 at b (importing)',
      ...['a', 'b'].flatMap((importer) => [
        `bring the keys of slot 5 from ${importer} to c`,
        `close slot 5 at ${importer}`,
      ]),
      'tell a that c owns 1 slot: 5',
      'tell b that c owns 1 slot: 5',
    ],
  },
  'goes to the node with most keys where another would take it, too': {
    says: ['a owns it, 1 keys', 'b, 3 keys, from a', 'c from a'],
    lines: [
      '*** Found keys about slot 5 in non-owner node B!',
      'Set as importing in: A,B,C',
      ELECTION,
      '*** Configuring B as the slot owner',
      '>>> Case 2: Moving all the 5 slot keys to its owner B',
    ],
    why: `Slot 5 belongs to B, and A and C should not have it open or hold keys of it. ${OUT_OF_REACH}`,
    steps: [
      'tell a that b owns 1 slot: 5',
      'make b the owner of 1 slot: 5',
      'open slot 5 at a (importing)',
      'bring the keys of slot 5 from a to b',
      'close slot 5 at a',
      'bring the keys of slot 5 from c to b',
      'close slot 5 at c',
      'tell a that b owns 1 slot: 5',
      'tell c that b owns 1 slot: 5',
    ],
  },
  'goes to the node with most keys where another would give it away': {
    says: ['a owns it, 1 keys', 'b, 3 keys', 'c to b'],
    lines: [
      '*** Found keys about slot 5 in non-owner node B!',
      'Set as migrating in: C',
      'Set as importing in: A,B',
      ELECTION,
      '*** Configuring B as the slot owner',
      '>>> Case 2: Moving all the 5 slot keys to its owner B',
    ],
    why: `Slot 5 belongs to B, and A should not have it open or hold keys of it. ${OUT_OF_REACH}`,
    steps: [
      'tell a that b owns 1 slot: 5',
      'make b the owner of 1 slot: 5',
      'open slot 5 at a (importing)',
      'close slot 5 at c',
      'bring the keys of slot 5 from a to b',
      'close slot 5 at a',
      'tell a that b owns 1 slot: 5',
      'tell c that b owns 1 slot: 5',
    ],
  },
  'stays with the first of two that claim it and have equally many keys': {
    says: ['a owns it, 3 keys, to b', 'b owns it, 3 keys, from a'],
    lines: [
      'Set as migrating in: A',
      'Set as importing in: B',
      ELECTION,
      '*** Configuring A as the slot owner',
      '>>> Case 2: Moving all the 5 slot keys to its owner A',
    ],
    why: `Slot 5 belongs to A, and B should not have it open or hold keys of it. ${OUT_OF_REACH}`,
    steps: [
      'tell b that a owns 1 slot: 5',
      'make a the owner of 1 slot: 5',
      'open slot 5 at b (importing)',
      'bring the keys of slot 5 from b to a',
      'close slot 5 at b',
      'tell b that a owns 1 slot: 5',
    ],
  },
  'that nobody has goes to the node that would take it': {
    says: ['a to b', 'b from a', 'c'],
    lines: [
      'Set as migrating in: A',
      'Set as importing in: B',
      ELECTION,
      '*** Configuring B as the slot owner',
      '>>> Case 4: Closing slot 5 on A',
    ],
    why: 'Slot 5 belongs to B; no other node has keys of it. What is open elsewhere is closed.',
    steps: [
      'make b the owner of 1 slot: 5',
      'close slot 5 at a',
      'tell a that b owns 1 slot: 5',
      'tell c that b owns 1 slot: 5',
    ],
  },
}

describe('a slot that was left open', () => {
  it.each(Object.entries(SITUATIONS))('%s', (_, { says, lines, why, steps }) => {
    const risk = steps.some((step) => /^(move|bring) /.test(step))
      ? 'None: keys are moved one batch at a time, and one that is at both nodes with different values stops the repair.'
      : 'None: nothing is moved.'
    expect(inWords(planOpenSlot(5, factsOf(...says)))).toEqual({
      slots: [5],
      lines: ['>>> Fixing open slot 5', ...lines],
      why,
      risk,
      steps,
    })
  })
})
