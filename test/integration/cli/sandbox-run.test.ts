import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { builtSlotscope, isMissing, slotscope, start, startSlotscope } from '../../tools/support/program.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'

const SMALL = ['--mode', 'replication', '--replicas', '1']
const PRINTS_ENV = [process.execPath, '-p', 'JSON.stringify(process.env)']

let home: string
let env: Record<string, string>

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'slotscope-run-'))
  env = { SLOTSCOPE_HOME: home }
  // Registered first, so it runs after whatever a test has to stop.
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
})

const sandbox = (...args: string[]) => slotscope(['sandbox', ...args], { env })
const folders = () => (existsSync(join(home, 'sandboxes')) ? readdirSync(join(home, 'sandboxes')) : [])

/** Everything that this test has started has inherited its data folder's name. */
function processes(): string[] {
  const read = (path) => {
    try {
      return readFileSync(path, 'latin1')
    } catch {
      return ''
    }
  }
  return readdirSync('/proc').filter((pid) => read(`/proc/${pid}/environ`).includes(`SLOTSCOPE_HOME=${home}\0`))
}

async function untilNothingIsLeft(): Promise<void> {
  await until('no process is left', () => processes().length === 0, 30_000)
  expect(folders()).toEqual([])
}

describe('sandbox run', () => {
  it('leads the command to a cluster, and exits with its code', async () => {
    const script = `"$0" "$1" cli -c -u "$REDIS_URL" incr visits; echo "$SLOTSCOPE_NODES" "$2"; read line; echo "$line"; exit 7`
    const words = ['sandbox', 'run', '--', 'sh', '-c', script, process.execPath, builtSlotscope(), '--port $HOME']
    expect(await slotscope(words, { env, input: 'typed\n' })).toEqual({
      code: 7,
      stdout: expect.stringMatching(/^1\n(127\.0\.0\.1:\d+[, ]){6}--port \$HOME\ntyped\n$/),
      stderr: '',
    })
  })

  it('gives the sentinels, the password and the TLS files, and passes on none of another sandbox', async () => {
    const secured = await sandbox(
      'run',
      '--mode',
      'sentinel',
      '--tls',
      '--password',
      'p@ss/1',
      '--name',
      'shop',
      '--',
      ...PRINTS_ENV,
    )
    const given = JSON.parse(secured.stdout)
    expect(given).toMatchObject({
      SLOTSCOPE_SANDBOX: 'shop',
      REDIS_URL: `rediss://default:p%40ss%2F1@${given.SLOTSCOPE_NODES.split(',')[0]}`,
      SLOTSCOPE_SENTINELS: expect.stringMatching(/^(127\.0\.0\.1:\d+,?){3}$/),
      SLOTSCOPE_PRIMARY_NAME: 'mymaster',
      SLOTSCOPE_PASSWORD: 'p@ss/1',
      SLOTSCOPE_TLS_CA: expect.stringContaining(home),
    })
    const plain = JSON.parse(
      (await slotscope(['sandbox', 'run', ...SMALL, '--', ...PRINTS_ENV], { env: given })).stdout,
    )
    expect([plain.SLOTSCOPE_SENTINELS, plain.REDISCLI_AUTH, plain.SLOTSCOPE_TLS_CA]).toEqual([
      undefined,
      undefined,
      undefined,
    ])
  })

  it('gives the password that an ACL file has for the default user', async () => {
    const file = join(home, 'users.acl')
    writeFileSync(file, 'user app on >other ~* +@all\nuser default on >old >new <old ~* +@all\n')
    const ping = ['sh', '-c', 'redis-cli --no-auth-warning -u "$REDIS_URL" ping; echo "$SLOTSCOPE_PASSWORD"']
    expect(await sandbox('run', ...SMALL, '--acl', file, '--', ...ping)).toMatchObject({
      code: 0,
      stdout: 'PONG\nnew\n',
    })
  })

  it.each([
    [[...SMALL, '--', 'no-such-program'], 127, 'cannot run no-such-program'],
    [[...SMALL, '--', './README.md'], 126, 'cannot run ./README.md'],
    [[...SMALL, '--', './README.md/x'], 126, 'cannot run ./README.md/x'],
    [[...SMALL, '--', ''], 127, 'whose name is empty'],
    [['--masters', '2', '--', 'true'], 2, 'at least 3'],
    [['--json', '--', 'true'], 2, "unknown option '--json'"],
    [[], 2, 'missing required argument'],
  ])('says why it does not run %j', async (args, code, reason) => {
    expect(await sandbox('run', ...args)).toMatchObject({ code, stderr: expect.stringContaining(reason) })
    await untilNothingIsLeft()
  })

  const ENDINGS = [
    ['command', 'SIGUSR1', 3],
    ['command', 'SIGINT', 130],
    ['command', 'SIGKILL', 137],
    ['slotscope', 'SIGINT', 130],
    ['slotscope', 'SIGKILL', null],
  ]
  describe.skipIf(isMissing('redis-server', 'sandbox run on real servers')).each(['embedded', 'redis-server'])(
    'on %s',
    (engine) => {
      it.each(ENDINGS)(
        'leaves nothing when the %s gets %s',
        { repeats: IS_FULL ? 4 : 0 },
        async (whom, signal, code) => {
          const script = 'trap "exit 3" USR1; sleep 600 & echo "$$ $SLOTSCOPE_NODES"; wait'
          const running = startSlotscope(['sandbox', 'run', ...SMALL, '--engine', engine, '--', 'sh', '-c', script], {
            env,
          })
          onTestFinished(() => void running.child.kill('SIGKILL'))
          const exited = new Promise((resolve) => running.child.once('exit', resolve))
          const [, pid, nodes] = await until(
            'the command runs',
            () => /^(\d+) (\S+)\n/.exec(running.output()) ?? false,
            60_000,
          )
          expect(processes().length).toBeGreaterThan(3)
          process.kill(whom === 'command' ? Number(pid) : running.pid, signal)
          expect(await exited).toBe(code)
          await untilNothingIsLeft()
          // Other tests may have taken the ports by now, so it is asked who answers there.
          for (const node of nodes.split(',')) {
            const { stdout } = await slotscope(['cli', '-t', '1', '-u', `redis://${node}`, 'config', 'get', 'dir'], {
              timeoutMs: 5000,
            })
            expect(stdout).not.toContain(home)
          }
        },
      )
    },
  )
})

describe('sandbox up', () => {
  it('--detach returns when it is ready, and says why a second one does not start', async () => {
    const first = await sandbox('up', ...SMALL, '--detach', '--name', 'shop', '--json', '--password', 'sesame')
    const { pid, nodes } = JSON.parse(first.stdout)
    onTestFinished(() => processes().forEach((each) => process.kill(Number(each), 'SIGKILL')))
    expect(readFileSync(`/proc/${pid}/cmdline`, 'utf8')).not.toContain('sesame')
    expect(
      await slotscope(['cli', '-p', String(nodes[0].port), 'ping'], { env: { REDISCLI_AUTH: 'sesame' } }),
    ).toMatchObject({ stdout: 'PONG\n' })
    expect(await sandbox('up', '--detach', '--name', 'shop')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`${pid}`),
    })
    expect([
      first.code,
      (await sandbox('up', '--detach', '--masters', '2')).code,
      (await sandbox('stop', 'shop')).code,
    ]).toEqual([0, 2, 0])
    await untilNothingIsLeft()
  })

  it.each([[''], ['--detach']])('--end-with-parent %s ends when its parent is killed', async (flag) => {
    const script = `"$0" "$1" sandbox up ${SMALL.join(' ')} --end-with-parent ${flag}; exec sleep 600`
    const parent = start('sh', ['-c', script, process.execPath, builtSlotscope()], { env })
    await until('it is ready', () => parent.output().includes('is ready'), 60_000)
    await parent.stop('SIGKILL')
    await untilNothingIsLeft()
  })
})

it('sandbox clean removes what a killed sandbox has left, and nothing else', async () => {
  const all = [['killed'], ['kept', '--keep'], ['running']].map((args) =>
    startSlotscope(['sandbox', 'up', ...SMALL, '--name', ...args], { env }),
  )
  onTestFinished(() => Promise.all(all.map((each) => each.stop())))
  await until('they are ready', () => all.every((each) => each.output().includes('is ready')), 60_000)
  await Promise.all(all.slice(0, 2).map((each) => each.stop('SIGKILL')))
  // As a sandbox of another container looks from here.
  writeFileSync(join(home, 'sandboxes/running/lock.json'), JSON.stringify({ pid: all[0].pid }))
  for (const name of ['damaged', 'notes']) mkdirSync(join(home, 'sandboxes', name))
  writeFileSync(join(home, 'sandboxes/damaged/sandbox.json'), '{"name": "dam')
  expect([(await sandbox('clean')).stdout, folders()]).toEqual([
    expect.stringMatching(/^damaged: not removed.*\nkilled: removed\n$/),
    ['damaged', 'kept', 'notes', 'running'],
  ])
})

it.skipIf(isMissing('redis-server', 'left real servers'))(
  'sandbox clean ends a left server that is paused',
  async () => {
    const up = startSlotscope(['sandbox', 'up', ...SMALL, '--engine', 'redis-server', '--name', 'left'], { env })
    onTestFinished(() => up.stop())
    await until('it is ready', () => up.output().includes('is ready'), 60_000)
    const named = (name) => processes().filter((pid) => readFileSync(`/proc/${pid}/comm`, 'latin1') === `${name}\n`)
    const port = JSON.parse((await sandbox('list', '--json')).stdout).ports[0]
    const pid = Number(/process_id:(\d+)/.exec((await slotscope(['cli', '-p', String(port), 'info'])).stdout)[1])
    process.kill(pid, 'SIGSTOP')
    for (const guard of named('sh')) process.kill(Number(guard), 'SIGKILL')
    await up.stop('SIGKILL')
    expect((await sandbox('clean')).stdout).toBe('left: removed\n')
    expect(existsSync(`/proc/${pid}/exe`)).toBe(false)
    await untilNothingIsLeft()
  },
)

it('a sandbox without a name does not take a folder whose description is damaged', async () => {
  mkdirSync(join(home, 'sandboxes/sandbox-1'), { recursive: true })
  writeFileSync(join(home, 'sandboxes/sandbox-1/sandbox.json'), '{"name": "san')
  const { stdout } = await sandbox('run', ...SMALL, '--', 'sh', '-c', 'echo $SLOTSCOPE_SANDBOX')
  expect([stdout, folders()]).toEqual(['sandbox-2\n', ['sandbox-1']])
})

it('a start by name refuses a folder whose description is damaged, and leaves its files', async () => {
  const folder = join(home, 'sandboxes/shop')
  mkdirSync(join(folder, 'node-7000'), { recursive: true })
  writeFileSync(join(folder, 'sandbox.json'), '{"name": "sho')
  const { code, stderr } = await sandbox('run', '--name', 'shop', ...SMALL, '--', 'true')
  expect([code, stderr, readdirSync(folder).sort()]).toEqual([
    1,
    expect.stringContaining('sandbox.json is damaged'),
    ['node-7000', 'sandbox.json'],
  ])
})
