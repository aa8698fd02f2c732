import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { environmentWith, nodeFolder } from '../../tools/support/other-nodes.ts'
import { builtSlotscope, isMissing, tellSkipped } from '../../tools/support/program.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { packInto, ROOT } from './installed/tarball.ts'

/*
 * What somebody gets who installs Slotscope into an empty folder. From a git URL npm installs everything that a build needs and builds, which
 * takes a minute of work.
 */
const OLD_NODES = [20, 22, 24]
/** What `npx slotscope` starts, without the half second that npx takes. */
const BIN = './node_modules/.bin/slotscope'

const PROGRAM = `
import { startSandbox } from 'slotscope'
const cluster = await startSandbox()
await cluster.kill(cluster.nodes[0].port)
console.log(cluster.nodes.map(({ status }) => status).join(' '))
await cluster.stop()
`

/** The work that a process has done so far: unlike the time, it hardly depends on what else the machine does. */
function processorSeconds(pid: number): number {
  const words = readFileSync(`/proc/${pid}/stat`, 'latin1')
    .replace(/^.*\) /s, '')
    .split(' ')
  return (Number(words[11]) + Number(words[12])) / 100
}

function lacksGit(): boolean {
  const what = 'an installation from a git URL'
  if (existsSync(join(ROOT, '.git'))) return isMissing('git', what)
  tellSkipped('a git repository', what)
  return true
}

for (const from of ['its tarball', 'a git URL'])
  describe.skipIf(process.platform !== 'linux' || (from === 'a git URL' && lacksGit()))(
    `Slotscope installed from ${from}`,
    () => {
      let folder: string
      let env: Record<string, string>

      const run = (program: string, ...args: string[]): string =>
        execFileSync(program, args, { cwd: folder, env, encoding: 'utf8' })
      const running = new Set<ChildProcess>()
      /** Starts `npx slotscope …`, and gives the first line that it prints, which is JSON. */
      const start = async (...args: string[]): Promise<{ child: ChildProcess; told: Record<string, unknown> }> => {
        const child = spawn('npx', ['slotscope', ...args, '--json'], {
          cwd: folder,
          env,
          stdio: ['ignore', 'pipe', 'inherit'],
          detached: true,
        })
        running.add(child)
        let said = ''
        child.stdout.setEncoding('utf8').on('data', (text: string) => (said += text))
        await until(`npx slotscope ${args.join(' ')} has started`, () => said.includes('\n'), 60_000)
        return { child, told: JSON.parse(said.split('\n')[0]!) as Record<string, unknown> }
      }
      /** As Ctrl-C does it: npx doesn't pass signals on, but the terminal sends them to its whole group. */
      const end = async (child: ChildProcess): Promise<void> => {
        const ended = new Promise((resolve) => child.once('close', resolve))
        process.kill(-child.pid!, 'SIGINT')
        await ended
        running.delete(child)
      }

      beforeAll(() => {
        folder = mkdtempSync(join(tmpdir(), 'slotscope-installed-'))
        env = {
          ...environmentWith(dirname(process.execPath)),
          npm_config_prefer_offline: 'true',
          SLOTSCOPE_HOME: join(folder, 'home'),
        }
        writeFileSync(join(folder, 'package.json'), '{"type":"module"}')
        const source = from === 'a git URL' ? `git+file://${ROOT}` : packInto(folder)
        const startedAt = performance.now()
        run('npm', 'install', '--no-audit', '--no-fund', '--loglevel=error', source)
        const seconds = ((performance.now() - startedAt) / 1000).toFixed(1)
        const size = readdirSync(join(folder, 'node_modules'), { recursive: true, encoding: 'utf8' }).reduce(
          (sum, name) => sum + statSync(join(folder, 'node_modules', name)).size,
          0,
        )
        process.stdout.write(`Installed from ${from} in ${seconds} s: ${(size / 1e6).toFixed(1)} MB\n`)
      }, 1_200_000)
      afterAll(() => {
        for (const child of running) process.kill(-child.pid!, 'SIGKILL')
        rmSync(folder, { recursive: true, force: true })
      })

      it('brings no other package', () => {
        expect(readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual(['slotscope'])
      })

      it('serves the page', async () => {
        const { child, told } = await start('--port', '0')
        expect(await (await fetch(told.url as string)).text()).toContain('<title>Slotscope</title>')
        await end(child)
      })

      it('has the page ready after little work', async () => {
        const child = spawn('node', [BIN, '--port', '0'], {
          cwd: folder,
          env,
          stdio: ['ignore', 'pipe', 'inherit'],
          detached: true,
        })
        running.add(child)
        await new Promise((resolve) => child.stdout.once('data', resolve))
        const seconds = processorSeconds(child.pid!)
        process.stdout.write(`The page is ready after ${seconds} processor seconds\n`)
        // It takes 0.3 to 0.45; npx takes 0.5 of its own.
        expect(seconds).toBeLessThan(0.9)
        await end(child)
      })

      it('starts a sandbox, and trib finds it whole', async () => {
        const port = await freePortRow(6)
        const { child, told } = await start('sandbox', 'up', '--port', String(port))
        expect(told).toMatchObject({ event: 'ready' })
        expect(run(BIN, 'trib', 'check', `127.0.0.1:${port}`)).toContain('[OK] All 16384 slots covered.')
        expect(
          run(BIN, 'cli', '-c', '-p', String(port), 'eval', "return redis.call('incr', KEYS[1])", '1', 'visits'),
        ).toBe('1\n')
        expect(run(BIN, 'cli', '-p', String(port), 'info')).toContain('redis_version:')
        expect(run('npx', 'slotscope', 'slot', 'user:1')).toContain('slot   10778')
        await end(child)
      })

      it('speaks TLS on both sides', async () => {
        const port = await freePortRow(6)
        const { child, told } = await start('sandbox', 'up', '--tls', '--replicas', '0', '--port', String(port))
        expect(
          run(
            BIN,
            'cli',
            '--tls',
            '--cacert',
            (told['tls'] as { caFile: string }).caFile,
            '-p',
            String(port),
            '--bigkeys',
          ),
        ).toContain('Sampled 0 keys')
        await end(child)
      })

      it('serves programs with startSandbox(), also those with require', () => {
        writeFileSync(join(folder, 'program.js'), PROGRAM)
        for (const args of [['program.js'], ['--input-type=module', '-e', PROGRAM]])
          expect(run('node', ...args)).toBe('stopped running running running running running\n')
        writeFileSync(
          join(folder, 'program.cjs'),
          "console.log(process.version, typeof require('slotscope').startSandbox)",
        )
        expect(run('node', '--no-warnings', 'program.cjs')).toBe(`${process.version} function\n`)
      })

      it.runIf(from === 'its tarball').each(variants(OLD_NODES, 20))(
        'fetches its Node when Node %i starts it',
        (major) => {
          const version = run(join(nodeFolder(major)!, 'node'), BIN, '--version')
          expect(version).toContain('(Node 26.')
        },
        600_000,
      )
    },
  )

it('the package names the Node that it needs', () => {
  const { engines } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { engines: { node: string } }
  expect(readFileSync(builtSlotscope(), 'utf8')).toContain(`MIN_NODE = ${engines.node.slice(2)}\n`)
})
