import { describe, it } from 'vitest'
import { isKindMissing, KIND_NAMES, type ServerKind } from '../../tools/support/server-kinds.ts'

/** A test for each kind, which `%s` names in the title. It is skipped where that server is missing. */
export function itOn<K extends ServerKind>(kinds: readonly K[], title: string, test: (kind: K) => Promise<void>): void {
  for (const kind of kinds) {
    const name = title.replace('%s', KIND_NAMES[kind])
    it.skipIf(isKindMissing(kind, name))(name, () => test(kind))
  }
}

/** The same for a suite. */
export function describeOn<K extends ServerKind>(kinds: readonly K[], title: string, suite: (kind: K) => void): void {
  for (const kind of kinds) {
    const name = title.replace('%s', KIND_NAMES[kind])
    describe.skipIf(isKindMissing(kind, name))(name, () => suite(kind))
  }
}
