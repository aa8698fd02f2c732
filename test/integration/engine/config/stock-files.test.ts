import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { WITHOUT_EFFECT } from '../../../../src-main/engine/config/without-effect.ts'
import { readNodeConfig, startNode } from '../../../../src-main/engine/node.ts'
import { ask } from '../../sandbox/ask.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'

const STOCK = join(import.meta.dirname, 'stock')

/** Starts a node on that configuration, but in a folder and on a port of its own. */
async function startOn(text: string, ...more: string[]): Promise<{ port: number; file: string; notices: string[] }> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-stock-'))
  const file = join(folder, 'redis.conf')
  writeFileSync(file, text.replace(/^dir .*/m, ''), { mode: 0o600 })
  const [port = 0] = await freePorts(1)
  const log: string[] = []
  const node = await startNode({
    argv: [file, '--port', String(port), '--dir', folder, ...more],
    log: (_, line) => log.push(line),
  })
  onTestFinished(() => node.kill().then(() => rmSync(folder, { recursive: true })))
  return { port, file, notices: log.filter((line) => line.includes('no effect')) }
}

describe('configuration files of other versions', () => {
  it.each(readdirSync(STOCK))(
    '%s starts a node, which names once what has no effect, and loses no line when it rewrites the file',
    async (name) => {
      const { port, file, notices } = await startOn(readFileSync(join(STOCK, name), 'latin1'))
      expect(notices).toEqual([expect.stringContaining('activerehashing')])
      expect(notices[0]).not.toMatch(/appendonly|pidfile|daemonize/)
      expect(await ask(port, 'CONFIG', 'REWRITE')).toBe('OK')
      expect(readFileSync(file, 'latin1')).not.toContain('# ???')
      expect(readNodeConfig([file]).integer('port')).toBe(port)
      expect(statSync(file).mode & 0o777).toBe(0o600)
    },
  )

  it('count under their older and newer names', async () => {
    const { port, file, notices } = await startOn(
      'slave-priority 7\nhash-max-ziplist-entries 8\nlua-time-limit 9\nprimaryauth old\ncommandlog-slow-execution-max-len 10\n',
    )
    expect(notices).toEqual([])
    await ask(port, 'CONFIG', 'SET', 'masterauth', 'new', 'loglevel', 'nothing')
    await ask(port, 'CONFIG', 'REWRITE')
    const config = readNodeConfig([file])
    expect(
      ['replica-priority', 'hash-max-listpack-entries', 'busy-reply-threshold', 'slowlog-max-len', 'masterauth'].map(
        (name) => config.get(name),
      ),
    ).toEqual(['7', '8', '9', '10', 'new'])
    expect(readFileSync(file, 'latin1')).not.toContain('auth old')
  })

  it("count for a sentinel under Valkey's names", async () => {
    const [watched] = await freePorts(1)
    const { port, file } = await startOn(
      `sentinel monitor main 127.0.0.1 ${watched} 2\nSENTINEL primary-reboot-down-after-period main 70\n`,
      '--sentinel',
    )
    await ask(port, 'SENTINEL', 'FLUSHCONFIG')
    expect(readFileSync(file, 'latin1').match(/.*reboot.*/g)).toEqual([
      'sentinel master-reboot-down-after-period main 70',
    ])
  })

  it('have their skipped settings named without values, and CONFIG SET does not pretend to have them', async () => {
    const { port, notices } = await startOn(
      'hash-seed secret\nhash-seed other\nloadmodule /usr/lib/redis/modules/rejson.so\n',
    )
    expect(notices).toEqual(['These settings have no effect on this server: hash-seed, loadmodule rejson.so'])
    expect(await ask(port, 'CONFIG', 'SET', 'hash-seed', 'x')).toContain('Unknown option')
    expect([...WITHOUT_EFFECT].filter((name) => !Config.of().has(name))).toEqual([])
  })

  it('are still refused for a mistyped name, or a module that somebody chose', () => {
    expect(() => readNodeConfig(['--requirepas', 'x'])).toThrow('Bad directive')
    expect(() => readNodeConfig(['--loadmodule', 'mine.so'])).toThrow('Modules cannot be loaded')
  })
})
