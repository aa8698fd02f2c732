import { describe, expect, it } from 'vitest'
import { TribRefusal } from '../../../src-main/trib/refusal.ts'

describe('a refusal', () => {
  it.each([
    "ERR unknown command 'MIGRATE', with args beginning with: '10.0.0.1' '7000' '' '0' '5000' 'AUTH' 'secret' ",
    'ERR unknown command `MIGRATE`, with args beginning with: `10.0.0.1`, `7000`, ``, `0`, `5000`, `AUTH`, `secret`, ',
    "ERR Target instance replied with error: ERR unknown command 'RESTORE-ASKING', with args beginning with: 'key' '0' 'secret\nvalue' ",
  ])('does not repeat what was sent: %s', (reply) => {
    const { lines, message } = new TribRefusal('COMMAND_FAILED', [`[ERR] Node 10.0.0.2:7000 replied: ${reply}`])
    expect(lines[0]).toMatch(/^\[ERR\] Node 10\.0\.0\.2:7000 replied: ERR .*unknown command \S+$/)
    expect(lines[0] + message).not.toMatch(/secret|value|10\.0\.0\.1/)
  })
})
