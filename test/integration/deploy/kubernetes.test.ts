import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { IS_FULL, kindsOfRun } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { ControlPlane, isKubernetesMissing } from './control-plane.ts'
import { expectSuccess, kindsOr } from './export-lab.ts'
import { Release } from './release.ts'

const WHAT = 'the export for Kubernetes'
const SLOW = { timeout: 600_000 }
const KINDS = kindsOfRun(kindsOr('valkey-9.0'))
let plane: ControlPlane

describe.skipIf(
  KINDS.length === 0 ||
    isKubernetesMissing(WHAT) ||
    lacksNamespaces(WHAT) ||
    isMissing('busybox', WHAT) ||
    isMissing('openssl', WHAT) ||
    KINDS.some((kind) => isKindMissing(kind, WHAT)),
)('with a real control plane', () => {
  beforeAll(async () => {
    plane = new ControlPlane()
    await plane.start()
    await plane.addHosts(['host-a', 'host-b', 'host-c'])
  })
  afterAll(() => plane.stop())

  describe.each(KINDS)('the export of a sandbox with TLS, on %s', (kind) => {
    let release: Release
    beforeAll(() => void (release = new Release(plane, kind, kind)))
    afterAll(() => release.close())

    it(
      'starts as its README says, with the pods of a shard on different hosts and the primaries on all three',
      SLOW,
      async () => {
        release.showLogsOnFailure()
        await release.start(true)
        const hostOf = (shard: number, ordinal: number): string =>
          release.kubelet.pod(`shop-shard-${shard}-${ordinal}`).object.spec.nodeName!
        expect([0, 1, 2].filter((shard) => hostOf(shard, 0) === hostOf(shard, 1))).toEqual([])
        expect(new Set([0, 1, 2].map((shard) => hostOf(shard, 0))).size).toBe(3)
        expect(await release.shell('kubectl get pdb -o jsonpath={.items[0].status.expectedPods}')).toBe('6')
      },
    )

    it('refuses to start a second cluster of the same name', SLOW, async () => {
      const { lab } = release
      const generations = 'kubectl get statefulset -o jsonpath={.items[*].metadata.generation}'
      const before = await release.shell(generations)
      const other = join(lab.parent, 'second')
      expectSuccess(await slotscope(['export', 'kubernetes', '--out', other, '--name', 'shop', '--no-password']))
      const start = /^```sh\n(\.\/check-install[^]*?)^```/m.exec(readFileSync(join(other, 'README.md'), 'utf8'))![1]!
      expect(await release.shell(`cd '${other}'\n{ ${start} } 2>&1 || echo refused`)).toMatch(/already has[^]*refused/)
      expect(await release.shell(generations)).toBe(before)
    })

    it('takes a second apply with another image, and replaces each pod without a failed command', SLOW, async () => {
      release.showLogsOnFailure()
      const { lab, kubelet, application } = release
      lab.edit('shop.yaml', /image: .*/g, 'image: redis:8.8.0')
      await application.expectUndisturbedBy(() => release.shell(lab.steps('Restart')[0]!))
      expect(kubelet.pods.map(({ object }) => object.spec.containers[0]!.image)).toEqual(Array(6).fill('redis:8.8.0'))
      expect(kubelet.history.flatMap(({ troubles }) => troubles)).toEqual([])
      lab.expectNoPasswordInArguments()
    })

    it(
      'keeps its keys when all pods come back at once, each at the address of a pod of another shard',
      SLOW,
      async () => {
        release.showLogsOnFailure()
        const { kubelet, application } = release
        const pods = kubelet.pods.toSorted((a, b) => a.object.metadata.name.localeCompare(b.object.metadata.name))
        pods.forEach(({ object }, at) => kubelet.nextAddresses.set(object.metadata.name, pods[(at + 2) % 6]!.address))
        await kubelet.lose(pods)
        await release.untilReady()
        expect(await application.countKeys()).toBe(1000)
        await release.untilCopied()
      },
    )

    it(
      'keeps the keys of a running replica when a pod of another shard gets the address of its primary',
      SLOW,
      async () => {
        release.showLogsOnFailure()
        const { kubelet, application } = release
        const [first, second] = [await release.primaryOf(0), await release.primaryOf(1)]
        kubelet.nextAddresses.set(second.object.metadata.name, first.address)
        const replica = kubelet.pods.find(
          (pod) => pod !== first && pod.object.metadata.name.startsWith('shop-shard-0'),
        )!
        const logLength = replica.log.length
        await kubelet.lose([first, second])
        await release.untilReady()
        expect(replica.log.slice(logLength)).not.toMatch(
          new RegExp(`Connecting to \\w+ ${first.address}:(?:(?!Connecting to)[^])*Flushing old data`),
        )
        expect(await application.countKeys()).toBe(1000)
        await release.untilCopied()
      },
    )

    it.runIf(IS_FULL)('is not ready while a replica is out of sync', SLOW, async () => {
      const primary = await release.primaryOf(0)
      const replica = release.kubelet.pods.find(
        (pod) => pod !== primary && pod.object.metadata.name.startsWith('shop-shard-0'),
      )!
      const user = (await release.ask(replica, 'config', 'get', 'masteruser')).split('\n')[1]!
      await release.ask(primary, 'acl', 'setuser', user, '-psync', '-sync')
      await release.ask(primary, 'client', 'kill', 'type', 'replica')
      await until('the replica is not ready', () => !replica.isReady)
      expect([await release.ask(replica, 'ping'), primary.isReady]).toEqual(['PONG\n', true])
      await release.ask(primary, 'acl', 'setuser', user, '+@all')
      await release.untilReady()
    })

    it.runIf(IS_FULL)(
      'keeps its keys when a primary comes back at its address with an empty volume',
      SLOW,
      async () => {
        release.showLogsOnFailure()
        const { kubelet, application } = release
        await release.untilCopied()
        const primary = await release.primaryOf(1)
        const { name } = primary.object.metadata
        kubelet.nextAddresses.set(name, primary.address)
        await kubelet.lose([primary], () => rmSync(kubelet.volumeOf(`data-${name}`), { recursive: true }))
        await release.untilReady()
        expect([await application.countKeys(), await release.ask(kubelet.pod(name), 'role')]).toEqual([
          1000,
          expect.stringMatching(/^slave/),
        ])
        await release.untilCopied()
      },
    )

    it.runIf(IS_FULL)(
      'keeps its keys when all pods come back at once, and a primary has an empty volume',
      SLOW,
      async () => {
        release.showLogsOnFailure()
        const { kubelet, application } = release
        await release.untilCopied()
        const { name } = (await release.primaryOf(0)).object.metadata
        await kubelet.lose(kubelet.pods, () => rmSync(kubelet.volumeOf(`data-${name}`), { recursive: true }))
        await release.untilReady()
        expect([await application.countKeys(), await release.ask(kubelet.pod(name), 'role')]).toEqual([
          1000,
          expect.stringMatching(/^slave/),
        ])
      },
    )

    // It ends with fewer pods than the export names, and a pod with a new volume would wait for those.
    it.runIf(IS_FULL)(
      'takes a new export with other settings and another replica, and a restart right after it',
      SLOW,
      async () => {
        release.showLogsOnFailure()
        const { lab, kubelet, application } = release
        const other = join(lab.parent, 'other')
        expectSuccess(
          await slotscope([
            'export',
            'kubernetes',
            '--out',
            other,
            '--name',
            'shop',
            '--with-tls',
            '--memory',
            '2Gi',
            '--replicas',
            '2',
          ]),
        )
        lab.edit(
          'shop.yaml',
          /^[^]*$/g,
          readFileSync(join(other, 'shop.yaml'), 'utf8')
            .replaceAll('$', '$$$$')
            .replace('cluster-node-timeout 15000', 'cluster-node-timeout 5000'),
        )
        await application.expectUndisturbedBy(async () => {
          for (const commands of lab.steps('Restart')) await release.shell(commands)
        })
        expect(await Promise.all(kubelet.pods.map((pod) => release.ask(pod, 'config', 'get', 'maxmemory')))).toEqual(
          Array(9).fill(`maxmemory\n${1024 ** 3}\n`),
        )
        await application.expectUndisturbedBy(() =>
          release.shell(
            `kubectl scale statefulset --all --replicas=2\nkubectl wait --for=delete --timeout=2m pod shop-shard-0-2 shop-shard-1-2 shop-shard-2-2`,
          ),
        )
      },
    )

    it.runIf(IS_FULL)('keeps its keys when it is deleted and applied again', SLOW, async () => {
      release.showLogsOnFailure()
      await release.shell(release.lab.steps('Stop')[0]!)
      await until('the pods are gone', () => release.kubelet.pods.length === 0, 200_000)
      await release.shell(
        release.lab
          .steps('Restart')[0]!
          .replace(/^kubectl wait .*\n.*/, "sed -i 's/replicas: 3/replicas: 2/' shop.yaml"),
      )
      expect(await release.application.countKeys()).toBe(1000)
    })
  })

  it.runIf(IS_FULL).each(KINDS)(
    'on %s, a replica finds its primary at a new address of which only other nodes have told it',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-moved`)
      const { lab, kubelet, application } = release
      const [primary, replica] = ['shop-shard-0-0', 'shop-shard-0-1']
      let address = '192.0.2.99'
      const route = async (verb: string): Promise<string> =>
        expectSuccess(
          await lab.network.run(kubelet.pod(replica).object.metadata.uid, ['ip', 'route', verb, 'blackhole', address]),
        )
      try {
        release.showLogsOnFailure()
        await release.start(false)
        await release.untilCopied()
        release.holdBack(primary, replica)
        kubelet.nextAddresses.set(primary, address)
        await kubelet.lose([kubelet.pod(primary), kubelet.pod(replica)])
        await until('its pod has been made again', () => kubelet.pod(replica))
        await route('add')
        release.holdBack()
        const knowsAddress = async () => (await release.ask(kubelet.pod(replica), 'cluster', 'nodes')).includes(address)
        await until('it has heard of the address', knowsAddress, 100_000)
        await route('del')
        await release.untilReady()
        // Once more, with a replica that keeps running. It could take over if its primary came back late.
        await release.ask(kubelet.pod(replica), 'config', 'set', 'cluster-replica-no-failover', 'yes')
        address = '192.0.2.98'
        await route('add')
        kubelet.nextAddresses.set(primary, address)
        await kubelet.lose([kubelet.pod(primary)])
        await until('it has heard of the next address', knowsAddress, 100_000)
        await route('del')
        const link = new RegExp(`master_host:${address}[^]*master_link_status:up`)
        await until('it is connected', async () => link.test(await release.ask(kubelet.pod(replica), 'info')), 100_000)
        await release.untilReady()
        expect(await application.countKeys()).toBe(1000)
      } finally {
        await release.close()
      }
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'on %s, a shard that has lost all its volumes stays down until the steps of the README give its keys up',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-lost`)
      try {
        release.showLogsOnFailure()
        const { lab, kubelet, application } = release
        await release.start(false)
        const lostCount = Number(await release.ask(await release.primaryOf(1), 'dbsize'))
        const names = ['shop-shard-1-0', 'shop-shard-1-1']
        const pods = names.map((name) => kubelet.pod(name))
        const ids = await Promise.all(pods.map(async (pod) => (await release.ask(pod, 'cluster', 'myid')).trim()))
        await kubelet.lose(pods, () =>
          names.forEach((name) => rmSync(kubelet.volumeOf(`data-${name}`), { recursive: true })),
        )
        await until(
          'the new pods wait',
          () => kubelet.pods.filter(({ log }) => log.includes('If all its volumes are lost')).length > 0,
          100_000,
        )
        expect(await release.ask(kubelet.pod(names[0]!), 'cluster', 'nodes')).toMatch(/myself,master .* connected$/m)

        const [list, forget] = lab.steps('Lost files')
        expect((await release.shellWithExec(list!)).match(/^\w+/gm)!.sort()).toEqual(ids.sort())
        await release.shellWithExec(`${list}${forget}`)
        expect(await application.countKeys()).toBe(1000 - lostCount)
        await application.fill()
        await release.untilCopied()
      } finally {
        await release.close()
      }
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'on %s, an export with more or fewer shards or replicas restarts no pod, and keeps the keys',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-shape`)
      try {
        release.showLogsOnFailure()
        const { kubelet, application } = release
        await release.startPlan('--no-persistence')
        await release.ask(kubelet.pod('shop-shard-0-1'), 'cluster', 'failover')
        await until(
          'a pod that will be removed is a primary',
          async () => (await release.primaryOf(0)) === kubelet.pod('shop-shard-0-1'),
        )
        await application.expectUndisturbedBy(async () => {
          await release.applyPlan('--no-persistence', '--masters', '4')
          await release.untilReady(8)
          await release.applyPlan('--no-persistence', '--replicas', '0')
          await until('three replicas are gone', () => kubelet.pods.length === 5, 100_000)
        })
        expect([kubelet.history.length, kubelet.history.flatMap(({ troubles }) => troubles)]).toEqual([8, []])
        expect(await release.ask(kubelet.pod('shop-shard-3-0'), 'cluster', 'nodes')).toMatch(
          /myself,master .* connected$/m,
        )
        expect(
          await release.shell('kubectl get networkpolicy -o jsonpath={..port}'),
          'the shard that the export lacks stays in reach',
        ).toContain('16382 6382')
      } finally {
        await release.close()
      }
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'on %s, an export with fewer replicas and another image leaves each shard to the pod that stays',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-fewer`)
      try {
        release.showLogsOnFailure()
        const { kubelet, application } = release
        await release.startPlan()
        await release.ask(kubelet.pod('shop-shard-0-1'), 'cluster', 'failover')
        await until(
          'a pod that will be removed is a primary',
          async () => (await release.primaryOf(0)) === kubelet.pod('shop-shard-0-1'),
        )
        const [staying, removed] = ['-0', '-1'].map((end) =>
          kubelet.pods.filter(({ object }) => object.metadata.name.endsWith(end)),
        )
        await application.expectUndisturbedBy(async () => {
          await release.applyPlan('--replicas', '0', '--image', 'redis:8.8.0')
          await until('the removed pods are gone', () => !removed!.some((pod) => kubelet.pods.includes(pod)), 100_000)
          for (const pod of staying!) expect(await release.ask(pod, 'role')).toMatch(/^master/)
        })
        await until('the other pods are replaced', () => !staying!.some((pod) => kubelet.pods.includes(pod)), 150_000)
        await release.untilReady(3)
        expect([await application.countKeys(), removed!.flatMap(({ troubles }) => troubles)]).toEqual([1000, []])
      } finally {
        await release.close()
      }
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'without persistence, on %s, a primary that crashes waits until its replica has taken over',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-cache`)
      try {
        release.showLogsOnFailure()
        await release.start(false, '--no-persistence')
        await release.untilCopied()
        await (await release.primaryOf(0)).crash()
        await until('the replica has taken over', async () =>
          (await release.ask(release.kubelet.pod('shop-shard-0-1'), 'role')).startsWith('master'),
        )
        await release.untilReady()
        expect(await release.application.countKeys()).toBe(1000)
      } finally {
        await release.close()
      }
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'without persistence, on %s, a rollout holds the successor of a primary whose pod is not back yet',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-hold`)
      const { kubelet } = release
      const allHosts = '$(kubectl get nodes -o name)'
      try {
        release.showLogsOnFailure()
        await release.startPlan('--no-persistence')
        await release.untilCopied()
        await release.shell(`kubectl cordon ${allHosts}`)
        await kubelet.lose([kubelet.pod('shop-shard-0-0')])
        const successor = kubelet.pod('shop-shard-0-1')
        await until('it has taken over', async () => /^master/.test(await release.ask(successor, 'role')), 100_000)
        await release.shell('kubectl rollout restart statefulset shop-shard-0')
        await until('its hook runs', async () =>
          (await release.ask(successor, 'config', 'get', 'proc-title-template')).includes('stopping'),
        )
        // The hook looks for a replica after three seconds.
        await sleep(10_000)
        await release.shell(
          `kubectl uncordon ${allHosts}\nkubectl rollout status statefulset shop-shard-0 --timeout=5m`,
        )
        expect([await release.application.countKeys(), successor.troubles]).toEqual([1000, []])
      } finally {
        await release.shell(`kubectl uncordon ${allHosts}`)
        await release.close()
      }
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'without persistence, on %s, the first pod waits for a replica too, except under the commands that stop the cluster',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-first`)
      const { kubelet } = release
      try {
        release.showLogsOnFailure()
        await release.start(false, '--no-persistence', '--masters', '1')
        const first = kubelet.pod('shop-shard-0-0')
        release.holdBack('shop-shard-0-1')
        await release.shell('kubectl delete pod shop-shard-0-1\nkubectl delete pod shop-shard-0-0 --wait=false')
        // Longer than a pod with persistence waits.
        await sleep(75_000)
        release.holdBack()
        await until('it has handed over', () => !kubelet.pods.includes(first), 100_000)
        await release.untilReady(2)
        expect([await release.application.countKeys(), first.troubles]).toEqual([1000, []])
        await release.shell(release.lab.steps('Stop')[0]!)
        expect(kubelet.pods).toEqual([])
      } finally {
        await release.close()
      }
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'on %s, no replica copies a former primary that comes back first, at the address of its successor',
    SLOW,
    async (kind) => {
      const release = new Release(plane, kind, `${kind}-former`)
      const { kubelet } = release
      const [former, successor, replica] = ['shop-shard-0-0', 'shop-shard-0-1', 'shop-shard-0-2']
      const ask = (name: string, ...words: string[]): Promise<string> => release.ask(kubelet.pod(name), ...words)
      try {
        release.showLogsOnFailure()
        await release.startPlan('--masters', '1', '--replicas', '2')
        release.holdBack(former)
        await kubelet.lose([kubelet.pod(former)])
        await ask(successor, 'cluster', 'failover', 'takeover')
        await until('it takes writes', async () => (await ask(successor, 'set', 'newer', 'kept')) === 'OK\n')
        await until('the replica has them', async () => (await ask(replica, 'keys', 'newer')) === 'newer\n')

        release.holdBack(former, successor, replica)
        await until('its pod has been made again', () => kubelet.pod(former))
        kubelet.nextAddresses.set(former, kubelet.pod(successor).address)
        await kubelet.lose(
          [successor, replica, former].map((name) => kubelet.pod(name)),
          () => release.holdBack(successor, replica),
        )
        await until('it waits', () => kubelet.pod(former).log.includes('may have been replaced'), 100_000)
        release.holdBack(successor)
        await until('it has heard of the failover', async () => /^slave/.test(await ask(former, 'role')), 100_000)
        expect(await ask(replica, 'keys', 'newer')).toBe('newer\n')
        release.holdBack()
        await release.untilReady(3)
        expect(await ask(former, 'get', 'newer')).toBe('kept\n')
      } finally {
        await release.close()
      }
    },
  )
})
