import { describe, expect, it } from 'vitest'
import { searchWords } from '../../../../src-renderer/features/actions/action-search.ts'
import { actionsEn } from '../../../../src-renderer/features/actions/texts/actions-en.ts'
import { actionsZh } from '../../../../src-renderer/features/actions/texts/actions-zh.ts'
import type { ActionName } from '../../../../src-renderer/features/actions/action.ts'
import { bestMatches, matchScore } from '../../../../src-renderer/app/palette/palette-match.ts'

describe('palette matching', () => {
  it('needs the letters in order and prefers the starts of words', () => {
    expect(matchScore('Start a sandbox', 'xs')).toBeUndefined()
    const names = ['Show traces', 'Start a sandbox', 'Connect to a cluster…'].map((name) => ({ name }))
    expect(bestMatches(names, 'sas')[0]?.name).toBe('Start a sandbox')
    expect(bestMatches(names, 'sandbox')).toHaveLength(1)
    expect(bestMatches(names, 'ct')[0]?.name).toBe('Connect to a cluster…')
    expect(bestMatches(names, '')).toHaveLength(3)
  })

  it('finds hidden words by their beginnings, in any order', () => {
    const items = [{ name: 'Grow', words: ['add node', '添加节点'] }, { name: 'Theme: Light' }]
    for (const query of ['add', 'node add', 'no', '添加', '节点'])
      expect(
        bestMatches(items, query).map(({ name }) => name),
        query,
      ).toEqual(['Grow'])
    expect(bestMatches(items, 'ode')).toEqual([])
  })

  const WANTED: readonly (readonly [ActionName, readonly string[]])[] = [
    ['reshard', ['reshard', 'move slots', '重新分片', '迁移槽']],
    ['rebalance', ['rebalance', 'balance', '均衡', '重新均衡']],
    ['grow', ['scale out', 'add node', 'add shard', 'grow', '扩容', '添加节点']],
    ['remove-node', ['drain', 'remove', 'remove node', 'delete node', '移除节点', '删除节点']],
    ['shrink', ['shrink', 'scale in', '缩容']],
    ['promote', ['failover', 'fail over', 'promote', '故障转移', '主从切换']],
    ['repair', ['repair', 'fix', '修复']],
    ['add-replica', ['replica', 'add replica', 'slave', '副本', '添加副本']],
  ]
  const everyName = Object.keys(actionsEn.actions.commands) as ActionName[]
  it.each([
    ['English', actionsEn],
    ['Chinese', actionsZh],
  ] as const)('finds in an %s page what people call it in either language', (_, words) => {
    const commands = everyName.map((name) => ({
      id: name,
      name: words.actions.commands[name],
      words: searchWords(name),
    }))
    for (const [action, queries] of WANTED)
      for (const query of queries)
        expect(
          bestMatches(commands, query)
            .slice(0, 4)
            .map(({ id }) => id),
          query,
        ).toContain(action)
  })
})

describe('an aside', () => {
  it('comes after the command that does what it tells about, and before chance matches', () => {
    const items = [
      { name: 'Go to a row' },
      { name: 'Lesson: Grow the cluster', isAside: true },
      { name: 'Add a shard', words: ['grow'] },
    ]
    expect(bestMatches(items, 'grow')).toEqual(items.toReversed())
  })
})
