import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { type SandboxOptions, startSandbox } from '../../../src-main/library.ts'
import { provideCertificates, readTls, tlsFilesIn } from '../../../src-main/sandbox/access/tls-files.ts'
import { askAt } from '../../tools/support/ask-securely.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const folder = mkdtempSync(join(tmpdir(), 'slotscope-access-'))
const password = 'sesame "ö" \\ #'
const APP = 'user app on >sesame ~b* +get +set'
afterAll(() => rmSync(folder, { recursive: true }))

function aclFile(...lines: string[]): string {
  const path = join(mkdtempSync(join(folder, 'acl-')), 'users.acl')
  writeFileSync(path, lines.join('\n'))
  return path
}

/** Files with a password or a key that others than their owner may read. */
function exposedIn(name: string): string[] {
  const paths = readdirSync(join(folder, name), { recursive: true, encoding: 'utf8' }).map((path) =>
    join(folder, name, path),
  )
  return paths.filter(
    (path) =>
      statSync(path).isFile() &&
      (statSync(path).mode & 0o077) !== 0 &&
      /sesame|masterauth|PRIVATE KEY/.test(readFileSync(path, 'latin1')),
  )
}

describe('a sandbox with TLS, a password or users', () => {
  it('starts again as it was, and refuses to be something else', async () => {
    const kept = { folder, name: 'kept', threads: 1 }
    const port = await freePortRow(7)
    await using first = await startSandbox({
      ...kept,
      port,
      keep: true,
      tls: true,
      password,
      acl: aclFile('# The shop', APP),
    })
    const app = { port, tls: first.tls, username: 'app', password: 'sesame' }
    expect(await askAt(app, 'SET', 'b', 'kept')).toBe('OK')
    await first.removeNode((await first.addNodes())[0]!.port)
    await first.stop()
    expect(exposedIn('kept')).toEqual([])
    for (const other of [{ tls: false }, { password: 'other' }, { acl: aclFile('user other') }])
      await expect(startSandbox({ ...kept, ...other })).rejects.toMatchObject({ code: 'NAME_TAKEN' })
    await using again = await startSandbox(kept)
    expect(await askAt(app, 'GET', 'b')).toBe('kept')
    expect(await askAt(app, 'DEL', 'b')).toMatch(/^NOPERM/)
    expect(await askAt({ port, tls: again.tls }, 'PING')).toMatch(/^NOAUTH/)
    expect(await askAt({ port, tls: again.tls, password: again.password }, 'PING')).toBe('PONG')
    expect(await askAt({ port, password }, 'PING')).toMatch(/^failed/)
  })

  it('replicates and restarts although no user of the file may', async () => {
    const port = await freePortRow(2)
    await using sandbox = await startSandbox({
      folder,
      port,
      mode: 'replication',
      replicas: 1,
      acl: aclFile('user default off', APP),
    })
    const app = { port, username: 'app', password: 'sesame' }
    await askAt(app, 'SET', 'b', 'copied')
    await until('the replica has it', async () => (await askAt({ ...app, port: port + 1 }, 'GET', 'b')) === 'copied')
    await sandbox.restart(port)
    expect([await askAt(app, 'GET', 'b'), await askAt({ port }, 'PING')]).toEqual([
      'copied',
      expect.stringMatching(/^NOAUTH/),
    ])
  })

  it('has sentinels that ask for the password and replace the primary', async () => {
    const port = await freePortRow(5)
    await using sandbox = await startSandbox({
      folder,
      name: 'watched',
      port,
      mode: 'sentinel',
      replicas: 1,
      threads: 1,
      tls: true,
      password,
    })
    const sentinel = { ...sandbox.sentinels[0]!, tls: sandbox.tls }
    expect(await askAt(sentinel, 'PING')).toMatch(/^NOAUTH/)
    expect(await askAt({ ...sentinel, password }, 'SENTINEL', 'FAILOVER', 'mymaster')).toBe('OK')
    await until('the replica has taken over', () => sandbox.nodes[1]!.role === 'primary')
    expect(exposedIn('watched')).toEqual([])
  })

  it.skipIf(isMissing('redis-server', 'a secured sandbox of real servers'))('may be made of real servers', async () => {
    const port = await freePortRow(3)
    await using sandbox = await startSandbox({
      folder,
      port,
      engine: 'redis-server',
      replicas: 0,
      tls: true,
      password,
      acl: aclFile(APP),
    })
    expect(await askAt({ port, tls: sandbox.tls, password }, 'ACL', 'USERS')).toBe('app default slotscope')
    expect(await askAt({ port, tls: sandbox.tls }, 'PING')).toMatch(/^NOAUTH/)
  })

  it.each<[string, SandboxOptions]>([
    ['not empty', { password: '' }],
    ["can't be read", { acl: join(folder, 'gone') }],
    ['has no users', { acl: aclFile('') }],
    ['line 2 of', { acl: aclFile(APP, 'app >sesame') }],
    ['needs that name', { acl: aclFile('user slotscope') }],
    ['one of the two', { password, acl: aclFile('user default off') }],
    ['no ACL file', { mode: 'sentinel', acl: aclFile(APP) }],
    [
      "users.acl:2: Error in applying operation '+gett'",
      { mode: 'replication', acl: aclFile('# The shop', `${APP} +gett`) },
    ],
  ])('is refused: %s', async (words, options) => {
    const message = await startSandbox({ folder, name: 'refused', port: await freePortRow(3), ...options }).then(
      (sandbox) => sandbox.stop(),
      String,
    )
    expect(message).toContain(words)
    expect(message).not.toContain('sesame')
    expect(readdirSync(folder)).not.toContain('refused')
  })

  it('gets new certificates shortly before they expire', async () => {
    const path = mkdtempSync(join(folder, 'old-'))
    const authorityOn = (day: number): Promise<string> =>
      provideCertificates(path, Date.UTC(2030, 0, day)).then(() => readTls(tlsFilesIn(path)).ca)
    const first = await authorityOn(0)
    expect(await authorityOn(760)).toBe(first)
    expect(await authorityOn(780)).not.toBe(first)
  })
})
