import { expect, it, onTestFinished } from 'vitest'
import { findHidingNodes } from '../../../../src-main/trib/operation/hidden-slots.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { idOf, PaperCluster, type PaperNode } from './paper-cluster.ts'

const infoWith = (taskCount: number): string => `cluster_slot_migration_active_tasks:${taskCount}\r\n`

/** What is found of a node with one key in its only slot, and `totalCount` keys in all. */
async function found(totalCount: number, change: (node: PaperNode) => unknown = () => undefined) {
  const cluster = new PaperCluster('ab')
  const paper = Object.assign(cluster.node('a'), { slots: '1' })
  paper.keys.set(1, 1)
  paper.replies['DBSIZE'] = totalCount
  const node = await TribNode.connect({ host: '127.0.0.1', port: paper.port }, cluster.access)
  onTestFinished(() => node.close())
  change(paper)
  const loaded = [{ node, ...(await node.view()) }]
  paper.asked.length = 0
  const hiding = await findHidingNodes({ loaded }, { onEvent: () => undefined })
  return hiding.map(({ myself, hiddenCount, isMigrating }) => [myself.nodeId, hiddenCount, isMigrating])
}

it('a primary hides keys if its total is more than its slots have', async () => {
  expect(await found(3)).toEqual([[idOf('a'), 2, false]])
})

it('it hides none if they add up', async () => {
  expect(await found(1, ({ replies }) => (replies['CLUSTER INFO'] = infoWith(0)))).toEqual([])
})

it('a replica is left out', async () => {
  expect(await found(3, (node) => (node.primaryId = idOf('b')))).toEqual([])
})

it.each([
  ['ends', true],
  ['begins', false],
])('a migration that %s during the count makes it worthless', async (_, runsAtFirst) => {
  const migrate = ({ replies, asked }: PaperNode): void => {
    replies['CLUSTER INFO'] = () => infoWith(asked.includes('DBSIZE') === runsAtFirst ? 0 : 1)
  }
  expect(await found(1, migrate)).toEqual([[idOf('a'), 0, true]])
})
