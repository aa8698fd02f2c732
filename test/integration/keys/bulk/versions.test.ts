import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ALL_REAL_KINDS, isKindMissing, KIND_NAMES, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { BulkLab, type Standalone } from './bulk-lab.ts'
import { contentsOf, writeLargeKeys, writeSmallKeys } from './hostile-keys.ts'
import { variants } from '../../../tools/support/tier.ts'

const NEWEST = 'redis-8.8'
const KINDS = variants(['slotscope', ...ALL_REAL_KINDS], 'redis-6.2')

/** Without the counters of streams, which Redis 6.2 doesn't have. */
async function sharedContents({ client }: Standalone): Promise<unknown> {
  const contents = [...(await contentsOf([client]))].map(
    ([key, held]) =>
      [
        key,
        JSON.stringify(held, (name, value: unknown) => (name === 'state' ? (value as unknown[])[0] : value)),
      ] as const,
  )
  return new Map(contents)
}

describe.skipIf([NEWEST, ...KINDS].some((kind) => isKindMissing(kind as ServerKind, 'bulk work between versions')))(
  'keys go to Redis 8.8 and back',
  () => {
    let lab: BulkLab
    let newest: Standalone
    beforeAll(async () => {
      lab = await BulkLab.open()
      newest = await lab.standalone(NEWEST)
    })
    afterAll(() => lab.close())

    for (const kind of KINDS) {
      it(`from ${KIND_NAMES[kind]}, by file and by copy`, async () => {
        const other = await lab.standalone(kind)
        const keyCount = (await writeSmallKeys(other.client)) + (await writeLargeKeys(other.client))
        const original = await sharedContents(other)
        for (const [from, to, byFile] of [
          [other, newest, true],
          [newest, other, false],
          [other, newest, false],
          [newest, other, true],
        ] as const) {
          await to.client.flushall()
          const job = byFile
            ? await lab.import(to.id, (await lab.export(from.id)).file)
            : await lab.copy(from.id, to.id)
          expect([await lab.reasons(job), job.remarks.filter(({ isGap }) => isGap), job.state, job.total.done]).toEqual(
            [[], [], 'complete', keyCount],
          )
          expect(await sharedContents(to)).toEqual(original)
        }
      })
    }
  },
)
