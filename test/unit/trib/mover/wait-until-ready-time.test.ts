import { describe, expect, it } from 'vitest'
import { waitUntilReady } from '../../../../src-main/trib/mover/wait-until-ready.ts'
import { ModelCluster } from './model/model-cluster.ts'

const start = (): { readonly cluster: ModelCluster; readonly wait: () => Promise<void> } => {
  const cluster = ModelCluster.start([1])
  return {
    cluster,
    wait: () => waitUntilReady({ sourceId: cluster.source.nodeId, targetId: cluster.target.nodeId }, cluster.context()),
  }
}

describe('before slots move', () => {
  it('nobody waits where all is well', async () => {
    const { wait } = start()
    await wait()
    expect(performance.now()).toBe(0)
  })

  it('a target that thinks the cluster down is given time, but not for ever: the slots may be what it lacks', async () => {
    const [back, down] = [start(), start()]
    for (const { cluster } of [back, down]) cluster.target.clusterState = 'fail'
    back.cluster.target.when(
      /CLUSTER INFO/,
      () => {
        if (performance.now() >= 2000) back.cluster.target.clusterState = 'ok'
        return undefined
      },
      Infinity,
    )
    await back.wait()
    expect(performance.now()).toBe(2000)
    await down.wait()
    expect(performance.now()).toBe(10_000)
  })

  it('a target that does not hear of the epoch of the source stops the move', async () => {
    const { cluster, wait } = start()
    cluster.target.when(/CLUSTER INFO/, () => 'cluster_state:ok\r\ncluster_current_epoch:0\r\n', Infinity)
    await expect(wait()).rejects.toMatchObject({
      code: 'JOIN_TIMEOUT',
      lines: [
        '[ERR] Gave up after 30 s.',
        `      Node ${cluster.target.nodeId} has not heard of epoch 1 of node ${cluster.source.nodeId} yet.`,
      ],
    })
  })
})

it.each([
  ['says otherwise itself', 'connected', false, false],
  ['cannot be asked', 'connected', true, true],
  ['has no link', 'disconnected', true, false],
])(
  'a node that seems to have the epoch of the source is waited for only if that may be so: it %s',
  async (_, link, isDown, waits) => {
    const { cluster, wait } = start()
    const { source, third } = cluster
    source.when(/CLUSTER NODES/, () => source.lineOf(source) + source.lineOf(third).replace('3 connected', `1 ${link}`))
    if (isDown) cluster.takeDown(third.port)
    await wait()
    expect(performance.now() > 0).toBe(waits)
  },
)
