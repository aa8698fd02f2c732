import type { Rule } from './told-rules.ts'

/* 简体中文：键的搜索失败的原因。 */

export const KEYS: readonly Rule[] = [
  [/^that search has ended$/, '该搜索已结束。'],
  [/^the reply to SCAN is not a cursor with keys$/, 'SCAN 的回复不是游标加键的形式。'],
  [
    /^(\S+) is no sentinel, so it has no group (.+)\. Give a sentinel's address, or leave the group out\.$/,
    (at, group) => `${at} 不是哨兵，因此没有组 ${group}。请填写哨兵的地址，或不填组名。`,
  ],
  [
    /^The sentinel (\S+) lists no primary\. If its user .*$/,
    (at) => `哨兵 ${at} 没有列出任何主节点。如果其用户无权执行 SENTINEL MASTERS，请在连接时填写组名。`,
  ],
  [
    /^The sentinel (\S+) watches no group (.+), or its user may not run .*$/,
    (at, group) => `哨兵 ${at} 没有监视组 ${group}，或其用户无权执行 SENTINEL GET-MASTER-ADDR-BY-NAME。`,
  ],
  [/^Sentinels are replacing the primary, so nothing was written.*$/, '哨兵正在替换主节点，因此没有写入。请稍后重试。'],
  [
    /^This server did not answer before or after it was read.*$/,
    '该服务器在读取之前或之后没有应答，因此无法检查其间是否丢失了键。',
  ],
  [/^No sentinel answered, so it could not be checked.*$/, '没有哨兵应答，因此无法检查该服务器是否仍是主节点。'],
  [
    /^Without CLUSTER NODES it can’t be checked.*$/,
    '没有 CLUSTER NODES 权限，无法检查是否有槽正在迁移；迁移可能使扫描漏掉键。',
  ],
  [
    /^Without INFO and SELECT it can’t be checked.*$/,
    '没有 INFO 和 SELECT 权限，无法检查目标是否淘汰了其他数据库中的键。',
  ],
  [/^Choose a Sentinel group first: (.+)\.$/, (names) => `请先选择哨兵组：${names}。`],
  [/^The sentinels watch no group (.+), only (.+)\.$/, (group, names) => `哨兵没有监视组 ${group}，只有 ${names}。`],
  [/^Database (\d+) can't be used: (.+)$/, (db, why) => `无法使用数据库 ${db}：${why}`],
  [/^a replica is being read, so nothing can be changed$/, '正在读取副本，因此无法做任何更改。'],
  [
    /^Only the nodes of a cluster can be searched for\. All these servers answer, so they need no more rows\.$/,
    '只能搜索集群的节点。这些服务器都有应答，无需再添加映射。',
  ],
  [
    /^Only the nodes of a cluster can be searched for\. Type a row for each server that does not answer: (.+)\.$/,
    (list) => `只能搜索集群的节点。请为每台没有应答的服务器手动添加一行：${list}。`,
  ],
  [/^Keys that this user may not read were left out: (\d+)\.$/, (count) => `已略过 ${count} 个该用户无权读取的键。`],
  [
    /^Only database (\d+) was read\. Keys in other databases are not included: (.+)\.$/,
    (db, sizes) =>
      `只读取了数据库 ${db}。不包括其他数据库中的键：${sizes.replace(/(\d+) in database (\d+)/g, '数据库 $2 中的 $1 个')}。`,
  ],
  [
    /^Only database (\d+) was read\. The keys of other databases could not be counted\.$/,
    (db) => `只读取了数据库 ${db}。无法统计其他数据库中的键。`,
  ],
  [
    /^This replica was read in place of its primary, so the latest writes may be missing\.$/,
    '读取的是该副本而非其主节点，因此可能缺少最新的写入。',
  ],
  [
    /^This replica took other data from a primary while it was read, so keys may be missing\.$/,
    '读取期间该副本从主节点接收了另一份数据，因此可能缺少键。',
  ],
  [
    /^This replica has never finished a sync with its primary, so keys may be missing\.$/,
    '该副本从未与其主节点完成同步，因此可能缺少键。',
  ],
  [
    /^This replica is empty and cut off from its primary.*$/,
    '该副本为空且已与主节点断开。中断的同步可能清空了它，因此可能缺少键。',
  ],
  [/^This server seems to have been emptied while it was read.*$/, '读取期间该服务器似乎被清空过，因此可能缺少键。'],
  [
    /^This server seems to have been emptied during the job.*$/,
    '任务期间该服务器似乎被清空过，因已存在而跳过的键现已丢失。',
  ],
  [
    /^This server is a replica, and without INFO.*$/,
    '该服务器是副本，没有 INFO 权限就无法确认它是否有主节点的全部键。',
  ],
  [
    /^this server is a replica, and its primary is not known to this user.*$/,
    '该服务器是副本，而此用户无法得知它的主节点；请连接主节点。',
  ],
  [
    /^Keys that this server evicted while it was read, since its memory was full: ([\d,]+)\.$/,
    (count) => `读取期间该服务器因内存已满而淘汰的键：${count}。`,
  ],
  [
    /^([A-Z ]+) ran on this server while it was read.*$/,
    (name) => `读取期间该服务器执行了 ${name}，因此可能缺少键，或混入其他数据库的键。`,
  ],
  [
    /^This server’s keys fell from ([\d,]+) to ([\d,]+) while it was read.*$/,
    (from, to) => `读取期间该服务器的键从 ${from} 个减少到 ${to} 个，INFO 没有说明原因。`,
  ],
  [
    /^these keys have no primary any more, or their server now copies another one$/,
    '这些键已没有主节点，或其服务器现在复制的是另一台服务器。',
  ],
]
