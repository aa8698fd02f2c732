import { expect, it } from 'vitest'
import { WHOLE_BYTES } from '../../../src-main/keys/formats/limits.ts'
import { versionInTurns, versionOf } from '../../../src-main/keys/values/version.ts'

it.each([0, 1, 512 * 1024, 512 * 1024 + 1, WHOLE_BYTES, WHOLE_BYTES + 1])(
  'a value of %i bytes has the same version when it is hashed in turns',
  async (sizeBytes) => {
    const bytes = Buffer.alloc(sizeBytes, '\xff\x00a\r\n', 'latin1').toString('latin1')
    expect(await versionInTurns(bytes)).toBe(versionOf(bytes))
  },
)
