import { existsSync } from 'node:fs'
import { expect, it } from 'vitest'
import { builtSlotscope, run } from '../../tools/support/program.ts'

it.skipIf(!existsSync('/dev/full')).each([['--help'], ['trib', 'help']])(
  'fails if the output of %s cannot be written',
  async (...words) => {
    expect(
      await run('sh', ['-c', '"$@" > /dev/full', 'sh', process.execPath, builtSlotscope(), ...words]),
    ).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^slotscope: the output can't be written: ENOSPC.*\n$/),
    })
  },
)
