/* The drills that come with Slotscope, by name. They are files like a user's own, and models for those. */

const LOSE_A_PRIMARY = `title:
  en: Lose a primary
  zh: 失去一个主节点
about:
  en: A primary dies without a word. Its replica takes over, and it comes back as a replica.
  zh: 一个主节点突然死亡。它的副本接管，之后它以副本身份回来。
cluster: { primaries: 3, replicas: 1, nodeTimeout: 2s }
steps:
  - say:
      en: Kill the primary {A}. The others notice after the node timeout, and vote for {A1}.
      zh: 强制终止主节点 {A}。其他节点在节点超时后察觉，并投票给 {A1}。
    do: kill
    nodes: A
    expect:
      - { that: primary, node: A1, within: 10s }
      - { that: serves, within: 10s }
  - say:
      en: Start {A} again. It hears that it was replaced, and copies from {A1}.
      zh: 重新启动 {A}。它得知自己已被取代，转而从 {A1} 复制。
    do: restart
    nodes: A
    expect:
      - { that: replica, node: A, within: 10s }
      - { that: healthy, within: 20s }
      # What was on its way to the replica may be gone.
      - { that: lost-writes, atMost: 10 }
      - { that: outage, atMost: 10s }
`

const PRIMARY_DURING_RESHARD = `title:
  en: Lose a primary during a reshard
  zh: 在重新分片时失去主节点
about:
  en: The primary that gives slots away dies in the middle of the move. The move must still end, with every key in one place.
  zh: 正在交出槽的主节点在迁移中途死亡。迁移仍须完成，并且每个键都只在一处。
cluster: { primaries: 3, replicas: 1, nodeTimeout: 2s, keys: 20000 }
steps:
  - say:
      en: Start to move 1,000 slots from {A} to {B}. They move slowly, so there is time for the next step.
      zh: 开始把 1,000 个槽从 {A} 迁移到 {B}。迁移得很慢，来得及做下一步。
    do: reshard
    from: A
    to: B
    slots: 1000
  - say:
      en: Kill {A} while its slots are moving. {B} may then refuse all commands, because it still takes {A} for the owner of the slots that it is importing.
      zh: 在 {A} 的槽迁移途中强制终止它。之后 {B} 可能拒绝所有命令，因为它仍把 {A} 当作正在导入的那些槽的所有者。
    do: kill
    nodes: A
    expect:
      - { that: primary, node: A1, within: 10s }
  - say:
      en: Start {A} again. It becomes a replica of {A1}.
      zh: 重新启动 {A}。它会成为 {A1} 的副本。
    do: restart
    nodes: A
    expect:
      - { that: replica, node: A, within: 10s }
  - say:
      en: Finish the reshard. It goes on from its journal, with {A1} as the source.
      zh: 完成重新分片。它按照日志继续，源节点换成 {A1}。
    do: finish-reshard
    expect:
      - { that: serves, within: 60s }
      - { that: healthy, within: 60s }
      # The keys of the moving slots are only counted here. Nobody writes them meanwhile, which before Valkey 8 could split one in two.
      - { that: lost-writes, atMost: 10 }
`

const CUT_THE_MINORITY = `title:
  en: Cut the minority
  zh: 切断少数派
about:
  en: A primary loses the network but not its clients. It takes writes until it notices, and those are lost.
  zh: 一个主节点失去了网络，却没有失去客户端。它在察觉之前继续接受写入，而这些写入会丢失。
cluster: { primaries: 3, replicas: 1, nodeTimeout: 2s }
steps:
  - say:
      en: Cut {A} off from all other nodes. It goes on taking writes until the node timeout is over.
      zh: 切断 {A} 与其他所有节点的联系。在节点超时之前，它仍会接受写入。
    do: cut
    nodes: A
    expect:
      - { that: refuses, node: A, within: 5s }
      - { that: primary, node: A1, within: 10s }
      - { that: serves, within: 10s }
  - say:
      en: Heal the links. {A} copies from {A1}, and drops what it took while it was alone.
      zh: 解除全部故障。{A} 会从 {A1} 复制，并丢弃它孤立期间接受的写入。
    do: heal
    expect:
      - { that: replica, node: A, within: 10s }
      - { that: healthy, within: 20s }
      # Its two writers make at most 100 writes a second, for one and a half node timeouts and a little more.
      - { that: lost-writes, atMost: 350 }
`

const ROLLING_UPGRADE = `title:
  en: Rolling upgrade
  zh: 滚动升级
about:
  en: Every node restarts, as it would for a new version, and no primary while it is one. No write may be lost.
  zh: 每个节点都像换新版本那样重启一次，但不在担任主节点时重启。任何写入都不能丢失。
cluster: { primaries: 3, replicas: 1, nodeTimeout: 5s }
steps:
  - say:
      en: Restart the replicas {A1}, {B1} and {C1}. Clients notice nothing.
      zh: 重启副本 {A1}、{B1} 和 {C1}。客户端不会察觉。
    do: restart
    nodes: [A1, B1, C1]
    expect:
      - { that: healthy, within: 20s }
  - say:
      en: Let {A1} take over. {A} holds its writes until {A1} has all of them.
      zh: 让 {A1} 接管。{A} 会暂停写入，直到 {A1} 收到全部数据。
    do: failover
    node: A1
    expect:
      - { that: replica, node: A, within: 10s }
  - say: { en: 'Let {B1} take over.', zh: '让 {B1} 接管。' }
    do: failover
    node: B1
    expect:
      - { that: replica, node: B, within: 10s }
  - say: { en: 'Let {C1} take over.', zh: '让 {C1} 接管。' }
    do: failover
    node: C1
    expect:
      - { that: replica, node: C, within: 10s }
      - { that: healthy, within: 20s }
  - say:
      en: Restart the former primaries {A}, {B} and {C}.
      zh: 重启原来的主节点 {A}、{B} 和 {C}。
    do: restart
    nodes: [A, B, C]
    expect:
      - { that: healthy, within: 20s }
      - { that: lost-writes, atMost: 0 }
      - { that: outage, atMost: 2s }
`

export const BUILT_IN_DRILLS: ReadonlyMap<string, string> = new Map([
  ['lose-a-primary', LOSE_A_PRIMARY],
  ['primary-during-reshard', PRIMARY_DURING_RESHARD],
  ['cut-the-minority', CUT_THE_MINORITY],
  ['rolling-upgrade', ROLLING_UPGRADE],
])
