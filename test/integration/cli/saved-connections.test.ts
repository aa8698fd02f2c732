import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ProfileStore } from '../../../src-main/profiles/profile-store.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { isMissing, run, slotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { SSHD, type SshServer, startSshServer } from '../../tools/support/ssh-server.ts'
import { type Relay, startRelay } from '../../tools/support/tcp-relay.ts'

const WHAT = 'saved connections in a shell'

describe.skipIf(isMissing('redis-server', WHAT) || isMissing(SSHD, WHAT))(WHAT, () => {
  let home: string
  let nodes: TestNode[]
  /** `decoy` has the address by which the connection `old` means `source`. */
  let source: TestNode, decoy: TestNode
  let ssh: SshServer, relay: Relay
  let tunnelledBytes = 0

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'slotscope-saved-'))
    nodes = await startNodes('redis-server', 3, ['--cluster-enabled', 'yes', '--save', ''])
    ;[source, decoy] = await startNodes('redis-server', 2, ['--save', ''])
    ssh = await startSshServer()
    relay = await startRelay(ssh.port, 0, '127.0.0.1', (chunk) => (tunnelledBytes += chunk.length))
    await run('redis-cli', ['--cluster', 'create', ...nodes.map(({ port }) => `127.0.0.1:${port}`), '--cluster-yes'])
    await untilClusterOk(nodes)
    const at = ({ port }: { port: number }) => ({ host: '127.0.0.1', port })
    const [closedPort] = await freePorts(1)
    const { username, keyFile, hostKey } = ssh
    const plain = { environment: 'none', readOnly: false, trustsAnnounced: false, natMap: [] }
    const shop = {
      ...plain,
      seeds: [at({ port: closedPort }), at(nodes[0])],
      tunnel: { ...at(relay), username, keyFile, hostKey },
    }
    const old = { ...shop, seeds: [at(decoy)], db: 2, natMap: [{ announced: at(decoy), actual: at(source) }] }
    new ProfileStore(join(home, 'connections.json')).addAll([
      { ...shop, name: 'shop' },
      { ...shop, name: 'guarded', readOnly: true },
      { ...shop, name: 'live shop', environment: 'production' },
      { ...old, name: 'old' },
      { ...old, name: 'old guarded', readOnly: true },
    ])
  })
  afterAll(async () => {
    await Promise.all([stopNodes([...nodes, source, decoy]), ssh.stop(), relay.close()])
    rmSync(home, { recursive: true, force: true })
  })

  async function shell(line: string, name: string, input = '', ...more: string[]) {
    const [subcommand, ...words] = line.split(' ')
    const env = { SLOTSCOPE_HOME: home }
    const { code, stdout, stderr } = await slotscope([subcommand, '--connection', name, ...words, ...more], {
      env,
      input,
    })
    return `${code} ${stdout}${stderr}`
  }
  const moveSlot = async (slot: number) =>
    `trib reshard --ranges ${slot} --to ${await nodes[1].text('cluster', 'myid')}`
  const slotCount = async () => (await nodes[0].text('cluster', 'nodes')).match(/myself.* connected (.*)/)[1]

  it.each([
    ['cli ping', /^0 PONG/],
    ['cli --cluster info', /^0 .*0 keys in 3 masters/s],
    ['trib check', /^0 .*All 16384 slots covered/s],
    ['trib call echo hi', /^0 .*(hi.*){3}/s],
    ['slot a', /^0 .*owner {2}127\.0\.0\.1:\d+/s],
    ['trace get a', /^0 .*MOVED/s],
    ['doctor --sample 100', /^[01] .*no replica/is],
  ])('%s goes through the tunnel, past a seed that is down', async (line, output) => {
    const before = tunnelledBytes
    expect(await shell(line, 'shop')).toMatch(output)
    expect(tunnelledBytes).toBeGreaterThan(before)
  })

  it('changes nothing through a read-only connection', async () => {
    const before = await slotCount()
    for (const line of [
      `${await moveSlot(0)} --yes`,
      'trib call flushall',
      'trib set-timeout 9000',
      `trib import --yes --from 127.0.0.1:${decoy.port}`,
      'trace set a 1',
      'cli set a 1',
    ])
      expect([line, await shell(line, 'guarded')]).toEqual([line, expect.stringMatching(/read-only/)])
    expect(await shell('trib call flushall', 'guarded')).toMatch(/^1 /)
    expect([await slotCount(), await nodes[2].call('dbsize')]).toEqual([before, 0])
    expect(await nodes[0].text('info', 'commandstats')).not.toMatch(/flushall|config\|set|setslot/)
  })

  it('takes the name of a production connection before a change', async () => {
    const before = await slotCount()
    const line = await moveSlot(0)
    expect(await shell(line, 'live shop', 'yes\nyes\n')).toMatch(/^1 .*Nothing was changed/s)
    expect(await shell(`${line} --json`, 'live shop', 'live shop\n')).toMatch(/^1 .*Nothing was changed/s)
    for (const other of ['trib call flushall', 'trib set-timeout 9000', 'cli --cluster set-timeout 9000'])
      expect(await shell(other, 'live shop')).toMatch(/^1 .*Nothing was changed/s)
    expect(await shell('trib call ping', 'live shop')).toMatch(/^0 .*PONG/s)
    expect(await shell(`${line} --dry-run`, 'live shop')).toMatch(/^0 /)
    expect(await slotCount()).toBe(before)
    expect(await shell(line, 'live shop', 'live shop\nyes\n')).toMatch(/^0 /)
    expect(await slotCount()).toBe('1-5460')
  })

  it.each([
    ['trib failover', 'needs the replica'],
    ['trib check --tls', '--connection and --tls'],
    ['trib check --ssh other', '--connection and --ssh'],
    ['trace -p 7000 ping', 'not by both'],
    ['trib check -a x --password-command true', 'only one of'],
  ])('refuses %s', async (line, problem) => {
    expect(await shell(line, 'shop')).toMatch(new RegExp(`^2 .*${problem}`))
  })

  it('imports from a saved connection, and from no other server that has its address', async () => {
    for (const [node, value] of [
      [source, 'meant'],
      [decoy, 'other'],
    ] as const) {
      await node.call('select', 2)
      await node.call('set', 'a', value)
    }
    const plan = join(home, 'plan.json')
    const fromGuarded = (line: string) => shell(line, 'shop', '', '--from-connection', 'old guarded')
    for (const line of ['trib import --yes', 'trib import --yes --live'])
      expect(await fromGuarded(line)).toMatch(/^1 .*read-only/s)
    expect(await fromGuarded('trib import --yes --copy --from-db 2')).toMatch(/^0 .*Verified: all 1 key/s)
    expect([await nodes[2].call('getdel', 'a'), await source.call('get', 'a')]).toEqual(['meant', 'meant'])
    expect(await shell(`trib import --from-connection old --dry-run --plan-out ${plan}`, 'shop')).toMatch(/^0 /)
    expect(await shell(`trib import --yes --plan ${plan}`, 'shop')).toMatch(/^1 .*with --from-connection old\./s)
    expect(await shell(`trib import --yes --plan ${plan} --from-connection old`, 'shop')).toMatch(/^0 /)
    expect(await Promise.all([nodes[2], source, decoy].map((node) => node.call('get', 'a')))).toEqual([
      'meant',
      null,
      'other',
    ])
    const journals = readdirSync(home, { recursive: true }).filter((name) => /import-.*\.jsonl$/.test(name))
    expect(readFileSync(join(home, journals.sort().at(-1)), 'utf8')).toContain(
      '--connection shop --from-connection old',
    )
  })

  it('goes on with a live import, and takes it back, only by the route that it began with', async () => {
    await Promise.all([source.call('set', 'b', 'meant'), decoy.call('config', 'set', 'min-replicas-to-write', 2)])
    const plan = join(home, 'direct.json')
    const direct = `trib import --live --from 127.0.0.1:${source.port} --from-db 2 --dry-run --plan-out ${plan}`
    expect(await shell(direct, 'shop')).toMatch(/^0 .*reached directly from this machine/s)
    expect(await shell(`trib import --yes --plan ${plan} --from-connection old`, 'shop')).toMatch(
      /^1 .*Leave that out/s,
    )

    const done = await shell('trib import --live --yes --from-connection old', 'shop')
    expect(done).toMatch(/^0 .*these options too: --connection shop --from-connection old\n/s)
    const rollback = `trib rollback --yes ${/trib rollback (import\S+)/.exec(done)[1]}`
    expect(await shell(rollback, 'shop')).toMatch(/^1 .*with --from-connection old\./s)
    const store = new ProfileStore(join(home, 'connections.json'))
    const old = store.list().find(({ name }) => name === 'old')
    store.save({ ...old, natMap: [] }, old.profileId)
    expect(await shell(`${rollback} --from-connection old`, 'shop')).toMatch(/^1 .*have changed since/s)
    const locks = () => Promise.all([source, decoy].map((node) => node.text('config', 'get', 'min-replicas-to-write')))
    expect(await locks()).toEqual(['min-replicas-to-write,1000000000', 'min-replicas-to-write,2'])
    store.save(old, old.profileId)
    expect(await shell(`${rollback} --from-connection old`, 'shop')).toMatch(/^0 /)
    expect(await locks()).toEqual(['min-replicas-to-write,0', 'min-replicas-to-write,2'])
  })
})
