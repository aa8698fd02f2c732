import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { freePorts } from '../../tools/support/free-ports.ts'
import { ScriptedServer } from '../trib/backup/scripted-server.ts'
import { ourCli } from './cli-run.ts'

/** A node that sends clients on for three keys: to a port where nobody listens, to itself, and for SSUBSCRIBE to nowhere, too. */
describe('redirects that lead nowhere', () => {
  let server: ScriptedServer
  let nowhere: number

  beforeAll(async () => {
    nowhere = (await freePorts(1))[0]!
    server = await ScriptedServer.start(([name, key]) => {
      if (key === 'lost') return `-MOVED 5191 127.0.0.1:${nowhere}\r\n`
      if (key === 'circle') return `-MOVED 9252 127.0.0.1:${server.port}\r\n`
      return name === 'GET' ? '$5\r\nvalue\r\n' : '-ERR unknown command\r\n'
    })
  })
  afterAll(() => server.stop())

  const cli = (input: string, ...args: string[]): ReturnType<typeof ourCli> =>
    ourCli(['-c', '-p', String(server.port), ...args], { input })

  it('are errors in a pipe, with the address and what to do; other commands run', async () => {
    const { code, stdout, stderr } = await cli('GET lost\nGET here\n')
    expect(stdout).toBe(`-> Redirected to slot [5191] located at 127.0.0.1:${nowhere}\nvalue\n`)
    expect(stderr).toContain(
      `Could not connect to Redis at 127.0.0.1:${nowhere}: Connection refused\nThe cluster redirects its clients to 127.0.0.1:${nowhere}, which cannot be used from here.`,
    )
    expect(stderr).toContain('cluster-announce-ip')
    expect(code).toBe(1)
  })

  it('are no values where they are not followed', async () => {
    const piped = await cli('GET circle\nGET here\n')
    expect(piped.stdout.replace(/^-> .*\n/gm, '')).toBe('value\n')
    expect(piped.stderr).toBe(
      `Error: MOVED 9252 127.0.0.1:${server.port}. Not followed any further: the nodes redirect to each other in a loop.\n`,
    )
    expect(piped.code).toBe(1)
    expect(await cli('', 'GET', 'circle')).toEqual({ code: 1, stdout: '', stderr: piped.stderr })
  })

  it('are told for subscriptions, too', async () => {
    const { code, stderr } = await cli('SSUBSCRIBE lost\n')
    expect(stderr).toContain(`The cluster redirects its clients to 127.0.0.1:${nowhere}`)
    expect(code).toBe(1)
  })

  it('are plain errors without -c', async () => {
    expect(await ourCli(['-p', String(server.port)], { input: 'GET lost\n' })).toEqual({
      code: 0,
      stdout: `MOVED 5191 127.0.0.1:${nowhere}\n\n`,
      stderr: '',
    })
  })
})
