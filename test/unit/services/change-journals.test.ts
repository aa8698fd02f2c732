import { expect, it } from 'vitest'
import { originOf } from '../../../src-main/trib/change/change-journals.ts'
import { shellLine } from '../../../src-main/trib/shell-line.ts'

it.each(['plain', "it's a 'secret' ", ''])(
  'the password "%s" in a journal of an earlier release is not shown',
  (password) => {
    const command = shellLine(['import', '--from-sentinel-pass', password, '--from-name', 'my shop', 'a:1'])
    expect(originOf({ plan: undefined, command }).command).toBe("slotscope trib import --from-name 'my shop' a:1")
  },
)
