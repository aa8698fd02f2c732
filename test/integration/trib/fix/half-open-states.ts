import type { BrokenState } from './broken-states.ts'
import { KEYS, TAG } from './slot-lab.ts'

export const HALF_OPEN: readonly BrokenState[] = [
  { name: 'migrating only', break: (lab) => lab.set('o', 'migrating', 'a'), says: 'Case 4: Closing slot' },
  {
    name: 'migrating only, an empty slot',
    break: async (lab) => {
      await lab.empty()
      await lab.set('o', 'migrating', 'a')
    },
  },
  { name: 'importing only, no keys', break: (lab) => lab.set('a', 'importing', 'o'), says: 'Case 2: Moving all the' },
  {
    name: 'importing only, an empty slot',
    break: async (lab) => {
      await lab.empty()
      await lab.set('a', 'importing', 'o')
    },
  },
  {
    name: 'importing at two nodes',
    break: async (lab) => {
      await lab.set('a', 'importing', 'o')
      await lab.set('b', 'importing', 'o')
    },
  },
  {
    name: 'importing at two nodes, each from the other',
    break: async (lab) => {
      await lab.set('a', 'importing', 'b')
      await lab.set('b', 'importing', 'a')
    },
  },
  { name: 'both ends open, nothing moved', break: (lab) => lab.open(), says: 'Case 1: Moving slot' },
  {
    name: 'both ends open, an empty slot',
    break: async (lab) => {
      await lab.empty()
      await lab.open()
    },
  },
  {
    name: 'both ends open, one key moved',
    break: async (lab) => {
      await lab.open()
      await lab.migrate(1)
    },
  },
  {
    name: 'both ends open, half the keys moved',
    break: async (lab) => {
      await lab.open()
      await lab.migrate(6)
    },
  },
  {
    name: 'both ends open, half the keys moved, and the target is full',
    break: async (lab) => {
      await lab.open()
      await lab.migrate(6)
      await lab.at('a', 'config', 'set', 'maxmemory', 1)
    },
  },
  {
    name: 'both ends open, half the keys moved, and one is too big to follow',
    break: async (lab) => {
      await lab.at('o', 'setrange', `${TAG}:big`, 50_000_000, 'x')
      lab.extraKeys = 1
      await lab.open()
      await lab.migrate(6)
    },
  },
  {
    name: 'both ends open, all keys moved',
    break: async (lab) => {
      await lab.open()
      await lab.migrate(KEYS)
    },
  },
  {
    name: 'both ends open, a new key written at the target',
    break: async (lab) => {
      await lab.open()
      await lab.asking('a', 'set', `${TAG}:new`, 'x')
      lab.extraKeys = 1
    },
  },
  {
    name: 'both ends open, and a third importing',
    break: async (lab) => {
      await lab.open()
      await lab.set('b', 'importing', 'o')
    },
    says: 'Case 3',
  },
  {
    name: 'migrating to one, another importing',
    break: async (lab) => {
      await lab.set('o', 'migrating', 'a')
      await lab.set('b', 'importing', 'o')
    },
  },
  {
    name: 'migrating to one, another importing with keys',
    break: async (lab) => {
      await lab.open('b')
      await lab.migrate(3, { to: 'b' })
      await lab.set('o', 'migrating', 'a')
    },
  },
  {
    name: 'migrating to one, two others importing, none of them it',
    break: async (lab) => {
      await lab.set('o', 'migrating', 'a')
      await lab.set('a', 'importing', 'b')
      await lab.set('b', 'importing', 'a')
    },
  },
  { name: 'importing from the wrong node', break: (lab) => lab.set('a', 'importing', 'b') },
  {
    name: 'importing from the wrong node, with keys',
    break: async (lab) => {
      await lab.open()
      await lab.migrate(3)
      await lab.stable('o')
      await lab.set('a', 'importing', 'b')
    },
  },
]
