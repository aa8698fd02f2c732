import { describe, expect, it } from 'vitest'
import { ConnectFailure, type ConnectFailureReason } from '../../../src-main/client/connect-failure.ts'
import { connectFailureLine } from '../../../src-main/terminal/connect-failure-line.ts'
import { isSecretLine, readLineCommand, type LineCommand } from '../../../src-main/terminal/line-command.ts'
import { progressText, ProgressLine } from '../../../src-main/terminal/progress-line.ts'

const say = (text: string): LineCommand => ({ kind: 'say', text })
const command = (line: string, repeat = 1): LineCommand => ({ kind: 'command', args: line.split(' '), repeat })
const REPEAT = say('Invalid redis-cli repeat command option value.')
const FORMATS = say('Formats are: redis-cli, json, quoted-json, raw, csv, table')
const TARGETS = say('Targets are: node, masters, replicas, all')

describe('a line at the prompt', () => {
  it.each<[string, LineCommand]>([
    ['', { kind: 'nothing' }],
    ['  ', { kind: 'nothing' }],
    ['get "open', say('Invalid argument(s)')],
    ['get k', command('get k')],
    ['set "a b" \'c\'', { kind: 'command', args: ['set', 'a b', 'c'], repeat: 1 }],
    ['3 ping', command('ping', 3)],
    ['+2 ping x', command('ping x', 2)],
    ['5', command('5')],
    ['0 ping', REPEAT],
    ['-1 ping', REPEAT],
    ['99999999999999999999 ping', REPEAT],
    ['quit', { kind: 'quit' }],
    ['EXIT now', { kind: 'quit' }],
    ['clear', { kind: 'clear' }],
    ['clear x', command('clear x')],
    ['restart', say("Use 'restart' only in Lua debugging mode.")],
    ['connect redis-2 7001', { kind: 'connect', host: 'redis-2', port: 7001 }],
    ['connect redis-2 65535', { kind: 'connect', host: 'redis-2', port: 65535 }],
    ['connect redis-2', command('connect redis-2')],
    ['connect redis-2 0', say("Invalid port '0'")],
    ['connect redis-2 65536', say("Invalid port '65536'")],
    ['connect redis-2 x1', say("Invalid port 'x1'")],
    [':set hints', { kind: 'hints', shown: true }],
    [':SET NoHints', { kind: 'hints', shown: false }],
    [':set format JSON', { kind: 'mode', mode: 'json' }],
    [':set format xml', FORMATS],
    [':set format', FORMATS],
    [':set target Masters', { kind: 'target', target: 'masters' }],
    [':set target node', { kind: 'target', target: 'node' }],
    [':set target', TARGETS],
    [':set target some', TARGETS],
    [':set colour', say("unknown redis-cli preference 'colour'")],
    [':set', say("unknown redis-cli internal command ':set'")],
    [':get x', say("unknown redis-cli internal command ':get'")],
    [':node ping', say("unknown redis-cli internal command ':node'")],
    [':Masters config get x', { kind: 'several', target: 'masters', args: ['config', 'get', 'x'] }],
    [':all ping', { kind: 'several', target: 'all', args: ['ping'] }],
    [':replicas', say('Give a command after :replicas, such as :replicas DBSIZE')],
    ['trib check', { kind: 'trib', args: ['check'] }],
    [':TRIB', { kind: 'trib', args: [] }],
    ['slotscope trib info "a b"', { kind: 'trib', args: ['info', 'a b'] }],
    ['slotscope cli', command('slotscope cli')],
    ['tribe', command('tribe')],
  ])('is read as redis-cli reads it, with our own words: %s', (line, read) => {
    expect(readLineCommand(line)).toEqual(read)
  })

  it.each([
    ['auth secret', true],
    [':all auth secret', true],
    ['trib check -a secret', true],
    ['trib check', false],
    ['get k', false],
    [':all get k', false],
    ['auth "secret', true],
    ['get "k', false],
    ['connect h 1', false],
    ['trib check --pass "secret', true],
    ["config set requirepass 'x", true],
  ])('is kept out of the history where it has a password: %s (%s)', (line, isSecret) => {
    expect(isSecretLine(readLineCommand(line), line)).toBe(isSecret)
  })
})

describe('a connection that fails', () => {
  const line = (reason: ConnectFailureReason, detail: string, host = 'redis-1'): string =>
    connectFailureLine(new ConnectFailure(reason, { host, port: 6379 }, detail))

  it.each<[ConnectFailureReason, string, string]>([
    ['unreachable', 'Connection refused', 'Could not connect to Redis at redis-1:6379: Connection refused'],
    ['timeout', 'Connection timed out', 'Could not connect to Redis at redis-1:6379: Connection timed out'],
    [
      'tls',
      'TLS: its certificate has expired',
      'Could not connect to Redis at redis-1:6379: TLS: its certificate has expired',
    ],
    ['lost', 'Server closed the connection', 'Error: Server closed the connection'],
    ['not-redis', 'unknown type H', 'Error: Protocol error, unknown type H'],
    ['no-auth', 'NOAUTH x', 'AUTH failed: NOAUTH x'],
    ['wrong-password', 'WRONGPASS x', 'AUTH failed: WRONGPASS x'],
    ['refused', 'ERR x', 'Error: ERR x'],
    ['no-permission', 'NOPERM x', 'Error: NOPERM x'],
    ['not-a-cluster', 'ERR x', 'Error: ERR x'],
  ])("is told in redis-cli's words (%s)", (reason, detail, text) => {
    expect(line(reason, detail)).toBe(text)
  })

  it('names a socket by its path alone; what is no such failure is none of its words', () => {
    expect(line('unreachable', 'x', '/run/redis.sock')).toBe('Could not connect to Redis at /run/redis.sock: x')
    expect(() => connectFailureLine(new TypeError('a bug'))).toThrow('a bug')
  })
})

describe('how far the moving of slots has come', () => {
  const progress = { slotsDone: 4, slotCount: 10, keysDone: 1200, keyCount: 3000, keysPerSecond: 812, leftMs: 1500 }

  it('goes by keys, or by slots where there are none', () => {
    expect(progressText(progress)).toBe(
      `[${'█'.repeat(8)}${'░'.repeat(12)}]  40%  4 of 10 slots, 1200 of 3000 keys, 812 keys/s, about 2 s left`,
    )
    expect(progressText({ ...progress, slotsDone: 5, keysDone: 0, keyCount: 0, leftMs: undefined })).toBe(
      `[${'█'.repeat(10)}${'░'.repeat(10)}]  50%  5 of 10 slots, 0 of 0 keys, 812 keys/s`,
    )
    expect(progressText({ ...progress, keysDone: 3500 })).toMatch(/^\[█{20}\] 100% /)
    expect(progressText({ ...progress, slotsDone: 0, slotCount: 0, keysDone: 0, keyCount: 0 })).toMatch(
      /^\[░{20}\] {3}0% /,
    )
  })

  it('is one row, drawn over itself and gone in the end', () => {
    const line = new ProgressLine(() => 11)
    expect([line.hide(), line.redraw(), line.end()]).toEqual(['', '', ''])
    expect([line.show(progress), line.redraw(), line.show({ ...progress, keysDone: 3000 })]).toEqual([
      '[████████░',
      '[████████░',
      '\r\x1b[J[█████████',
    ])
    expect([line.hide(), line.end(), line.redraw()]).toEqual(['\r\x1b[J', '\r\x1b[J', ''])
    expect(new ProgressLine(() => 1).show(progress)).toBe('[')
  })
})
