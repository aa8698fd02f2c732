import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { startSandbox } from '../../../src-main/library.ts'
import { namedSocket, udpSocket } from '../../../src-main/sandbox/port-claims.ts'
import { reservePorts, reserveThese, setAside } from '../../../src-main/sandbox/ports.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { run, start } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'
import { ask } from './ask.ts'

const HOST = '127.0.0.1'
const TAKER = join(import.meta.dirname, 'parallel-taker.ts')
const PORTS = JSON.stringify(new URL('../../../src-main/sandbox/ports.ts', import.meta.url))

let root: string
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'slotscope-parallel-'))
})
afterEach(() => rmSync(root, { recursive: true, force: true }))

function startTaker(index: number): { said: () => string[]; ended: Promise<unknown[]> } {
  const argv = [root, String(index)]
  const taker =
    index % 2 === 0
      ? new Worker(TAKER, { argv, stdout: true, execArgv: [] })
      : spawn(process.execPath, [TAKER, ...argv], { stdio: ['ignore', 'pipe', 'inherit'] })
  let output = ''
  taker.stdout.on('data', (text) => (output += String(text)))
  return { said: () => output.split('\n').slice(0, -1), ended: once(taker, 'exit') }
}

/** What another process gets that asks for these ports. */
async function fromElsewhere(port: number): Promise<string> {
  const program = `import { reservePorts } from ${PORTS}; console.log(await reservePorts('${HOST}', 1, ${port}).then(() => 'reserved', (refusal) => refusal.message))`
  return (await run(process.execPath, ['--input-type=module', '-e', program])).stdout
}

describe('sandboxes of many processes and threads', () => {
  it('never share a name, a folder or a port, also after a crash', { timeout: 120_000 }, async () => {
    const { pid } = spawnSync(process.execPath, ['--version'])
    for (const name of ['sandbox-1', 'sandbox-2']) {
      mkdirSync(join(root, 'sandboxes', name), { recursive: true })
      for (const file of ['lock.json', 'owner'])
        writeFileSync(join(root, 'sandboxes', name, file), JSON.stringify({ pid }))
    }
    const takers = Array.from({ length: 8 }, (_, index) => startTaker(index))
    try {
      await until('all wait', () => takers.every(({ said }) => said().length === 1), 50_000)
      writeFileSync(join(root, 'go'), '')
      await until('all have their last', () => takers.every(({ said }) => said().length === 2), 50_000)
    } finally {
      for (const file of ['go', 'end']) writeFileSync(join(root, file), '')
    }
    const held = takers.map(({ said }) => JSON.parse(said()[1]!) as { name: string; ports: number[] })
    expect(new Set(held.map(({ name }) => name)).size).toBe(8)
    expect(new Set(held.flatMap(({ ports }) => ports)).size).toBe(24)
    expect((await Promise.all(takers.map(({ ended }) => ended))).map(([code]) => code)).toEqual(Array(8).fill(0))
    expect(readdirSync(join(root, 'sandboxes'))).toEqual([])
  })

  it("leave a killed node's port alone until its sandbox stops", async () => {
    const port = await freePortRow(3)
    await using cluster = await startSandbox({ port, replicas: 0, folder: root })
    await cluster.kill(port)
    expect(await fromElsewhere(port)).toContain('is in use; stop the sandbox that has it')
    await cluster.restart(port)
    expect(await ask(port, 'PING')).toBe('PONG')
    await cluster.stop()
    expect(await fromElsewhere(port)).toBe('reserved\n')
  })

  it('get the ports of a process that was killed', async () => {
    const port = await freePortRow(1)
    const holder = start(process.execPath, [
      '--input-type=module',
      '-e',
      `import { reservePorts } from ${PORTS}; await reservePorts('${HOST}', 1, ${port}); console.log('held'); setTimeout(() => {}, 30_000)`,
    ])
    await until('it holds the port', () => holder.output().includes('held'))
    await expect(reservePorts(HOST, 1, port)).rejects.toMatchObject({ code: 'PORT_IN_USE' })
    await holder.stop('SIGKILL')
    ;(await reservePorts(HOST, 1, port)).release()
  })

  it('do not get ports that were set aside for a successor', async () => {
    const first = await reservePorts(HOST, 2)
    const letGo = await setAside(HOST, first.ports)
    first.release()
    expect(await fromElsewhere(first.ports[0]!)).toContain('is in use')
    const other = await reservePorts(HOST, 2)
    expect(other.ports.filter((port) => first.ports.includes(port))).toEqual([])
    const successor = await reserveThese(HOST, first.ports)
    for (const release of [letGo, successor.release, other.release]) release()
  })
})

it.each([
  ['a UDP port', udpSocket],
  ...(process.platform === 'linux' ? [['a named socket', namedSocket] as const] : []),
] as const)('a claim by %s can be had once, and again at once after its release', async (_way, open) => {
  const port = await freePortRow(1)
  const close = await open(HOST, port)
  await expect(open(HOST, port)).rejects.toMatchObject({ code: 'EADDRINUSE' })
  close()
  ;(await open(HOST, port))()
})
