import { ATOMIC_WARNINGS, WAYS } from './told-change-moves-zh.ts'
import { REFUSALS } from './told-change-refusals-zh.ts'
import { WARNINGS } from './told-change-warnings-zh.ts'
import type { Rule } from './told-rules.ts'

/* 简体中文：trib 对集群更改的说明，包括步骤和修复。 */

const MODES: Readonly<Record<string, string>> = { force: '强制', takeover: '直接接管' }
const STATES: Readonly<Record<string, string>> = { migrating: '迁出中', importing: '导入中' }
const many = (nodes: string) => nodes.split(/, | and /).join('、')

export const STEPS: readonly Rule[] = [
  [/^move (\d+) slots? from (\S+) to (\S+)$/, (count, from, to) => `将 ${count} 个槽从 ${from} 迁移到 ${to}`],
  [/^bring the keys of slot (\d+) from (\S+) to (\S+)$/, (slot, from, to) => `将槽 ${slot} 的键从 ${from} 移到 ${to}`],
  [/^keep the value that (\S+) has of a key$/, (node) => `保留 ${node} 上某个键的值`],
  [/^give (\d+) slots? to (\S+)$/, (count, node) => `将 ${count} 个槽分配给 ${node}`],
  [/^make (\S+) the owner of (\d+) slots?$/, (node, count) => `使 ${node} 成为 ${count} 个槽的所属节点`],
  [/^tell (\S+) that (\S+) owns (\d+) slots?$/, (node, owner, count) => `告知 ${node}：${count} 个槽属于 ${owner}`],
  [
    /^open slot (\d+) at (\S+) \((\w+)\)$/,
    (slot, node, state) => `在 ${node} 上将槽 ${slot} 标记为${STATES[state] ?? state}`,
  ],
  [/^close slot (\d+) at (\S+)$/, (slot, node) => `在 ${node} 上结束槽 ${slot} 的迁移状态`],
  [/^give (\d+) nodes their first configEpoch$/, (count) => `为 ${count} 个节点设置初始配置纪元`],
  [/^check that (\d+) nodes are empty$/, (count) => `确认 ${count} 个节点为空`],
  [/^introduce (.+)$/, (nodes) => `让 ${many(nodes)} 加入集群`],
  [/^wait until (\d+) nodes know each other$/, (count) => `等待 ${count} 个节点互相认识`],
  [/^wait until (\d+) nodes agree$/, (count) => `等待 ${count} 个节点达成一致`],
  [/^make (\S+) a replica of (\S+)$/, (node, primary) => `使 ${node} 成为 ${primary} 的副本`],
  [/^make all nodes forget (\S+)$/, (node) => `让所有节点忘记 ${node}`],
  [/^reset (\S+)$/, (node) => `重置 ${node}`],
  [/^shut (\S+) down$/, (node) => `关闭 ${node}`],
  [/^copy functions from (\S+) to (\S+)$/, (from, to) => `将函数从 ${from} 复制到 ${to}`],
  [/^set the node timeout of (\d+) nodes to (\d+) ms$/, (count, ms) => `将 ${count} 个节点的节点超时设为 ${ms} 毫秒`],
  [/^copy the keys of (\S+), follow it, and switch over$/, (node) => `复制 ${node} 的键，持续同步，然后切换`],
  [/^Restart (\S+) now\..*$/, (node) => `现在请重启 ${node}。它恢复后会继续下一步。`],
  [/^restart (\S+)$/, (node) => `重启 ${node}`],
  [/^import the keys of (\S+)$/, (node) => `导入 ${node} 的键`],
  [
    /^fail over from (\S+) to (\S+?)(?: \((force|takeover)\))?$/,
    (from, to, mode) => `从 ${from} 故障转移到 ${to}${mode === undefined ? '' : `（${MODES[mode] ?? mode}）`}`,
  ],
]

const REPAIRS: readonly Rule[] = [
  [
    /^Nobody serves (\d+) slot\(s\), and nobody has keys of them\. (\S+) takes them\.$/,
    (count, node) => `有 ${count} 个槽未分配，也没有它们的键。由 ${node} 接管。`,
  ],
  [
    /^Nobody serves (\d+) slot\(s\), but (\S+) has their keys and takes them\.$/,
    (count, node) => `有 ${count} 个槽未分配，但 ${node} 上有它们的键，由它接管。`,
  ],
  [
    /^Nobody serves slot (\d+), and (.+) have keys of it\. (\S+) has most of them and gets the others'\.$/,
    (slot, nodes, owner) => `槽 ${slot} 未分配，${many(nodes)} 都有它的键。${owner} 的最多，其余的键也会移到那里。`,
  ],
  [
    /^Slot (\d+) is on its way from (\S+), but no node takes it in.*$/,
    (slot, node) => `槽 ${slot} 正从 ${node} 迁出，但没有节点接收：迁移刚开始就中断了。槽留在原处。`,
  ],
  [
    /^Slot (\d+) is on its way from (\S+) to (\S+): a reshard that was interrupted\. It is finished\.$/,
    (slot, from, to) => `槽 ${slot} 从 ${from} 到 ${to} 的迁移被中断，现在将其完成。`,
  ],
  [
    /^Slot (\d+) is open at (\S+) and at (.+), but none of them is whom.*$/,
    (slot, node, others) =>
      `槽 ${slot} 在 ${node} 和 ${many(others)} 上都处于迁移状态，但互不对应，也没有键。槽留在原处。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+), which should not have it open\.$/,
    (slot, node) => `槽 ${slot} 属于 ${node}，不应处于迁移状态。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+), and (.+) should not have it open.*$/,
    (slot, owner, nodes) => `槽 ${slot} 属于 ${owner}，在 ${many(nodes)} 上不应处于迁移状态。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+); no other node has keys of it\..*$/,
    (slot, node) => `槽 ${slot} 属于 ${node}，其他节点没有它的键。其他节点上的迁移状态将被清除。`,
  ],
  [
    /^Slot (\d+) belongs to (\S+), but (.+) ha(?:s|ve) keys of it that no client can reach\.$/,
    (slot, owner, nodes) => `槽 ${slot} 属于 ${owner}，但 ${many(nodes)} 上有客户端无法访问的键。`,
  ],
  [
    /^(.+) say of the same (\d+) slot\(s\) that they serve them\..*$/,
    (nodes, count) => `${many(nodes)} 都声称拥有同样的 ${count} 个槽。键最多的节点保留该槽。`,
  ],
  [
    /^(\S+) does not know that (\S+) serves (\d+) slot\(s\) and sends clients elsewhere\.$/,
    (node, owner, count) => `${node} 不知道 ${count} 个槽属于 ${owner}，会把客户端引向别处。`,
  ],
  [
    /^Master (\S+) is gone; its replica (\S+) has its keys$/,
    (primary, replica) => `主节点 ${primary} 已消失，它的副本 ${replica} 有它的键。`,
  ],
  [
    /^Master (\S+) is gone; its replica (\S+) has none of its keys$/,
    (primary, replica) => `主节点 ${primary} 已消失，它的副本 ${replica} 没有它的任何键。`,
  ],
  [
    /^If a key is at two nodes with different values, the value that moves.*$/,
    '如果同一个键在两个节点上的值不同，迁入的值会覆盖另一个值，被覆盖的值会先保存（--replace）。',
  ],
  [
    /^all writes since the replica lost its link are lost.*$/,
    '副本断开连接之后的所有写入都会丢失，即使主节点恢复也一样。',
  ],
  [/^all keys of that master are lost, even if it returns\.$/, '该主节点的所有键都会丢失，即使它恢复也一样。'],
  [
    /^If a lost node held keys of them, they are not in the cluster any more\.$/,
    '如果丢失的节点上有它们的键，这些键已不在集群中。',
  ],
  [/^None for the keys(?: that are there\.|: they stay.*)$/, '现有的键不受影响。'],
  [
    /^A key that is at (?:two nodes|both) with different values stops the repair; both are kept\.$/,
    '如果同一个键在两个节点上的值不同，修复会停止，两个值都会保留。',
  ],
  [
    /^if the other masters are only cut off from here.*$/,
    '如果其他主节点只是与这里断开了网络，该主节点此后接受的所有写入都会在网络恢复时丢失。',
  ],
  [/^writes the master acknowledged in its last moments.*$/, '主节点在最后时刻确认、但尚未传给副本的写入会丢失。'],
  [
    /^Node (\S+) has (\d+) key\(s\) of slots that it does not serve\.$/,
    (node, count) => `${node} 上有 ${count} 个键属于不由它负责的槽。`,
  ],
  [
    /^Not known yet: keys at (.+) are hidden from a dry run\..*$/,
    (nodes) => `尚不确定：试运行看不到 ${many(nodes)} 上的某些键。正式修复会先找到它们，步骤可能因此不同。`,
  ],
  [/^None: nothing is moved\.$/, '没有风险：不迁移任何数据。'],
  [
    /^None: keys are moved one batch at a time.*$/,
    '没有风险：键分批迁移；如果同一个键在两个节点上的值不同，修复会停止。',
  ],
  [/^None: only what a node believes is changed\.$/, '没有风险：只更改节点所知道的信息。'],
]

export const CHANGES: readonly Rule[] = [...STEPS, ...WAYS, ...WARNINGS, ...ATOMIC_WARNINGS, ...REPAIRS, ...REFUSALS]
