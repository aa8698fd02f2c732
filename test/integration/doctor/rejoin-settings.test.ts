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

  story('fix links no replica that has come back without its password', async (pods, cluster) => {
    await moveAll(cluster, () => [])
    for (const pod of pods) await pod.call('ACL', 'SETUSER', 'admin', 'on', '>pw', '~*', '&*', '+@all')
    await pods[2].call('ACL', 'SETUSER', 'default', '>pw')
    expect(await fix(pods, '--user', 'admin', '-a', 'pw')).toEqual({
      code: 1,
      text: expect.stringContaining('needs no login'),
    })
  })

  story('fix fails if a replica gets no link after the nodes have joined', async (pods, cluster) => {
    await moveAll(cluster, () => ['--masterauth', 'outdated'])
    expect(await fix(pods)).toEqual({ code: 1, text: expect.stringContaining('masterauth') })
    await pods[3].call('CONFIG', 'SET', 'masterauth', '')
    await untilHealthy(pods)
  })
})
