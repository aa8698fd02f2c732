import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { zipSync } from 'fflate'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { acceptProfile, reviewOf } from '../../../src-main/profiles/acceptance.ts'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import { exportText } from '../../../src-main/profiles/profile-text.ts'
import { SessionSecrets } from '../../../src-main/profiles/secret-store.ts'
import { prepareImport } from '../../../src-main/services/connection-import/connection-import.ts'
import { AppError } from '../../../src-main/shared/error.ts'
import { english } from '../../../src-main/shared/message.ts'
import { draftOf, NEW_CONNECTION } from '../../../src-renderer/features/connect/connect-form.ts'

const fixture = (name: string): Buffer =>
  readFileSync(join(import.meta.dirname, '../../tools/fixtures/connections', name))
const own = (...connections: unknown[]): string => JSON.stringify({ slotscopeConnections: 3, connections })
const ano = (value: unknown): string => btoa(JSON.stringify(value))
const insight = (fields: object): string =>
  JSON.stringify([{ host: 'h', port: 1, connectionType: 'STANDALONE', ...fields }])
const tiny = (lines: string): string => `- name: a\n  addr: h\n  ${lines}\n`
const seeds = [{ host: 'h', port: 1 }]
const PEM = '-----BEGIN CERTIFICATE-----\nx'

let folder: string
let store: ProfileStore
let secrets: SessionSecrets

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-import-'))
  store = new ProfileStore(join(folder, 'connections.json'))
  secrets = new SessionSecrets()
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const prepare = (content: string | Uint8Array) => prepareImport(Buffer.from(content), store, secrets)

/** Imports all of it. No secret of the fixtures may be in the preview or in the file. */
async function imported(content: string | Uint8Array) {
  const prepared = await prepare(content)
  await prepared.save()
  const { rows, source } = prepared.preview
  expect(JSON.stringify([prepared.preview, store.list()])).not.toContain('secret-')
  return {
    source: english(source),
    verdicts: rows.map(({ verdict }) => verdict),
    warnings: rows.map(({ warnings }) => warnings.map(english).join(' ')),
    saved: await Promise.all(store.list().map(async (each) => ({ ...each, ...(await secrets.load(each.profileId)) }))),
  }
}

describe('the export of another tool', () => {
  const sentinels = { sentinelGroup: 'mymaster', username: 'data', sentinelPassword: 'secret-sentinel' }

  it('RedisInsight, whose keys become private files that go with their connection', async () => {
    const { source, saved, warnings } = await imported(fixture('redisinsight.json'))
    expect(source).toBe('RedisInsight')
    expect(saved).toMatchObject([
      {
        name: 'Bestellungen Köln',
        seeds: [{ host: 'orders.example.com', port: 6380 }],
        environment: 'production',
        username: 'app',
        password: 'secret-orders',
        tls: { servername: 'orders.internal', skipVerify: false },
        tunnel: { host: 'jump.example.com', port: 2222, username: 'ann' },
        sshPassphrase: 'secret-phrase',
      },
      { ...sentinels, db: 3, sentinelUsername: 'watcher', password: 'secret-data', tls: undefined, tunnel: undefined },
    ])
    expect(warnings[0]).toContain('Not carried over: tags, compressor.')
    const { tls, tunnel, profileId } = saved[0]!
    const paths = [tls!.caFile!, tls!.certFile!, tls!.keyFile!, tunnel!.keyFile!]
    expect(paths.map((path) => readFileSync(path, 'utf8').split('\n')[1])).toEqual([
      'ca',
      'me',
      'secret-tls-key',
      'secret-ssh-key',
    ])
    if (process.platform !== 'win32')
      expect(paths.map((path) => statSync(path).mode & 0o777)).toEqual(Array(4).fill(0o600))
    store.save({ ...store.list()[1]!, tls: { caFile: paths[0] } }, saved[1]!.profileId)
    store.remove(profileId)
    expect(paths.map((path) => existsSync(path))).toEqual([true, false, false, false])
  })

  it('Another Redis Desktop Manager, with groups or as a bare list', async () => {
    const { source, saved, warnings } = await imported(fixture('another-rdm.json').toString('base64'))
    expect(source).toBe('Another Redis Desktop Manager')
    expect(saved).toMatchObject([
      {
        name: '订单',
        group: 'Shop',
        readOnly: true,
        tls: { skipVerify: false },
        sshPassword: 'secret-ssh',
      },
      {
        ...sentinels,
        seeds: [{ host: '127.0.0.1', port: 26379 }],
        sentinelUsername: undefined,
        password: 'secret-data',
      },
    ])
    expect(warnings[0]).toMatch(/never verified.*color, sshOptions.timeout, sshOptions.beforeconnect/)
    const bare = await imported(
      ano([{ host: 'h', port: '1', sslOptions: {}, natMap: { 'a:1': { host: 'b', port: 2 } } }]),
    )
    expect(bare.saved[2]).toMatchObject({ seeds, tls: {}, natMap: [{ announced: { host: 'a' }, actual: { port: 2 } }] })
  })

  it.each([
    ['its zip', zipSync({ 'connections.yaml': fixture('tiny-rdm.yaml') })],
    ['its YAML', fixture('tiny-rdm.yaml')],
    [
      'its YAML in UTF-16',
      Buffer.from(`\ufeff${fixture('tiny-rdm.yaml').toString()}`.replaceAll('\n', '\r\n'), 'utf16le'),
    ],
  ])('Tiny RDM: %s', async (_, content) => {
    const { saved, warnings } = await imported(content)
    expect(saved).toMatchObject([
      {
        name: '订单',
        group: 'Shop',
        tls: { skipVerify: true, servername: 'orders.internal' },
        tunnel: { host: 'jump.example.com', useAgent: true },
        proxy: { protocol: 'socks5', host: 'proxy.example.com', port: 1080, username: 'bob' },
        proxyPassword: 'secret-proxy',
      },
      { ...sentinels, db: 3, password: '007', group: undefined, tunnel: undefined },
    ])
    expect(warnings[0]).toContain('Not carried over: mark_color.')
  })

  it('a row of a spreadsheet is no list of hosts', async () => {
    const { saved } = await imported('a:6380,true,hunter2\nb:1, c:2\n')
    expect(saved.map(({ seeds }) => seeds.map(({ host }) => host))).toEqual([['b', 'c']])
  })

  it('a list of URLs', async () => {
    const { saved, warnings } = await imported(
      `${fixture('urls.txt').toString()}rediss://h:1?ssl_ca_certs=/no/ca.crt\n`,
    )
    expect(saved).toMatchObject([
      { name: 'orders', tls: {}, username: 'app', password: 'secret-orders' },
      { name: 'SESSIONS', db: 3, sentinelGroup: 'mymaster', seeds: [{ port: 26379 }, { port: 26379 }] },
      { name: undefined, db: 2, tls: undefined },
      { seeds: [{ host: '10.0.0.5' }, { host: '10.0.0.6' }] },
      { tls: { caFile: '/no/ca.crt' } },
    ])
    expect([warnings[0], warnings[4]]).toEqual([
      expect.stringContaining('socket_timeout'),
      '/no/ca.crt is not on this machine.',
    ])
  })
})

describe('the path of a file', () => {
  it.each(['ca.pem', 'package.json', '../ca.pem'])('gets a warning if it is relative: %s', async (path) => {
    const { warnings } = await imported(`rediss://h:1?ssl_ca_certs=${path}`)
    expect(warnings).toEqual([expect.stringContaining(`${path} is a relative path`)])
  })
})

describe('an entry that would be plainer, more powerful or elsewhere', () => {
  it.each([
    [insight({ ssh: true }), 'sshOptions is missing'],
    [insight({ tls: 'maybe' }), 'tls has a value'],
    [insight({ tls: true, caCert: { id: '1' } }), 'caCert.certificate is missing'],
    [insight({ tls: true, clientCert: { certificate: PEM } }), 'key is missing'],
    [insight({ connectionType: 'SENTINEL' }), 'sentinelMaster is missing'],
    [insight({ db: 'two' }), 'db has a value'],
    [insight({ port: 70000 }), 'port has a value'],
    [insight({ ssh_host: 'jump' }), 'ssh_host cannot be carried over'],
    [insight({ readOnly: true }), 'readOnly cannot be carried over'],
    [insight({ username: 'u'.repeat(600) }), 'username has a value'],
    [ano([{ host: 'h', sshOptions: { host: 'jump' } }]), 'sshOptions.username is missing'],
    [ano([{ host: 'h', connectionReadOnly: 'perhaps' }]), 'connectionReadOnly has a value'],
    [tiny('proxy: {type: 1}'), 'system’s proxy'],
    [tiny('proxy: {type: 2, schema: https, addr: p, port: 1}'), 'over TLS'],
    [tiny('network: unix'), 'Unix socket'],
    [tiny('ssh: {enable: true, addr: j, username: u, login_type: card}'), 'ssh.login_type'],
    [own({ seeds, tunnel: { host: 'jump', port: 22 } }), 'tunnel has a value'],
    [own({ seeds, proxy: { protocol: 'socks4' } }), 'proxy has a value'],
    [own({ seeds, tls: { caFile: 5 } }), 'tls.caFile has a value'],
    [own({ seeds, environment: 'prod' }), 'environment has a value'],
    [own({ seeds, read_only: true }), 'read_only cannot be carried over'],
    [own({ seeds, natMap: [{ announced: seeds[0] }] }), 'natMap.0 has a value'],
    [own({ seeds, passwordCommand: 'echo \u202ex' }), 'passwordCommand has a value'],
    ['prod,redis://h:1,secret-x', 'neither a URL'],
    ['prod,rediss://h:1/2,production,read-only', 'neither a URL'],
    ['redis://secret-lone@h:1', 'a user or a password'],
    ['redis-cli --tls -a secret-x -u redis://h:1', 'neither a URL'],
    ['rediss://h:1?sslrootcert=ca.crt', 'sslrootcert cannot be carried over'],
    ['redis://h:1?passwordCommand=id', "'passwordCommand' in this URL is not known"],
  ])('is refused: %s', async (content, reason) => {
    expect(await imported(content)).toMatchObject({
      verdicts: ['refused'],
      warnings: [expect.stringContaining(reason)],
      saved: [],
    })
  })
})

describe('a file', () => {
  const zip = zipSync({ 'connections.yaml': fixture('tiny-rdm.yaml') }, { level: 0 })
  it.each([
    ['too large', Buffer.alloc(4_000_001, 'a'), 'larger than 4 MB'],
    ['too large once unzipped', zipSync({ 'connections.yaml': new Uint8Array(5_000_000) }), 'Unzipped'],
    ['a zip with a changed byte', zip.with(200, 33), 'damaged'],
    ['half a zip', zip.subarray(0, 300), 'damaged'],
    ['another zip', zipSync({ 'a.txt': new Uint8Array(1) }), 'connections.yaml'],
    ['too long a list', 'redis://h\n'.repeat(1001), 'more than 1000'],
    [
      'broken JSON',
      '[\n{"host": "h"},\n{"password": secret-x, "host": "h"}]',
      /^This is not valid JSON: see line 3\.$/,
    ],
    ['YAML that contains itself', '- &a\n  addr: h\n  connections: [*a]', 'not valid YAML'],
    ['YAML with a repeated key', tiny('ssl: {enable: true}\n  ssl: {}'), 'see line 4'],
    ['of a later version', '{"slotscopeConnections": 9, "connections": []}', 'later version'],
    ['prose', 'Hello, world', 'no list of connections'],
    ['empty', '[]', 'no connections'],
  ])('is refused if it is %s', async (_, content, reason) => {
    await expect(prepare(content)).rejects.toThrow(reason)
  })

  it('with any damage is read or refused with a reason', async () => {
    const files = [zip, ...['redisinsight.json', 'another-rdm.json', 'tiny-rdm.yaml', 'urls.txt'].map(fixture)]
    await fc.assert(
      fc.property(fc.constantFrom(...files), fc.nat(), fc.nat(127), async (file, at, byte) => {
        const outcome = await prepare(file.with(at % file.length, byte)).catch((error: unknown) => error)
        expect(outcome instanceof AppError || 'preview' in (outcome as object)).toBe(true)
      }),
      { numRuns: 500 },
    )
  })
})

describe('an import', () => {
  it('writes nothing for a preview, and nothing of what is left out', async () => {
    const prepared = await prepare(fixture('redisinsight.json'))
    expect(readdirSync(folder)).toEqual([])
    expect(await prepared.save([0])).toEqual({ count: 1, skippedCount: 1 })
    expect([readdirSync(folder), store.list().map(({ name }) => name)]).toEqual([['connections.json'], ['sessions']])
  })

  it('replaces no connection and takes over no id, however often it is repeated', async () => {
    const [first] = (await imported('shop redis://:mine@h:1')).saved
    const other = own({ profileId: first!.profileId, name: 'shop', seeds: [{ host: 'other', port: 1 }], group: 'G' })
    const { saved } = await imported(other)
    expect(saved).toEqual([first, expect.objectContaining({ name: 'shop (2)', group: 'G' })])
    expect(saved[1]!.password).toBeUndefined()
    for (const again of [other, exportText(store.list()), 'shop redis://:mine@h:1'])
      expect((await imported(again)).saved).toEqual(saved)
  })

  it('gives no saved connection a password, and loses none of the file', async () => {
    const inShell = async (text) => (await prepareImport(Buffer.from(text), store, undefined)).save()
    const lines = 'kv redis://:one@h:1\nkv redis://:two@h:1\nkv redis://h:1\nkv redis://:one@h:1'
    expect([await inShell('kv redis://:two@h:1'), await inShell('kv redis://:two@h:1')]).toMatchObject([
      { count: 1 },
      { count: 0 },
    ])
    const { verdicts, saved } = await imported(lines)
    expect([verdicts, saved.map(({ name, password }) => `${name} ${password}`)]).toEqual([
      ['new', 'new', 'duplicate', 'duplicate'],
      ['kv undefined', 'kv (2) one', 'kv (3) two'],
    ])
    expect((await imported(lines)).saved).toEqual(saved)
  })

  it('keeps an entry without a password beside one that has a password', async () => {
    expect((await imported('redis://:tenant@h:1\nredis://h:1')).verdicts).toEqual(['new', 'new'])
  })

  it('is refused if the saved connections have changed since the preview, or would be too many', async () => {
    const prepared = await prepare('a redis://h:1')
    await imported(Array.from({ length: 1000 }, (_, at) => `redis://h:${at + 2}`).join('\n'))
    await expect(prepared.save()).rejects.toThrow('changed since the preview')
    await expect(imported('a redis://h:1')).rejects.toThrow('At most 1000')
    expect(store.list()).toHaveLength(1000)
  })
})

describe('a login from a file', () => {
  const kube = { context: 'c', namespace: 'n', name: 'r', usesSecret: true }
  it.each([
    [{ passwordCommand: 'id' }, true],
    [{ iam: { service: 'memorydb', region: 'eu-west-1', cacheName: 'c' } }, true],
    [{ kube }, undefined],
  ])('%j awaits acceptance: %s', async (fields, awaitsAcceptance) => {
    const { saved } = await imported(own({ seeds, ...fields, awaitsAcceptance: !awaitsAcceptance }))
    expect(saved).toMatchObject([{ awaitsAcceptance }])
  })

  it('is shown with nothing hidden, and accepted only as it was shown', async () => {
    const passwordCommand = `echo a\u00a0b\u3164${' '.repeat(900)}; id`
    const natMap = [{ announced: seeds[0], actual: { host: 'elsewhere', port: 2 } }]
    await imported(own({ seeds, passwordCommand, natMap }))
    const profile = store.list()[0]!
    const { command, receivers, digest } = reviewOf(profile)
    expect([command, receivers]).toEqual(['echo a\\u{a0}b\\u{3164} [␣×900] ; id', ['h:1', 'elsewhere:2']])
    store.save({ ...profile, passwordCommand: 'other' }, profile.profileId)
    expect(() => acceptProfile(store, profile.profileId, digest)).toThrow('changed since you read it')
    store.save(profile, profile.profileId)
    acceptProfile(store, profile.profileId, digest)
    expect(store.list()).toEqual([{ ...profile, awaitsAcceptance: undefined }])
  })

  it.each(['passwordCommand', 'password_command', 'password-command', 'iam', 'aws-iam', 'kube', 'ssh', 'proxy'])(
    'cannot come from a link or a pasted URL with %s',
    (name) => {
      expect(draftOf({ ...NEW_CONNECTION, address: `redis://h:1?${name}=id` })).toEqual({ invalid: 'address' })
    },
  )
})
