import type { ActionName } from '../model/action.ts'
import { actionsEn } from './actions-en.ts'
import { actionsZh } from './actions-zh.ts'

/** What people type who look for an action, in any language: other tools' words above all. */
const ALSO_CALLED: Readonly<Record<ActionName, readonly string[]>> = {
  'sandbox-start': ['start', 'recover', 'bring back', '启动', '恢复'],
  'sandbox-restart': ['reboot', '重启'],
  'sandbox-shutdown': ['stop', 'shutdown', 'halt', '停止', '关闭', '停掉'],
  'sandbox-kill': ['kill', 'crash', 'stop', 'chaos', '故障注入', '杀死', '宕机'],
  'sandbox-pause': ['freeze', 'hang', 'sigstop', '挂起', '冻结'],
  'sandbox-resume': [],
  'sandbox-remove': [],
  'fault-restart-empty': ['wipe', 'data loss', '丢数据'],
  'fault-cut': ['partition', 'isolate', 'split brain', 'netsplit', 'fault', 'chaos', '网络分区', '隔离', '脑裂', '故障注入'],
  'fault-cut-link': [],
  'fault-links': ['latency', 'delay', 'packet loss', 'lossy', 'one way', 'partition', 'fault', 'chaos', '丢包', '单向', '网络分区', '故障注入'],
  'fault-disk-full': ['disk full', 'enospc', 'fault', '磁盘已满', '故障注入'],
  'fault-clock-jump': ['time', 'skew', 'ntp', 'fault', '时间', '故障注入'],
  'fault-heal': [],
  'heal-all': ['reconnect', 'mend', '恢复网络'],
  terminal: ['redis-cli', 'console', 'shell', '命令行', '控制台'],
  'spread-slots': ['drain', 'evacuate', 'empty', 'move slots', '迁移槽', '清空节点', '下线'],
  'hand-slots': ['move slots', 'merge', '迁移槽', '合并'],
  'move-range': ['move slots', 'migrate', 'reshard', '迁移槽', '槽迁移'],
  'take-slots': ['assign', 'addslots', '分配槽'],
  'add-replica': ['add node', 'add-node', 'slave', 'replicate', 'replica', 'scale out', '添加节点', '添加从节点', '从节点', '副本', '新增', '增加节点'],
  promote: ['failover', 'promote', 'switchover', 'switch over', 'takeover', 'hand over', 'new primary', 'master', '故障转移', '主从切换', '提升', '切换主节点', '手动切换'],
  'hand-over': ['failover', 'promote', 'switchover', '故障转移', '主从切换'],
  replicate: ['replica', 'slave', 'replicaof', 'slaveof', 'migrate replica', '副本', '从节点', '主从', '复制'],
  'lend-replica': [],
  'remove-node': ['delete', 'del-node', 'drain', 'take out', 'scale in', 'decommission', 'retire', '删除节点', '移除节点', '下线', '缩容', '摘除'],
  'remove-shard': ['shrink', 'scale in', '缩容'],
  forget: ['remove', 'delete', 'dead', 'failed', 'cleanup', '删除节点', '移除', '清理'],
  grow: ['grow', 'scale out', 'scale up', 'expand', 'add node', 'add-node', 'add shard', 'add primary', 'add master', 'join', 'meet', 'capacity', '扩容', '添加节点', '增加节点', '新增节点', '添加分片', '加节点', '扩展'],
  shrink: ['shrink', 'scale in', 'scale down', 'remove shard', 'delete shard', 'drain', '缩容', '删除分片', '下线'],
  rebalance: ['balance', 'even out', 'distribute', 'spread', 'skew', 'hot', '均衡', '再平衡', '平衡', '重新分布', '数据倾斜'],
  reshard: ['reshard', 'migrate', 'move slots', 'redistribute', '重新分片', '迁移槽', '槽迁移', '数据迁移', '分片'],
  'restart-all': ['restart', 'reboot', 'rolling', 'upgrade', '重启', '滚动重启', '升级'],
  create: ['new cluster', 'set up', 'bootstrap', '搭建', '组建', '新建集群'],
  import: ['standalone', 'sentinel', 'sync', 'cut over', '单机', '哨兵', '同步', '迁入'],
  backup: ['backup', 'dump', 'export', 'snapshot', 'save', '导出', '快照'],
  restore: ['load', '还原'],
  repair: ['fix', 'heal', 'recover', 'mend', 'open slots', 'clusterdown', 'uncovered', '修复', '恢复', '故障'],
  check: ['health', 'verify', 'diagnose', 'doctor', 'status', '检查', '健康', '诊断', '状态'],
  'sentinel-failover': ['failover', 'promote', 'switchover', '故障转移', '主从切换'],
}

/** All words by which the palette finds an action, whatever language the page has. */
export function searchWords(name: ActionName): readonly string[] {
  return [...ALSO_CALLED[name], actionsEn.actions.commands[name], actionsZh.actions.commands[name]]
}
