import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { environmentWith } from '../../tools/support/other-nodes.ts'
import { isMissing } from '../../tools/support/program.ts'
import { byTier } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { FILES_OF_A_SUITE, PROJECT_FILES } from './installed/project-files.ts'
import { packInto, ROOT } from './installed/tarball.ts'

/*
 * Slotscope from its tarball in an empty project, under the real test runners. Everything runs in a network of its own, with a home and a
 * temporary folder of its own. So every socket, process and file there is one that it has left.
 */

const WHAT = 'test suites with the installed package'
const NETWORK = `slotscope-suites-${process.pid}`
const JEST = 'jest@30.5.2'
const VITEST = ['node_modules/vitest/vitest.mjs', 'run', '--testTimeout=100000']
const LONG_MS = 600_000
/** The first ten meet both engines and each fault. */
const SANDBOXES_IN_A_ROW = byTier(10, 50)

interface Turn {
  readonly suite: string
  readonly worker: string
  readonly port: number
  readonly fromMs: number
  readonly toMs: number
}

let folder: string
let project: string
let environment: Record<string, string>

const ip = (...args: string[]): string => execFileSync('ip', args, { encoding: 'utf8' })
const lines = (text: string): string[] => text.split('\n').filter((line) => line !== '')
const ourVersionOf = (name: string): string =>
  `${name}@${(JSON.parse(readFileSync(join(ROOT, 'node_modules', name, 'package.json'), 'utf8')) as { version: string }).version}`
const filesOf = (runner: string): string[] => FILES_OF_A_SUITE.map((file) => `${runner}/${file}.test.mjs`)

/** Starts Node in the project, in a process group of its own as a shell does. */
function startNode(
  args: readonly string[],
  env: Record<string, string> = {},
): { pid: number; ended: Promise<{ code: number | null; output: string }> } {
  const places = { HOME: join(folder, 'home'), SLOTSCOPE_HOME: join(folder, 'home'), TMPDIR: join(folder, 'tmp') }
  const child = spawn('ip', ['netns', 'exec', NETWORK, 'node', ...args], {
    cwd: project,
    env: { ...environment, ...places, NO_COLOR: '1', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (output += text))
  return { pid: child.pid!, ended: new Promise((resolve) => child.once('close', (code) => resolve({ code, output }))) }
}

async function runNode(...args: Parameters<typeof startNode>): Promise<string> {
  const { code, output } = await startNode(...args).ended
  expect(code, output).toBe(0)
  return output
}

function leftBehind(): Record<'processes' | 'sockets' | 'files', string[]> {
  // vitest keeps a token in the home folder, and leaves its transformed files in the temporary one.
  const isVitests = (name: string): boolean =>
    /^(home\/\.local|tmp\/[\w-]{21}(\/|$))/.test(name) && !name.includes('slotscope')
  const files = ['home', 'tmp'].flatMap((place) =>
    readdirSync(join(folder, place), { recursive: true, encoding: 'utf8' }).map((name) => `${place}/${name}`),
  )
  return {
    processes: lines(ip('netns', 'pids', NETWORK)),
    sockets: lines(ip('netns', 'exec', NETWORK, 'ss', '-Hlntux')),
    files: files.filter((name) => name !== 'home/sandboxes' && !isVitests(name)),
  }
}

const NOTHING = { processes: [], sockets: [], files: [] }

/** The wait is shorter than the time after which an idle lender ends by itself. */
async function expectNothingLeft(): Promise<void> {
  await expect.poll(leftBehind, { timeout: 20_000, interval: 100 }).toEqual(NOTHING)
}

describe.skipIf(process.platform !== 'linux' || lacksNamespaces(WHAT) || isMissing('redis-server', WHAT))(
  'Slotscope in the tests of an empty project',
  { timeout: LONG_MS },
  () => {
    beforeAll(() => {
      folder = mkdtempSync(join(tmpdir(), 'slotscope-suites-'))
      project = join(folder, 'project')
      for (const [name, text] of Object.entries(PROJECT_FILES)) {
        mkdirSync(dirname(join(project, name)), { recursive: true })
        writeFileSync(join(project, name), text)
      }
      environment = environmentWith(dirname(process.execPath))
      const packages = [packInto(folder), JEST, ...['vitest', 'ioredis', '@types/node'].map(ourVersionOf)]
      execFileSync(
        'npm',
        ['install', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error', ...packages],
        { cwd: project, env: environment },
      )
      ip('netns', 'add', NETWORK)
      ip('-n', NETWORK, 'link', 'set', 'lo', 'up')
    }, LONG_MS)
    afterAll(() => {
      rmSync(folder, { recursive: true, force: true })
      ip('netns', 'del', NETWORK)
    })
    beforeEach(() => {
      for (const place of ['home', 'tmp']) mkdirSync(join(folder, place))
    })
    afterEach(() => {
      for (const pid of leftBehind().processes) process.kill(Number(pid), 'SIGKILL')
      for (const path of ['home', 'tmp', 'project/turns.jsonl', 'project/waiting'])
        rmSync(join(folder, path), { recursive: true, force: true })
    })

    it(`${SANDBOXES_IN_A_ROW} sandboxes in a row leave no port, file, timer or process`, async () => {
      const { ports, afterTwo, afterLast } = JSON.parse(
        await runNode(['in-a-row.mjs', String(SANDBOXES_IN_A_ROW)]),
      ) as {
        ports: number[]
      } & Record<'afterTwo' | 'afterLast', object>
      expect(ports).toEqual([7000])
      expect(afterLast).toEqual({
        ...afterTwo,
        timers: [],
        workers: 0,
        children: '',
        sockets: '',
        files: ['sandboxes'],
      })
      expect(leftBehind()).toEqual(NOTHING)
    })

    it('four suites in parallel each share one cluster between their files, and leave nothing', async () => {
      const before = readdirSync(project)
      const outputs = await Promise.all([
        runNode([...VITEST, '--dir=vitest', '--maxWorkers=3', '--pool=forks'], { SUITE: 'vitest in processes' }),
        runNode([...VITEST, '--dir=vitest', '--maxWorkers=3', '--pool=threads'], { SUITE: 'vitest in threads' }),
        runNode(['node_modules/jest/bin/jest.js', '--roots=jest', '--maxWorkers=3'], { SUITE: 'jest' }),
        runNode(['--test', '--test-concurrency=3', ...filesOf('node')], { SUITE: 'node:test' }),
      ])
      for (const output of outputs) expect(output).toMatch(/12 passed|pass 12/)

      const turns = lines(readFileSync(join(project, 'turns.jsonl'), 'utf8')).map((line) => JSON.parse(line) as Turn)
      const suites = [...Map.groupBy(turns, ({ suite }) => suite).values()]
      expect(
        suites.map((own) => [
          own.length,
          new Set(own.map(({ port }) => port)).size,
          new Set(own.map(({ worker }) => worker)).size,
        ]),
      ).toEqual(Array(4).fill([3, 1, 3]))
      const overlapping = turns.flatMap((one, index) =>
        turns
          .slice(0, index)
          .filter((other) => one.fromMs < other.toMs && other.fromMs < one.toMs)
          .map((other) => [one, other] as const),
      )
      expect(overlapping).not.toEqual([])
      expect(overlapping.filter(([one, other]) => Math.abs(one.port - other.port) < 6)).toEqual([])
      await expectNothingLeft()
      expect(readdirSync(project).filter((name) => !before.includes(name))).toEqual(['turns.jsonl'])
    })

    it.each([
      ['vitest', [...VITEST, '--config=with-teardown.config.mjs', '--dir=vitest', 'one']],
      [
        'jest',
        ['node_modules/jest/bin/jest.js', '--roots=jest', '--globalTeardown=./teardown.cjs', '--detectOpenHandles'],
      ],
    ])('with a global teardown, everything is gone when %s ends', async (_runner, args) => {
      expect(await runNode(args)).not.toMatch(/open handle/)
      expect(leftBehind()).toEqual(NOTHING)
    })

    it('a file runs alone, and subtests keep the keys of their test', async () => {
      expect(await runNode(['--test-reporter=tap', 'subtests.mjs'])).toMatch(/pass 6\n.*fail 0/)
      await expectNothingLeft()
    })

    const ENDLESS = {
      vitest: [...VITEST, '--dir=endless-vitest'],
      jest: ['node_modules/jest/bin/jest.js', '--roots=endless-jest'],
      'node:test': ['--test', 'endless-node/endless.test.mjs'],
    }
    it.each(
      Object.entries(ENDLESS).flatMap(([runner, args]) => [
        { runner, args, signal: 'SIGINT', engine: 'embedded' },
        { runner, args, signal: 'SIGKILL', engine: 'redis-server' },
      ]),
    )(
      '$signal to $runner in the middle of a test leaves nothing of $engine nodes',
      async ({ args, signal, engine }) => {
        const { pid, ended } = startNode(args, { ENGINE: engine })
        await until('the test runs', () => existsSync(join(project, 'waiting')), 100_000)
        for (const found of Object.values(leftBehind())) expect(found).not.toEqual([])
        process.kill(-pid, signal)
        await ended
        await expectNothingLeft()
      },
    )

    it('has types that fit each runner, as ES module and as CommonJS', async () => {
      const options = [
        '--noEmit',
        '--strict',
        '--skipLibCheck',
        '--module',
        'node16',
        '--target',
        'es2022',
        '--types',
        'node',
      ]
      const files = readdirSync(join(project, 'typed')).map((name) => `typed/${name}`)
      expect(await runNode([join(ROOT, 'node_modules/typescript-native/bin/tsc'), ...options, ...files])).toBe('')
    })
  },
)
