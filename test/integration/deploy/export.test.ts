import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type IStatefulSet, StatefulSet } from 'kubernetes-models/apps/v1'
import { NetworkPolicy } from 'kubernetes-models/networking.k8s.io/v1'
import { PodDisruptionBudget } from 'kubernetes-models/policy/v1'
import { ConfigMap, type IConfigMap, Service } from 'kubernetes-models/v1'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing, run, slotscope } from '../../tools/support/program.ts'
import type { TestNode } from '../../tools/support/redis-nodes.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

const PASSWORD = 'pa$s "word'

/** The slots of each primary, with the number of its replicas. */
function shapeOf(nodesText: string): string[] {
  const lines = parseClusterNodes(nodesText)
  return lines
    .filter(({ role }) => role === 'primary')
    .map(
      ({ nodeId, slotRanges }) =>
        `${slotRanges.join(' ')}: ${lines.filter(({ primaryId }) => primaryId === nodeId).length}`,
    )
    .sort()
}

describe.skipIf(['redis-server', 'redis-cli'].some((program) => isMissing(program, 'exports of a cluster')))(
  'an export of a cluster with uneven slots',
  () => {
    let parent: string
    let cluster: TribCluster

    beforeAll(async () => {
      parent = mkdtempSync(join(tmpdir(), 'slotscope-export-'))
      cluster = await TribCluster.start('redis-server', {
        primaries: 3,
        replicas: 1,
        spare: 3,
        extra: [
          '--maxmemory-policy',
          'allkeys-lru',
          '--timeout',
          '900',
          '--hash-max-ziplist-entries',
          '77',
          '--client-output-buffer-limit',
          'pubsub 1000000 0 0',
          '--replica-priority',
          '7',
        ],
      })
      expect(
        (
          await cluster.trib(
            'reshard',
            '--from',
            cluster.ids[0]!,
            '--to',
            cluster.ids[2]!,
            '--slots',
            '100',
            '--yes',
            cluster.address(0),
          )
        ).code,
      ).toBe(0)
    })
    afterAll(async () => {
      await cluster?.stop()
      rmSync(parent, { recursive: true })
    })

    async function exported(format: string, ...args: string[]): Promise<string> {
      const folder = join(mkdtempSync(join(parent, format)), 'my cluster')
      const { code, stderr } = await slotscope(['export', format, '--out', folder, ...args])
      expect(code, stderr).toBe(0)
      return folder
    }

    it.each(variants(['', PASSWORD], PASSWORD))(
      'as redis.conf files is started and created by its own scripts, with the password %j',
      async (password) => {
        const port = await freePortRow(6)
        const folder = await exported('redis-conf', cluster.address(1), '--first-port', String(port))
        const env = { REDIS_PASSWORD: password, ...(password === '' ? {} : { REDISCLI_AUTH: password }) }
        const script = async (name: string): Promise<void> =>
          expect(await run(join(folder, name), [], { env, timeoutMs: 100_000 })).toMatchObject({ code: 0, stderr: '' })
        const cli = async (...args: string[]): Promise<string> =>
          (await run('redis-cli', ['-c', '-p', String(port), ...args], { env })).stdout
        onTestFinished(() => script('stop.sh'))
        await script('start.sh')
        await script('create-cluster.sh')
        expect(await cli('--cluster', 'check', `127.0.0.1:${port}`)).toMatch(
          /All nodes agree[^]*All 16384 slots covered/,
        )
        expect(shapeOf(await cli('cluster', 'nodes'))).toEqual(
          shapeOf(await cluster.nodes[0]!.text('cluster', 'nodes')),
        )
        expect([await cli('set', 'a', 'kept'), await cli('config', 'get', 'maxmemory-policy')]).toEqual([
          'OK\n',
          'maxmemory-policy\nallkeys-lru\n',
        ])
        for (const name of ['timeout', 'hash-max-listpack-entries', 'client-output-buffer-limit'])
          expect(await cli('config', 'get', name)).toBe(
            (await run('redis-cli', ['-p', cluster.address(1).split(':')[1]!, 'config', 'get', name])).stdout,
          )
        expect([readdirSync(join(folder, 'data')).length, readdirSync(join(folder, 'log')).length]).toEqual([6, 6])

        // A second run must not give a slot back to its first owner.
        await cli(
          '--cluster',
          'reshard',
          `127.0.0.1:${port}`,
          '--cluster-from',
          'all',
          '--cluster-to',
          (await cli('cluster', 'myid')).trim(),
          '--cluster-slots',
          '4',
          '--cluster-yes',
        )
        const before = shapeOf(await cli('cluster', 'nodes'))
        await script('start.sh')
        await script('create-cluster.sh')
        expect([shapeOf(await cli('cluster', 'nodes')), await cli('get', 'a')]).toEqual([before, 'kept\n'])
      },
    )

    it.skipIf(isMissing('docker-compose', 'a compose file by its schema'))(
      'as a compose file is valid by the Compose Specification',
      async () => {
        const file = join(await exported('compose', cluster.address(0)), 'compose.yaml')
        expect((await run(join(file, '../make-secrets.sh'), [])).code).toBe(0)
        expect(await run('docker-compose', ['-f', file, 'config', '--quiet'])).toMatchObject({ code: 0, stderr: '' })
        writeFileSync(file, readFileSync(file, 'utf8').replace('healthcheck', 'health_check'))
        expect((await run('docker-compose', ['-f', file, 'config', '--quiet'])).code).toBe(1)
      },
    )

    it.skipIf(isMissing('systemd-analyze', 'unit files'))('as unit files passes systemd-analyze verify', async () => {
      const units = join(await exported('systemd', cluster.address(0), '--name', 'shop'), 'units')
      expect(
        await run('systemd-analyze', [
          'verify',
          '--man=no',
          ...['shop.target', 'shop-create.service', 'shop@7000.service'].map((unit) => join(units, unit)),
        ]),
      ).toEqual({ code: 0, stdout: '', stderr: '' })
    })

    it('for Kubernetes is valid by the schemas of its API', async () => {
      const kinds = { ConfigMap, Service, PodDisruptionBudget, NetworkPolicy, StatefulSet }
      const text = readFileSync(join(await exported('kubernetes', cluster.address(0)), 'redis-cluster.yaml'), 'utf8')
      const validate = (yaml: string): string[] =>
        parseAllDocuments(yaml, { version: '1.1' }).map((document) => {
          const data = document.toJS() as { kind: keyof typeof kinds; apiVersion: string }
          const model = new kinds[data.kind](data as never)
          model.validate()
          expect(model.apiVersion).toBe(data.apiVersion)
          return data.kind
        })
      expect([...new Set(validate(text))]).toEqual(Object.keys(kinds))
      expect(() => validate(text.replace('replicas: 2', 'replicas: six'))).toThrow()
    })

    it('for Kubernetes calls a node ready only if its cluster is ok and, as a replica, it is in sync', async () => {
      const folder = await exported('kubernetes', '--no-password')
      const documents = parseAllDocuments(readFileSync(join(folder, 'redis-cluster.yaml'), 'utf8'))
      const first = (kind: string): unknown => documents.find((document) => document.get('kind') === kind)!.toJS()
      for (const [name, text] of Object.entries((first('ConfigMap') as IConfigMap).data!))
        writeFileSync(join(folder, name), text)
      const [program, ...words] = (first('StatefulSet') as IStatefulSet).spec!.template.spec!.containers[0]!
        .readinessProbe!.exec!.command!
      const isReady = async ({ port }: TestNode): Promise<boolean> =>
        (
          await run(
            program!,
            words.map((word) => word.replace('/etc/cluster', folder).replace(/^6379$/, String(port))),
          )
        ).code === 0
      const other = await TribCluster.start('redis-server', { primaries: 3, replicas: 1 })
      onTestFinished(() => other.stop())
      const [primary, replica] = [other.nodes[0]!, other.nodes[3]!]
      await until('both are ready', async () => (await isReady(primary)) && isReady(replica))

      await replica.call('config', 'set', 'masteruser', 'nobody', 'masterauth', 'wrong')
      await replica.call('client', 'kill', 'type', 'master')
      expect([await isReady(primary), await isReady(replica)]).toEqual([true, false])

      await Promise.all([other.nodes[1]!, other.nodes[2]!].map((node) => node.crash()))
      await until('the cluster is down', async () =>
        (await primary.text('cluster', 'info')).includes('cluster_state:fail'),
      )
      expect([await primary.call('ping'), await isReady(primary)]).toEqual(['PONG', false])
    })

    it.skipIf(isMissing('prlimit', 'a node whose disk is full'))(
      'does not fail over with an open slot, and calls a node whose disk is full live but not ready',
      async () => {
        const port = await freePortRow(4)
        const folder = await exported('redis-conf', '--first-port', String(port), '--no-password', '--masters', '2')
        const script = (name: string, ...args: string[]) =>
          run('sh', ['-c', `trap '' XFSZ; sh "$0/${name}" "$@"`, folder, ...args], { timeoutMs: 100_000 })
        const ask = async (at: number, ...args: string[]): Promise<string> =>
          (await run('redis-cli', ['-p', String(port + at), ...args])).stdout.trim()
        const holds = async (check: string, at: number): Promise<boolean> =>
          (
            await run('sh', [
              '-c',
              `HERE=$0; . "$(find "$0" -name common.sh)"; ${check} 127.0.0.1:${port + at}`,
              folder,
            ])
          ).code === 0
        onTestFinished(async () => void (await script('stop.sh')))
        expect([(await script('start.sh')).code, (await script('create-cluster.sh')).code]).toEqual([0, 0])

        await ask(0, 'cluster', 'setslot', '3300', 'migrating', await ask(1, 'cluster', 'myid'))
        expect(await script('restart.sh')).toMatchObject({
          code: 1,
          stderr: expect.stringContaining('A slot is being moved there'),
        })
        expect(await ask(0, 'cluster', 'nodes')).toMatch(/myself,master.*\[3300->-/)

        const pid = /process_id:(\d+)/.exec(await ask(1, 'info', 'server'))![1]!
        expect([await holds('is_ready', 1), (await run('prlimit', ['--pid', pid, '--fsize=0:'])).code]).toEqual([
          true,
          0,
        ])
        onTestFinished(async () => void (await run('prlimit', ['--pid', pid, '--fsize=unlimited:'])))
        await ask(1, 'set', 'a', '1')
        await until('it can’t save', async () => (await ask(1, 'ping')).startsWith('MISCONF'))
        expect([await holds('is_live', 1), await holds('is_ready', 1)]).toEqual([true, false])
      },
    )

    it('can be made from a saved plan, and from numbers', async () => {
      const plan = join(parent, 'plan.json')
      await cluster.trib(
        'create',
        '--yes',
        '--dry-run',
        '--plan-out',
        plan,
        ...[6, 7, 8].map((index) => cluster.address(index)),
      )
      const shapeAt = async (folder: string): Promise<unknown> =>
        (JSON.parse((await slotscope(['review', '--json', folder])).stdout) as { shape: unknown }).shape
      expect(await shapeAt(await exported('compose', '--plan', plan))).toEqual({ primaries: 3, replicas: 0 })
      expect(await shapeAt(await exported('redis-conf', '--masters', '2', '--replicas', '2'))).toEqual({
        primaries: 2,
        replicas: 4,
      })
    })

    it('says where it differs from the source, and which option has no effect', async () => {
      const { code, stderr } = await slotscope([
        'export',
        'kubernetes',
        cluster.address(0),
        '--announce',
        '10.0.0.1',
        '--out',
        join(parent, 'warned'),
      ])
      expect([code, stderr.split('\n')]).toEqual([
        0,
        [
          'Warning: --announce has no effect on the format kubernetes.',
          expect.stringMatching(/^Warning: The source has no append-only file/),
          expect.stringMatching(/^Warning: The source has changed these settings.*replica-priority/),
          expect.stringMatching(/^Warning: No maxmemory was set/),
          '',
        ],
      ])
      expect(readFileSync(join(parent, 'warned/redis-cluster.yaml'), 'utf8')).toMatch(
        /appendonly yes[^]*image: redis:\d+\.\d+\.\d+\n/,
      )
    })

    it('keeps the version of a source that does not allow INFO, and says what it could not read', async () => {
      const version = /redis_version:([\d.]+)/.exec(await cluster.nodes[0]!.text('info', 'server'))![1]!
      await cluster.nodes[0]!.call('acl', 'setuser', 'default', '-info')
      onTestFinished(async () => void (await cluster.nodes[0]!.call('acl', 'setuser', 'default', '+info')))
      const { stderr } = await slotscope(['export', 'compose', cluster.address(0), '--out', join(parent, 'no-info')])
      expect(stderr).toContain(
        `does not allow INFO, so its modules and its memory in use were not read. The export is for redis ${version}:`,
      )
      expect(readFileSync(join(parent, 'no-info/compose.yaml'), 'utf8')).toContain(`image: redis:${version}\n`)
    })

    it('as compose files for several machines has folders that are named after the export', async () => {
      const folder = await exported('compose', '--announce', '10.0.0.1,10.0.0.2')
      expect((await run(join(folder, 'make-secrets.sh'), [])).code).toBe(0)
      expect(readdirSync(join(folder, 'my-cluster-10.0.0.2/secrets'))).toEqual(['password'])
      expect(readdirSync(await exported('compose', '--announce', '10.0.0.1,10.0.0.2', '--name', 'shop'))).toContain(
        'shop-10.0.0.1',
      )
    })

    it('uses TLS for a planned cluster if --tls is given', async () => {
      expect(readFileSync(join(await exported('redis-conf', '--tls'), 'conf/redis-7000.conf'), 'utf8')).toMatch(
        /^port 0\ntls-port 7000\n[^]*^tls-cluster yes\ntls-replication yes$/m,
      )
    })

    it('replaces no file, and says what is wrong with its input', async () => {
      const folder = await exported('compose')
      writeFileSync(join(folder, 'redis.conf'), 'edited')
      rmSync(join(folder, 'compose.yaml'))
      const refusal = async (...args: string[]): Promise<string> =>
        slotscope(['export', ...args, '--out', folder]).then(({ code, stderr }) => `${code} ${stderr}`)
      expect(await refusal('compose')).toMatch(/^1 .*redis\.conf exists already/)
      expect([readFileSync(join(folder, 'redis.conf'), 'utf8'), readdirSync(folder).includes('compose.yaml')]).toEqual([
        'edited',
        false,
      ])
      expect(await refusal('systemd', '--name', '../x')).toMatch(/^1 The name may have/)
      expect(await refusal('redis-conf', '--announce', '1.2.3.4; reboot')).toMatch(/^1 The address must be/)
      expect(await refusal('redis-conf', cluster.address(6))).toMatch(/^1 Not each of the 16384 slots/)
      expect(await refusal('helm')).toMatch(/^2 .*Allowed choices/)
    })
  },
)
