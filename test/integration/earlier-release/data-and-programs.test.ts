import { cpSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import { type RunningSandbox, SandboxRefusal, startSandbox } from '../../../src-main/library.ts'
import { freePortRow, freePorts } from '../../tools/support/free-ports.ts'
import { type Finished, type Running, slotscope, startSlotscope } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { withoutTimesTaken } from '../../tools/support/time-taken.ts'

/*
 * The data folder of an earlier release, as it left it: a sandbox of six nodes that was to be kept, a saved connection, and the journal of a
 * reshard that was killed in the middle of slot 3443. Only the ports are others, because those may be taken.
 */
const LEFT = join(import.meta.dirname, '../../tools/fixtures/earlier-release')
const OPERATION = 'reshard-20261221-173235-e3b1'

let folder: string
let env: Record<string, string>
let port: number
let app: Running

const run = (...args: string[]): Promise<Finished> => slotscope(args, { env })

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-earlier-'))
  cpSync(LEFT, folder, { recursive: true })
  port = await freePortRow(6)
  giveOtherPorts()
  env = { SLOTSCOPE_HOME: join(folder, 'home'), XDG_DATA_HOME: join(folder, 'data'), SLOTSCOPE_HISTFILE: '/dev/null' }
  const options =
    '--masters 3 --replicas 1 --engine embedded --mode cluster --node-timeout 5000 --atomic-slot-migration none'
  app = startSlotscope(['sandbox', 'up', '--name', 'shop', ...options.split(' '), '--keep', '--json'], { env })
  await until('the sandbox is ready', () => app.output().includes('"event":"ready"'), 60_000)
}, 120_000)

afterAll(async () => {
  await app?.stop('SIGINT')
  rmSync(folder, { recursive: true, force: true })
})

function giveOtherPorts(): void {
  const inText = (text: string): string =>
    text.replace(/\b([12])731([0-5])\b/g, (_, bus, at) => String(port + Number(at) + (bus === '2' ? 10_000 : 0)))
  const sandbox = join(folder, 'home/sandboxes/shop')
  for (const name of readdirSync(sandbox))
    if (name.startsWith('node-')) renameSync(join(sandbox, name), join(sandbox, inText(name)))
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const path = join(folder, name)
    if (/\.(conf|json|jsonl)$/.test(name) && !name.endsWith('connections.json'))
      writeFileSync(path, inText(readFileSync(path, 'utf8')))
  }
}

describe('what an earlier release left', () => {
  it('is a sandbox with all its keys, on its own ports', async () => {
    expect(app.output()).toContain(`"port":${port}`)
    const commands = [
      'get user:1',
      'get "h\\xc3\\xa9\\x00llo"',
      'expiretime session:1',
      'lrange list:1 0 -1',
      'hget hash:1 born',
      'scard set:1',
      'sismember ints:1 3',
      'zrange zset:1 0 -1 withscores',
      'xlen stream:1',
      'pfcount hll:1',
      'getbit bits:1 100',
    ]
    const { stdout } = await slotscope(['cli', '-c', '--no-raw', '-p', String(port)], {
      env,
      input: commands.join('\n'),
    })
    const replies = withoutTimesTaken(stdout)
      .split('\n')
      .filter((line) => !line.startsWith('->'))
      .map((line) => line.replace(/^\d+\) /, ''))
    expect(replies.join(' ').trim()).toBe(
      '"Ada" "\\xff\\x00\\x01" (integer) 4102444800 "a" "b" "c" "1" "2" "3" "1906" (integer) 4 (integer) 1 "two" "-inf" "one" "1.5" (integer) 2 (integer) 3 (integer) 1',
    )
  })

  it('is an operation that can be finished, and no key is lost', async () => {
    expect((await run('trib', 'resume')).stdout).toContain(OPERATION)
    expect(await run('trib', 'resume', OPERATION)).toMatchObject({ code: 0 })
    expect(await run('trib', 'check', `127.0.0.1:${port}`)).toMatchObject({ code: 0 })
    const { stdout } = await slotscope(['cli', '-c', '-p', String(port)], {
      env,
      input: Array.from({ length: 60 }, (_, i) => `get {user1000}.${i}`).join('\n'),
    })
    expect(stdout.match(/value-\d+/g)).toEqual(Array.from({ length: 60 }, (_, i) => `value-${i}`))
  }, 120_000)

  it('is a saved connection', () => {
    expect(new ProfileStore(join(folder, 'home/connections.json')).list()).toMatchObject([
      {
        profileId: 'ce3fefc0-1a1b-4790-95fb-7024f5def723',
        name: 'Production',
        username: 'reader',
        environment: 'production',
        color: 3,
        readOnly: true,
        trustsAnnounced: true,
        seeds: [
          { host: '10.0.0.1', port: 6379 },
          { host: '10.0.0.2', port: 6379 },
        ],
        tls: { caFile: '/etc/ca.pem', servername: 'redis.example' },
        tunnel: { host: 'bastion.example', port: 22, username: 'ada' },
        natMap: [
          {
            announced: { host: '172.18.0.2', port: 6379 },
            actual: { host: '127.0.0.1', port: 16379 },
            nodeId: 'a'.repeat(40),
          },
        ],
      },
    ])
  })
})

describe('commands as scripts have them', () => {
  it('slot, with all its options', async () => {
    const plain = await run('slot', '--json', '--steps', 'user:1')
    expect([plain.code, JSON.parse(plain.stdout)]).toEqual([0, expect.objectContaining({ key: 'user:1', slot: 10778 })])
    expect(await run('slot', '--find', '5', 'user')).toMatchObject({ code: 0 })
    expect(
      (await run('slot', '--host', '127.0.0.1', '--port', String(port), '--user', 'default', '--pass', '', 'user:1'))
        .stdout,
    ).toContain(`127.0.0.1:${port + 1}`)
  })

  it('trace, with all its options', async () => {
    const at = ['trace', '--host', '127.0.0.1', '-p', String(port), '--allow-foreign-hosts']
    for (const more of [
      ['--mode', 'follow', '--json'],
      ['--mode', 'smart', '--mermaid'],
      ['--table', 'shifted'],
      ['--table', 'single'],
    ]) {
      const { code, stdout } = await run(...at, ...more, 'get', 'user:1')
      expect([code, stdout], more.join(' ')).toEqual([0, expect.stringContaining(String(port + 1))])
    }
  })

  it('web, with all its options but --open, which opens a browser', async () => {
    const [free] = await freePorts(1)
    const web = startSlotscope(['web', '--port', String(free), '--host', '127.0.0.1', '--json'], { env })
    await until('the address is printed', () => web.output().includes(`"url":"http://127.0.0.1:${free}/`))
    await web.stop('SIGINT')
  })

  it('sandbox fault, list and stop', async () => {
    const replica = String(port + 5)
    expect(await run('sandbox', 'fault', 'shop', 'kill', replica)).toMatchObject({ code: 0 })
    expect(await run('sandbox', 'fault', 'shop', 'restart', replica)).toMatchObject({ code: 0 })
    expect((await run('sandbox', 'list')).stdout).toContain('shop')
    expect(await run('sandbox', 'stop', 'shop')).toMatchObject({ code: 0 })
  })
})

it('the library takes the options and has the members that programs use', async () => {
  const seen = { changes: 0, steps: new Set<string>() }
  const cluster: RunningSandbox = await startSandbox({
    name: 'lab',
    masters: 3,
    replicas: 1,
    port: await freePortRow(6),
    engine: 'embedded',
    nodeTimeoutMs: 2000,
    atomicSlotMigration: 'both',
    threads: 1,
    keep: false,
    folder: join(folder, 'lab'),
    onChange: ({ sandboxId, status }) => (seen.changes += sandboxId !== '' && status !== 'failed' ? 1 : 0),
    onProgress: ({ step, done, total }) => done <= total && seen.steps.add(step),
  })
  const { name, readyMs, addresses, nodes } = cluster
  expect([name, readyMs > 0, addresses.length, seen.changes > 0]).toEqual(['lab', true, 6, true])
  expect([...seen.steps]).toEqual(expect.arrayContaining(['ports', 'nodes', 'agree', 'ready']))
  const replica = nodes.find((node) => node.role === 'replica')!
  expect(replica).toMatchObject({
    nodeId: expect.stringMatching(/^[0-9a-f]{40}$/),
    host: '127.0.0.1',
    status: 'running',
    reason: undefined,
  })
  await cluster.kill(replica.port)
  expect(cluster.nodes.find((node) => node.port === replica.port)!.status).not.toBe('running')
  await expect(cluster.pause(replica.port)).rejects.toBeInstanceOf(SandboxRefusal)
  await expect(cluster.resume(replica.port)).rejects.toMatchObject({ name: 'SandboxRefusal', code: 'UNSUPPORTED' })
  await cluster.restart(replica.port)
  await expect(startSandbox({ name: 'lab', folder: join(folder, 'lab') })).rejects.toMatchObject({ code: 'NAME_TAKEN' })
  await cluster.stop()
  await cluster[Symbol.asyncDispose]()
}, 120_000)
