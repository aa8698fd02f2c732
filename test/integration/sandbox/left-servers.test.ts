import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { isFree } from '../../../src-main/sandbox/ports.ts'
import { Sandbox } from '../../../src-main/sandbox/sandbox.ts'
import { isMissing, start } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'

const HOST = '127.0.0.1'
const LIBRARY = pathToFileURL(join(import.meta.dirname, '../../../out/main/library.js')).href

describe.skipIf(isMissing('redis-server', 'sandboxes of real servers'))('real servers', () => {
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'slotscope-left-'))
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 }))

  async function expectFree(ports: readonly number[]): Promise<void> {
    await until(
      'the servers are gone',
      async () => (await Promise.all(ports.map((port) => isFree(HOST, port)))).every(Boolean),
      15_000,
    )
  }

  it.each([
    ['an error nobody caught', "setTimeout(() => { throw new Error('uncaught') })"],
    ['process.exit()', 'process.exit(0)'],
    ...['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGKILL'].map((signal): [string, string] => [
      signal,
      `process.kill(process.pid, '${signal}')`,
    ]),
  ] as [string, string][])('do not outlive a program that ends by %s', { timeout: 60_000 }, async (_how, end) => {
    const first = await freePortRow(3)
    const program = `import { startSandbox } from '${LIBRARY}'
      await startSandbox({ engine: 'redis-server', replicas: 0, port: ${first}, folder: ${JSON.stringify(folder)} })
      process.stdout.write('ready', () => { ${end} })`
    const owner = start(process.execPath, ['--input-type=module', '-e', program])
    await new Promise((resolve) => owner.child.on('close', resolve))
    expect(owner.output()).toContain('ready')
    await expectFree([first, first + 1, first + 2])
  })

  it.each([
    ['stops', 'await sandbox.stop()'],
    ['dies', "process.kill(process.pid, 'SIGKILL')"],
  ])(
    'save data that are to be kept when their program %s, also when that takes a while',
    { timeout: 60_000 },
    async (_how, end) => {
      const first = await freePortRow(3)
      const program = `import { startSandbox } from '${LIBRARY}'
      const sandbox = await startSandbox({ engine: 'redis-server', name: 'kept', keep: true, replicas: 0, port: ${first}, folder: ${JSON.stringify(folder)} })
      process.stdout.write('ready')
      process.once('SIGUSR2', async () => { ${end}; process.exit() })`
      const owner = start(process.execPath, ['--input-type=module', '-e', program])
      await until('it is ready', () => owner.output().includes('ready'), 20_000)
      const ask = (...words: string[]): string =>
        spawnSync('redis-cli', ['-c', '-p', String(first), ...words], { encoding: 'utf8' }).stdout
      // The server waits so many microseconds after each key that it saves.
      ask('CONFIG', 'SET', 'rdb-key-save-delay', '1000000')
      for (let i = 0; i < 7; i++) expect(ask('SET', `{06S}${i}`, 'value')).toBe('OK\n')
      owner.child.kill('SIGUSR2')
      await new Promise((resolve) => owner.child.on('close', resolve))
      await expectFree([first, first + 1, first + 2])
      const again = new Sandbox({ folder, engine: 'redis-server', name: 'kept', replicas: 0 })
      await again.start()
      expect(ask('GET', '{06S}6')).toBe('value\n')
      await again.stop()
    },
  )

  it(
    'that were left behind all the same are ended by the next start, and those of others are not',
    { timeout: 60_000 },
    async () => {
      const [left, other] = [await freePortRow(1), (await freePortRow(1)) + 1]
      const place = join(folder, 'sandbox-1', `node-${left}`)
      const elsewhere = join(folder, 'elsewhere')
      const claimed = join(folder, 'sandbox-2', `node-${other}`)
      for (const path of [place, elsewhere, claimed]) mkdirSync(path, { recursive: true })
      const servers = [
        [left, place],
        [other, elsewhere],
      ].map(([port, dir]) =>
        spawn('redis-server', ['--port', String(port), '--bind', HOST, '--save', '', '--dir', String(dir)], {
          stdio: 'ignore',
        }),
      )
      const answers = (port: number): boolean =>
        spawnSync('redis-cli', ['-p', String(port), 'ping'], { encoding: 'utf8' }).stdout.startsWith('PONG')
      await until('both answer', () => answers(left) && answers(other))
      const sandbox = new Sandbox({ folder, replicas: 0, port: await freePortRow(3) })
      await sandbox.start()
      await expectFree([left])
      expect(answers(other)).toBe(true)
      await sandbox.stop()
      for (const server of servers) server.kill('SIGKILL')
      expect(readdirSync(folder)).not.toContain('sandbox-1')
    },
  )
})
