import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { untilHealthy, type Pod, type PodCluster } from '../../tools/support/pod-cluster.ts'
import { addresses, describePods, trib, untilListed } from './pod-stories.ts'

const fix = (pods: Pod[], ...args: string[]) => trib('fix', pods[0], '--look-at', addresses(pods).join(), ...args)

async function moveAll(cluster: PodCluster, settingsOf: (pod: Pod) => string[]): Promise<void> {
  const { pods } = cluster
  const settings = pods.map(settingsOf)
  await Promise.all(pods.map((pod) => pod.kill()))
  await Promise.all(pods.map((pod) => pod.moveTo(cluster.newIp())))
  await Promise.all(pods.map((pod, i) => pod.start(...settings[i])))
  await untilListed(pods, /fail/, 3)
}

describePods((story) => {
  story('fix keeps the snapshots that appendonly made the nodes ignore', async (pods, cluster) => {
    await moveAll(cluster, () => ['--appendonly', 'yes'])
    expect(await fix(pods)).toEqual({ code: 1, text: expect.stringContaining('does not load its RDB file') })
    await moveAll(cluster, () => [])
    expect(await fix(pods)).toMatchObject({ code: 0 })
    await untilHealthy(pods)
  })

  story('fix takes no slots from primaries that announce their old IP', async (pods, cluster) => {
    await moveAll(cluster, ({ ip }) => ['--cluster-announce-ip', ip])
    expect(await fix(pods, '--fix-with-unreachable-masters')).toEqual({
      code: 1,
      text: expect.stringContaining('cluster-announce-ip'),
    })
    for (const pod of pods) await pod.call('CONFIG', 'SET', 'cluster-announce-ip', pod.ip)
    expect(await fix(pods)).toMatchObject({ code: 0 })
    await untilHealthy(pods)
  })

  story('fix links no replica or shard that has come back without its password', async (pods, cluster) => {
    await moveAll(cluster, () => [])
    for (const pod of pods) await pod.call('ACL', 'SETUSER', 'admin', 'on', '>pw', '~*', '&*', '+@all')
    for (const pod of pods) await pod.call('ACL', 'SETUSER', 'ops', 'on', '>pw', '~*', '&*', '+@all', '-acl')
    await pods[2].call('ACL', 'SETUSER', 'default', '>pw')
    for (const user of ['admin', 'ops'])
      expect(await fix(pods, '--user', user, '-a', 'pw')).toEqual({
        code: 1,
        text: expect.stringContaining('needs no login'),
      })
    await pods[3].call('ACL', 'SETUSER', 'default', '>pw')
    expect(await fix(pods, '--user', 'admin', '-a', 'pw')).toEqual({
      code: 1,
      text: expect.stringContaining(`${pods[0].address} needs no login`),
    })
  })

  story('fix joins neither of two servers with one id', async (pods, cluster) => {
    await pods[3].kill()
    copyFileSync(join(pods[0].folder, 'nodes.conf'), join(pods[3].folder, 'nodes.conf'))
    await moveAll(cluster, () => [])
    expect(await fix(pods)).toEqual({ code: 1, text: expect.stringContaining('have the same node id') })
  })

  story('fix does not pass over a replica’s keys outside its slots when it saves them', async (pods, cluster) => {
    await pods[3].kill()
    copyFileSync(join(pods[0].folder, 'dump.rdb'), join(pods[3].folder, 'dump.rdb'))
    await moveAll(cluster, () => [])
    expect(await fix(pods, '--accept-data-loss')).toEqual({
      code: 1,
      text: expect.stringContaining('could not be saved'),
    })
  })

  story('fix asks for room before it advises a takeover', async (pods, cluster) => {
    await pods[2].kill('dump.rdb')
    await moveAll(cluster, (pod) => (pod === pods[3] ? ['--maxmemory', '100kb'] : []))
    expect(await fix(pods)).toEqual({ code: 1, text: expect.stringMatching(/Raise the maxmemory.*TAKEOVER/s) })
  })

  story('fix names a login that only a returned replica accepts', async (pods, cluster) => {
    await moveAll(cluster, () => [])
    await pods[3].call('ACL', 'SETUSER', 'old', 'on', '>revoked', '~*', '+@all')
    expect(await fix(pods)).toEqual({ code: 0, text: expect.stringContaining('a login that was revoked') })
  })

  story('fix fails if a replica gets no link after the nodes have joined', async (pods, cluster) => {
    await moveAll(cluster, () => ['--masterauth', 'outdated'])
    expect(await fix(pods)).toEqual({ code: 1, text: expect.stringContaining('masterauth') })
    await pods[3].call('CONFIG', 'SET', 'masterauth', '')
    await untilHealthy(pods)
  })
})
