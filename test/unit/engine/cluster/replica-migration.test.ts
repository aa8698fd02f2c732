import { describe, expect, it } from 'vitest'
import type { ClusterConfig } from '../../../../src-main/engine/cluster/config.ts'
import { VirtualCluster } from './virtual-cluster.ts'

const [SPARE, OTHER_SPARE, LAST] = [7002, 7004, 7003]

/** Two replicas at the first primary, one at the second, which it then loses. @returns who follows the second one in the end */
function followersOfTheOrphan(settings: Partial<ClusterConfig>): number[] {
  const cluster = new VirtualCluster(3, settings)
  cluster.create([7000, 7001, SPARE, LAST, OTHER_SPARE], 2)
  cluster.run(3000)
  cluster.kill(LAST)
  cluster.run(20_000)
  return [SPARE, OTHER_SPARE].filter((port) => cluster.at(port).core.myself.replicaOf?.port === 7001)
}

describe('a primary that lost its last replica', () => {
  it('is given one of those that another primary can spare', () => {
    expect(followersOfTheOrphan({ migrationBarrier: 1 })).toHaveLength(1)
  })

  it('is given none where the other one must keep two', () => {
    expect(followersOfTheOrphan({ migrationBarrier: 2 })).toEqual([])
  })

  it('is given none where replicas may not move', () => {
    expect(followersOfTheOrphan({ allowReplicaMigration: false })).toEqual([])
  })
})
