import { describe, expect, it } from 'vitest'
import { tryVersions } from '../../tools/servers/kind-run.ts'
import { backupAndRestore } from '../../tools/servers/operations/data.ts'
import { failover } from '../../tools/servers/operations/failover.ts'
import { add } from '../../tools/servers/operations/membership.ts'
import { reshard } from '../../tools/servers/operations/slots.ts'
import { CONDA_KINDS, isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { IS_FULL, variants } from '../../tools/support/tier.ts'

/** A part of the table of `npm run servers`. `npm test` tries each operation on one kind. */
const PARTS = [
  { operation: add, quickKind: 'redis-7.2' },
  { operation: reshard, quickKind: 'redis-8.6' },
  { operation: failover, quickKind: 'redis-6.2' },
  { operation: backupAndRestore, quickKind: 'redis-8.8' },
] as const

describe('the short story of a cluster, with the newest types of its server', { timeout: 240_000 }, () => {
  for (const kind of variants(CONDA_KINDS, ...PARTS.map(({ quickKind }) => quickKind))) {
    const operations = PARTS.filter(({ quickKind }) => IS_FULL || quickKind === kind).map(({ operation }) => operation)
    it.skipIf(isKindMissing(kind, 'the short story of a cluster'))(
      `keeps every key and function on ${KIND_NAMES[kind]}: ${operations.map(({ name }) => name).join(', ')}`,
      async () => {
        const outcomes = await tryVersions({ from: kind, to: kind }, operations)
        expect(outcomes.map(({ operation, refusal, complaints }) => ({ operation, refusal, complaints }))).toEqual(
          operations.map(({ name }) => ({ operation: name, refusal: undefined, complaints: [] })),
        )
      },
    )
  }
})
