import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { startRelay } from '../../../tools/support/tcp-relay.ts'
import { slotscope } from '../../../tools/support/program.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { askOnce, askSentinel, failOver, keyCounts, KeyspaceServers, PASSWORDS } from '../keyspaces/keyspace-lab.ts'
import { BulkLab } from './bulk-lab.ts'

const KIND = 'redis-8.8'
const CREATE = { kind: 'create', member: { type: 'string', value: { text: 'v', as: 'text' } } }
const LOGINS = { password: PASSWORDS.servers, sentinelPassword: PASSWORDS.sentinels }
const SHELL_LOGINS = ['--no-auth-warning', '-a', PASSWORDS.servers, '--sentinel-pass', PASSWORDS.sentinels]
const at = (port) => ({ host: '127.0.0.1', port })
const leading = (from, to) => [{ announced: at(from), actual: at(to) }]

describe.skipIf(isKindMissing(KIND, 'the primary that sentinels name'))('the primary that sentinels name', () => {
  const servers = new KeyspaceServers(KIND)
  let lab: BulkLab

  beforeAll(async () => void (lab = await BulkLab.open()))
  afterAll(async () => {
    await lab.close()
    await servers.close()
  })

  /** One key through the window and one through a shell, each on a new connection. @returns what they said */
  function write(port: number, natMap = []): Promise<string[]> {
    const inWindow = async () => {
      const connectionId = await lab.connect(port, { ...LOGINS, natMap })
      const result = await lab.page.call('values.edit', { connectionId, key: 'window', edit: CREATE })
      return result.ok ? result.value : result.message
    }
    const inShell = async () => {
      const name = `group-${port}`
      await lab.page.value('profile.save', { name, ...at(port), sentinelGroup: 'shop', natMap })
      const env = { SLOTSCOPE_HOME: lab.home, XDG_DATA_HOME: lab.home }
      const { stdout, stderr } = await slotscope(['cli', '--connection', name, ...SHELL_LOGINS, 'set', 'shell', 'v'], {
        env,
      })
      return (stdout + stderr).trim()
    }
    return Promise.all([inWindow(), inShell()])
  }

  /** The sentinel may not run INFO there, so it stays as it is in the seconds after a failover. */
  async function withoutRunId() {
    const primary = await servers.locked()
    await primary.call('acl', 'setuser', 'watcher', 'on', `>${PASSWORDS.servers}`, '&*', '+@all', '-info')
    const port = await servers.sentinel({})
    await primary.call('acl', 'setuser', 'default', '-info')
    await askSentinel(port, 'monitor', 'shop', '127.0.0.1', String(primary.port), '1')
    await askSentinel(port, 'set', 'shop', 'auth-user', 'watcher', 'auth-pass', PASSWORDS.servers)
    await primary.call('acl', 'setuser', 'default', '+info')
    return { primary, port }
  }

  it('is proven by their hello while they have no run id', async () => {
    const { primary, port } = await withoutRunId()
    expect([await write(port), await keyCounts(primary), String(await askSentinel(port, 'master', 'shop'))]).toEqual([
      ['done', 'OK'],
      { 0: 2 },
      expect.stringContaining(',runid,,'),
    ])
  })

  it('is not a server that other sentinels watch under that name', { timeout: 60_000 }, async () => {
    const [{ primary, port }, other] = await Promise.all([withoutRunId(), servers.locked()])
    await servers.sentinel({ shop: other })
    const refusal = expect.stringContaining('can’t be checked')
    expect([await write(port, leading(primary.port, other.port)), await keyCounts(other)]).toEqual([
      [refusal, refusal],
      {},
    ])
  })

  it.each([
    ['is written to', false],
    ['is not an unrelated server', true],
  ])('%s right after a failover', { timeout: 90_000 }, async (_, isAstray) => {
    const [primary, other] = await Promise.all([servers.locked(), servers.locked()])
    const replica = await servers.locked(primary)
    const port = await servers.sentinel({ shop: primary })
    await failOver(port, 'shop', replica)
    await until('the failover is over', async () =>
      String(await askSentinel(port, 'master', 'shop')).includes(`port,${replica.port},`),
    )
    const said = await write(port, isAstray ? leading(replica.port, other.port) : [])
    const refusal = expect.stringMatching(/can’t be checked|leads to another server|nothing was written/)
    expect([said, await keyCounts(other), await keyCounts(replica)]).toEqual(
      isAstray ? [[refusal, refusal], {}, {}] : [['done', 'OK'], {}, { 0: 2 }],
    )
  })

  it('is not that of an unrelated sentinel at the address of one of theirs', { timeout: 90_000 }, async () => {
    const [primary, other] = await Promise.all([servers.locked(), servers.locked()])
    const replica = await servers.locked(other)
    const [port, peer, stranger] = await Promise.all(
      [primary, primary, other].map((shop) => servers.sentinel({ shop })),
    )
    // That gives the stranger the higher epoch.
    await failOver(stranger, 'shop', replica)
    await until('they know each other', async () =>
      String(await askSentinel(port, 'sentinels', 'shop')).includes(`,${peer},`),
    )
    expect([await write(port, leading(peer, stranger)), await keyCounts(primary), await keyCounts(replica)]).toEqual([
      ['done', 'OK'],
      { 0: 2 },
      {},
    ])
  })

  it.each([[[]], [['-sentinel|slaves']], [['-sentinel|slaves', '-sentinel|replicas']]])(
    'is not the former one, although the new one’s address leads there and hellos reach both: %j',
    { timeout: 90_000 },
    async (rules) => {
      const primary = await servers.locked()
      const replica = await servers.locked(primary)
      const port = await servers.sentinel({ shop: primary })
      // So that it stays a primary, however slow the machine is.
      await primary.call('acl', 'setuser', 'default', '-slaveof', '-replicaof')
      await failOver(port, 'shop', replica)
      await askOnce(port, PASSWORDS.sentinels, 'acl', 'setuser', 'default', ...rules)
      const refusal = expect.stringMatching(/can’t be checked|leads to another server|nothing was written/)
      expect([await write(port, leading(replica.port, primary.port)), await keyCounts(primary)]).toEqual([
        [refusal, refusal],
        {},
      ])
    },
  )

  it('is not the one that a sentinel names which has missed the failover', { timeout: 90_000 }, async () => {
    const [primary, former] = await Promise.all([servers.locked(), servers.locked()])
    const replica = await servers.locked(primary)
    const ports = await Promise.all([former, primary].map((shop) => servers.sentinel({ shop })))
    await failOver(ports[1], 'shop', replica)
    const url = `redis+sentinel://${ports.map((port) => `127.0.0.1:${port}`).join(',')}/shop`
    const { stdout } = await slotscope(['cli', '-u', url, ...SHELL_LOGINS, 'set', 'shell', 'v'])
    expect([stdout, await keyCounts(former), await keyCounts(replica)]).toEqual(['OK\n', {}, { 0: 1 }])
  })

  it('is followed through a failover by a user who may not subscribe', { timeout: 90_000 }, async () => {
    const primary = await servers.locked()
    const replica = await servers.locked(primary)
    const port = await servers.sentinel({ shop: primary })
    await askOnce(port, PASSWORDS.sentinels, 'acl', 'setuser', 'default', 'resetchannels')
    // The old primary would otherwise send it on with READONLY.
    await primary.call('acl', 'setuser', 'default', '-slaveof', '-replicaof')
    const connectionId = await lab.connect(port, LOGINS)
    const { terminalId } = await lab.page.value('terminal.open', { connectionId, columns: 80, rows: 24 })
    const type = (line) => lab.page.value('terminal.input', { terminalId, data: `${line}\r` })
    await until('it writes', async () => (await type('set before v'), (await keyCounts(primary))[0]))
    await failOver(port, 'shop', replica)
    await until(
      'it writes to the new primary',
      async () => (await type('set after v'), await askOnce(replica.port, PASSWORDS.servers, 'exists', 'after')),
      20_000,
    )
  })

  it('is not an unrelated server to which its address begins to lead', { timeout: 60_000 }, async () => {
    const [primary, other] = await Promise.all([servers.locked(), servers.locked()])
    const [port, relay] = await Promise.all([servers.sentinel({ shop: primary }), startRelay(primary.port)])
    onTestFinished(() => relay.close())
    const connectionId = await lab.connect(port, { ...LOGINS, natMap: leading(primary.port, relay.port) })
    const edit = async (key) => (await lab.page.call('values.edit', { connectionId, key, edit: CREATE })).value
    expect(await edit('first')).toBe('done')
    relay.lead(other.port)
    expect([await edit('second'), await edit('third'), await keyCounts(other)]).toEqual([undefined, undefined, {}])
    relay.lead(primary.port)
    await until('the primary is used again', async () => (await edit('last')) === 'done', 30_000)
  })

  it('is not an unrelated server to which the second socket of a pipe leads', async () => {
    const [primary, other] = await Promise.all([servers.locked(), servers.locked()])
    const port = await servers.sentinel({ shop: primary })
    await until('it has the run id', async () =>
      /runid,[0-9a-f]/.test(String(await askSentinel(port, 'master', 'shop'))),
    )
    const relay = await startRelay(primary.port, 0, '127.0.0.1', () => relay.lead(other.port, true))
    onTestFinished(() => relay.close())
    await lab.page.value('profile.save', {
      name: 'piped',
      ...at(port),
      sentinelGroup: 'shop',
      natMap: leading(primary.port, relay.port),
    })
    const env = { SLOTSCOPE_HOME: lab.home, XDG_DATA_HOME: lab.home }
    const { code, stderr } = await slotscope(['cli', '--connection', 'piped', ...SHELL_LOGINS, '--pipe'], {
      env,
      input: 'SET k v\r\n',
    })
    expect([code, stderr, await keyCounts(other)]).toEqual([1, expect.stringContaining('another server'), {}])
  })

  it.each(['blog', 'wiki', 'zoo'])('is not the primary of their other group %s', async (name) => {
    const [shop, other] = await Promise.all([servers.locked(), servers.locked()])
    const port = await servers.sentinel({ shop, [name]: other })
    const connectionId = await lab.connect(port, { ...LOGINS, natMap: leading(shop.port, other.port) })
    const { ok } = await lab.page.call('values.edit', {
      connectionId,
      keyspace: { db: 0, group: 'shop' },
      key: 'k',
      edit: CREATE,
    })
    expect([ok, await keyCounts(other)]).toEqual([false, {}])
  })
})
