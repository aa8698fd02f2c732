import { Seeded } from '../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../tools/support/people-data/people-keys.ts'

const OPTIONS = { slots: [9252, 5], databases: 1, hasFieldExpiry: false, nowMs: 0, keyCount: 60 }

/** Names of keys as people have them, as bytes. */
export const PEOPLE_NAMES: readonly string[] = drawPeopleKeys(new Seeded(7), OPTIONS).map(({ name }) =>
  name.toString('latin1'),
)
