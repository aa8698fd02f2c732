import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { askAt } from '../../tools/support/ask-securely.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { builtSlotscope, isMissing, run, slotscope, start, startSlotscope } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const PYTHON = '/usr/bin/python3'
const START_STOP_DAEMON = '/sbin/start-stop-daemon'
/** Prints what systemd would hear. */
const NOTIFY_SOCKET = `
import socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
s.bind(sys.argv[1])
print('bound', flush=True)
while True:
    message = s.recv(4096).decode()
    if message != 'BARRIER=1': print(message, flush=True)
`

/** Debian's redis.conf, which says `daemonize yes`, with its paths in a folder of the test. */
async function installed() {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-service-'))
  const [file, pidFile] = [join(folder, 'redis.conf'), join(folder, 'redis-server.pid')]
  const [port = 0] = await freePorts(1)
  const stock = readFileSync(join(import.meta.dirname, 'config/stock/redis-7.0.conf'), 'utf8')
  writeFileSync(file, stock.replace(/\/(?:run|var\/log|var\/lib)\/redis/g, folder).replace('port 6379', `port ${port}`))
  const pid = (): number => Number(readFileSync(pidFile, 'utf8'))
  onTestFinished(() => {
    if (existsSync(pidFile)) process.kill(pid(), 'SIGKILL')
    rmSync(folder, { recursive: true })
  })
  return { folder, file, pidFile, port, pid, log: () => readFileSync(join(folder, 'redis-server.log'), 'utf8') }
}

describe('slotscope node as a service', () => {
  it.skipIf(isMissing(START_STOP_DAEMON, 'an init script'))(
    'is started, found and stopped by the commands of an init script',
    async () => {
      const { folder, file, pidFile, port, pid, log } = await installed()
      const matching = ['--quiet', '--pidfile', pidFile, '--exec', process.execPath]
      expect(
        await run(START_STOP_DAEMON, ['--start', '--umask', '007', ...matching, '--', builtSlotscope(), 'node', file]),
      ).toEqual({ code: 0, stdout: '', stderr: '' })
      expect(await askAt({ port }, 'INFO', 'server')).toContain(`process_id:${pid()}\r`)
      expect(await slotscope(['node', file])).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('Address already in use'),
      })
      expect((await run(START_STOP_DAEMON, ['--status', ...matching])).code).toBe(0)
      expect((await run(START_STOP_DAEMON, ['--stop', '--retry', 'forever/TERM/1', ...matching])).code).toBe(0)
      expect([existsSync(pidFile), existsSync(join(folder, 'dump.rdb'))]).toEqual([false, true])
      expect(log()).toContain('ready to exit')
    },
  )

  it('takes its standard input into the background, and leaves its password out of the list of processes', async () => {
    const { file, pidFile, port, pid, log } = await installed()
    expect(
      (
        await slotscope(['node', file, '--requirepass', 'sesame', '--supervised', 'systemd', '-'], {
          input: 'maxclients 77\n',
          env: { NOTIFY_SOCKET: '' },
        })
      ).code,
    ).toBe(0)
    expect(await askAt({ port, password: 'sesame' }, 'CONFIG', 'GET', 'maxclients')).toBe('maxclients 77')
    expect(readFileSync(`/proc/${pid()}/cmdline`, 'utf8')).not.toContain('sesame')
    expect(log()).toContain('NOTIFY_SOCKET not found')
    await askAt({ port, password: 'sesame' }, 'SHUTDOWN')
    await until('its pid file is gone', () => !existsSync(pidFile))
  })

  it
    .skipIf(isMissing('systemd-notify', 'a systemd unit') || isMissing(PYTHON, 'a systemd unit'))
    .each(['systemd --daemonize no', 'auto'])(
    'stays in the foreground and notifies systemd with --supervised %s',
    async (words) => {
      const { folder, file, port, pid, log } = await installed()
      const systemd = start(PYTHON, ['-c', NOTIFY_SOCKET, join(folder, 'notify')])
      onTestFinished(async () => void (await systemd.stop()))
      await until('the socket is there', () => systemd.output() !== '')
      const node = startSlotscope(['node', file, '--supervised', ...words.split(' ')], {
        env: { NOTIFY_SOCKET: join(folder, 'notify') },
      })
      await until('it is ready', () => systemd.output().includes('READY=1'))
      expect(pid()).toBe(node.pid)
      expect(await askAt({ port }, 'INFO', 'server')).toContain('process_supervised:systemd')
      expect(await node.stop()).toBe(0)
      await until('it has said that it stops', () => systemd.output().includes('STOPPING=1\n'))
      expect(systemd.output()).toBe(
        'bound\nSTATUS=Redis is loading...\nSTATUS=Ready to accept connections\nREADY=1\nSTOPPING=1\n',
      )
      expect(log()).not.toContain("Can't notify")
    },
  )

  it('runs and says so when it can neither write its pid file nor notify', async () => {
    const { folder, file, port, log } = await installed()
    const node = startSlotscope(['node', file, '--supervised', 'systemd', '--pidfile', 'gone/pid'], {
      env: { NOTIFY_SOCKET: join(folder, 'notify'), PATH: '' },
    })
    onTestFinished(async () => void (await node.stop()))
    await until('it answers', async () => (await askAt({ port }, 'PING')) === 'PONG')
    expect(await node.stop()).toBe(0)
    expect(log().match(/Failed to write PID file|Can't notify systemd/g)).toHaveLength(2)
  })
})
