import { describe, expect, it } from 'vitest'
import { NetworkPath } from '../../../../src-main/client/transport/network-path.ts'
import type { Progress, TribEvent } from '../../../../src-main/trib/api.ts'
import { parseTribArguments, plainWords } from '../../../../src-main/trib/command-line/arguments.ts'
import type { TribConsole } from '../../../../src-main/trib/command-line/console.ts'
import { FROM_PASS, FROM_USER, MOVE_OPTIONS } from '../../../../src-main/trib/command-line/options.ts'
import { importCommand } from '../../../../src-main/trib/command-line/import.ts'
import { TribSession } from '../../../../src-main/trib/command-line/session.ts'

const WORDS = { name: 'try', operands: '', summary: '', options: [FROM_USER, FROM_PASS, ...MOVE_OPTIONS] }
const SEED = { host: 'a', port: 1 }
const PROGRESS = {
  kind: 'progress',
  slotsDone: 1,
  slotCount: 2,
  keysDone: 3,
  keyCount: 4,
  keysPerSecond: 5,
  leftMs: undefined,
} as const
const SETTLING: TribEvent = { kind: 'settling', text: 'Soon', elapsedMs: 1 }

function sessionWith(options: string, own: Partial<TribConsole> = {}) {
  const lines: string[] = []
  const console: TribConsole = {
    print: (line) => void lines.push(line),
    problem: () => undefined,
    paint: (line) => `<${line}>`,
    ask: async () => undefined,
    onStop: () => () => undefined,
    env: {},
    ...own,
  }
  return {
    session: new TribSession(
      parseTribArguments(
        WORDS,
        options.split(' ').filter((word) => word !== ''),
      ),
      console,
    ),
    lines,
  }
}

describe('what a session prints', () => {
  it.each([
    ['', ['<>>> Go>', '<    1 of 2 slots, 3 of 4 keys, 5 keys/s>']],
    ['--json', ['{"kind":"step","text":"Go"}', JSON.stringify(PROGRESS), JSON.stringify(SETTLING)]],
  ])('is lines: "%s"', (options, expected) => {
    const { session, lines } = sessionWith(options)
    for (const event of [{ kind: 'step', text: 'Go' }, PROGRESS, SETTLING] as const) session.onEvent(event)
    expect(lines).toEqual(expected)
  })

  it('is shown in place where the console can', () => {
    const shown: Progress[] = []
    const { session, lines } = sessionWith('', { progress: (progress) => void shown.push(progress) })
    for (const event of [PROGRESS, SETTLING]) session.onEvent(event)
    expect([shown, lines]).toEqual([[PROGRESS], ['Soon']])
  })
})

describe('who logs in at the nodes', () => {
  const path = new NetworkPath({})
  const access = { credentials: { username: 'of', password: 'the console' }, path }

  it('is who the console says, unless options say otherwise', () => {
    expect(sessionWith('', { access }).session.access).toBe(access)
    expect(sessionWith('--pass own', { access }).session.access).toEqual({
      credentials: { username: undefined, password: 'own' },
      tls: undefined,
      path,
    })
    expect(sessionWith('', { env: { REDISCLI_AUTH: 'x' } }).session.access).toEqual({
      credentials: { username: undefined, password: 'x' },
      tls: undefined,
      path: undefined,
    })
  })

  it.each([
    ['', {}, undefined],
    ['--from-user ann', {}, { username: 'ann', password: '' }],
    ['--from-user ann --from-pass own', { SLOTSCOPE_FROM_AUTH: 'x' }, { username: 'ann', password: 'own' }],
    ['', { SLOTSCOPE_FROM_AUTH: 'x' }, { username: undefined, password: 'x' }],
    ['', { SLOTSCOPE_FROM_AUTH: '' }, undefined],
  ])('is somebody else at the server that keys come from: "%s" in %j', (options, env, credentials) => {
    const { sourceAccess } = sessionWith(options, { access, env }).session
    expect(sourceAccess.credentials).toEqual(credentials)
    expect(sourceAccess.path).not.toBe(path)
  })
})

describe('a change', () => {
  it('is told the options', () => {
    const { session } = sessionWith('--dry-run --journal-dir /there --timeout 5')
    expect(session.changeRequest(SEED)).toMatchObject({
      seed: SEED,
      journalFolder: '/there',
      settings: { migrateTimeoutMs: 5 },
      isDryRun: true,
      savePlan: undefined,
    })
    expect(sessionWith('').session.changeRequest(SEED)).toMatchObject({ isDryRun: false })
  })

  it.each([
    ['yes', true],
    [' yes\n', true],
    ['y', false],
    ['', false],
    [undefined, false],
  ])('is confirmed by nothing but a yes: %j', async (answer, isConfirmed) => {
    const { session } = sessionWith('', { ask: async () => answer })
    expect(await session.changeRequest(SEED).confirm?.('Really?')).toBe(isConfirmed)
  })

  it.each(['--yes', '--json'])('is not asked about with %s', (option) => {
    const { session } = sessionWith(option)
    expect([session.isInteractive, session.changeRequest(SEED).confirm]).toEqual([false, undefined])
  })

  it('can be stopped from when its journal is there until it ends', () => {
    const stops: (() => void)[] = []
    let listening = 0
    const onStop = (stop: () => void): (() => void) => {
      stops.push(stop)
      listening++
      return () => void listening--
    }
    const { session } = sessionWith('', { onStop })
    session.onEvent({ kind: 'step', text: 'Go' })
    expect(listening).toBe(0)
    for (const operationId of ['fix-1', 'fix-2']) session.onEvent({ kind: 'journal', operationId, path: '/x' })
    expect([listening, session.signal.aborted]).toEqual([1, false])
    stops.at(-1)!()
    session.close()
    expect([listening, session.signal.aborted, session.changeRequest(SEED).signal?.aborted]).toEqual([0, true, true])
  })
})

it('no password is part of the command line that a journal keeps', () => {
  const secrets = importCommand.options
    .filter(({ name, takesValue }) => takesValue && name.endsWith('pass'))
    .flatMap(({ spellings }) => [spellings[0]!, 'secret'])
  expect(secrets).toContain('--from-sentinel-pass')
  expect(plainWords(parseTribArguments(importCommand, ['--live', '--pass', 'secret', ...secrets, 'a:1']))).toEqual([
    'import',
    '--live',
    'a:1',
  ])
})
