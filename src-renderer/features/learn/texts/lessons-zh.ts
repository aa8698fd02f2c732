import type { Wording } from '../../../i18n/en.ts'
import type { lessonsEn } from './lessons-en.ts'

/* 简体中文：集群课程。每一步先说要做什么，完成后再说发生了什么、为什么。 */

export const lessonsZh: Wording<typeof lessonsEn> = {
  lessons: {
    heading: '课程',
    lead: '发送的是真实命令。页面会注意到发生了什么，并说明原因。',
    startLead: '任选一课，它会自动启动所需的节点。',
    command: (title) => `课程：${title}`,
    stepCommand: (task) => `下一步：${task}`,
    next: (title) => `下一课：${title}`,
    back: (title) => `回到“${title}”`,
    emptyNodes: (count, ports) =>
      `端口 ${ports} 上的 ${count} 个节点还没有组成集群。图中只显示第一个节点和它已认识的节点。`,
    done: '已完成',
    startSandbox: '为此启动新沙箱',
    barred: '这一步需要可写的连接。',
    leaveHint: '如果现在结束，集群会保持当前状态。',
    actions: { plan: '打开计划', grow: '打开计划', kill: '强制终止节点', restart: '启动节点', check: '开始检查' },
    obstacles: {
      notSandbox: '这一课需要一个可以改动的集群，所以要在可写的沙箱中进行。当前连接不受影响。',
      notEmpty: '这一课从六个空节点开始，它们在单独的沙箱中。当前连接不受影响。',
      notWhole: '这一课需要健康的集群：至少两个主节点，且没有未完成的迁移。请先修复此集群，或换一个新的。',
      noReplica: '这一课需要至少三个主节点，且各有一个副本。',
      changing: '此集群正在变更。请等它结束，或换一个新的。',
    },
    names: {
      redirects: {
        title: '跟随重定向',
        hint: '命令如何找到它的节点',
        end: '每个键属于一个槽，每个槽属于一个主节点。任何节点都能为客户端指路，但客户端得自己过去。',
      },
      tags: {
        title: '把键放在一起',
        hint: 'CROSSSLOT 与哈希标签',
        end: '一条命令、一个事务或脚本只能使用同一个槽的键，这是集群的限制之一。只给相关的键加相同的标签，否则负载会集中到一个节点。',
      },
      migration: {
        title: '迁移一个槽',
        hint: '逐键迁移，从 ASK 到 MOVED',
        end: '槽是逐键迁移的，每个键始终可以读取。ASK 只管一条命令，MOVED 则长期有效。',
      },
      election: {
        title: '失去一个主节点',
        hint: '故障转移：从崩溃到回归',
        end: '集群自行替换了主节点。这需要一个副本，且存活的主节点达到法定人数，所以集群至少要有三个主节点。',
      },
      growth: {
        title: '为集群扩容',
        hint: '新分片分到自己的一份',
        end: '只有分给新分片的那部分键需要迁移。如果按哈希值对节点数取模来分配，大多数键都得搬家。这就是槽的意义。',
      },
      repair: {
        title: '弄坏再修好',
        hint: '未完成的迁移与未分配的槽',
        end: '集群会替换故障的主节点，却不会自行修复槽。变更被中断后，请检查一次集群。',
      },
      byHand: {
        title: '手动搭建集群',
        hint: '从空节点开始，只用三种命令',
        end: '节点互相认识，每个槽都已分配，再加上副本，这就是集群。它现在和其他沙箱一样了。规划真正的集群之前，请先了解集群的限制。',
      },
    },
    steps: {
      findSlot: {
        task: () => '查一查这个键属于哪个槽。',
        why: ({ slot }) => `它在槽 ${slot}。槽号只由键名算出，所以每个节点、每个客户端得到的结果都一样。`,
      },
      askWrong: {
        task: ({ other }) => `把这个键发给 ${other}，该槽并不归它。`,
        why: ({ node, other }) =>
          `${other} 回复了 MOVED，指出所属节点是 ${node}。节点从不转发命令，所以终端重新发送了一次。在“追踪”中可以看到这两跳。`,
      },
      askOwner: {
        task: ({ node }) => `直接在所属节点 ${node} 上读取。`,
        why: () => '一跳就够了。正因如此，集群客户端会记住每个槽归哪个节点。',
      },
      askReplica: {
        task: ({ other }) => `在副本 ${other} 上读取。`,
        why: () => '又是 MOVED。副本的数据可能落后，所以它只为发送过 READONLY 的客户端提供读取。',
      },
      crossSlots: {
        task: () => '用一条命令读取两个键。',
        why: () => '节点以 CROSSSLOT 拒绝了。这两个键在不同的槽里，随时可能分属不同的节点。',
      },
      findTagSlot: {
        task: () => '用花括号括起两个键名相同的部分。',
        why: ({ slot }) => `只有花括号里的文字参与计算哈希。这就是哈希标签：带 {lesson} 的键都在槽 ${slot}。`,
      },
      sameSlot: {
        task: () => '读取两个带此标签的键。',
        why: () => '它们在同一个槽里，所以由一个节点一并回复。(nil) 只表示还没有人写入过该键。',
      },
      writeKey: {
        task: () => '写入一个用来观察的键。',
        why: ({ node, slot }) => `这个键在 ${node} 的槽 ${slot} 中。如果它原本就存在，NX 不会改动它，回复为 (nil)。`,
      },
      markImporting: {
        task: ({ other, slot }) => `让 ${other} 准备接收槽 ${slot}。`,
        why: ({ other }) => `${other} 已将该槽标为导入中。先通知目标节点，客户端被引过来时它才接得住。`,
      },
      markMigrating: {
        task: ({ node }) => `让 ${node} 准备迁出该槽。`,
        why: ({ node }) => `源和目标均已进入迁移状态。该槽仍归 ${node}，还没有键被迁走。`,
      },
      readAtSource: {
        task: ({ node }) => `在 ${node} 上读取这个键。`,
        why: ({ node }) => `${node} 直接回复了。只要键还在它这里，就仍由它处理。`,
      },
      moveKey: {
        task: ({ other }) => `把这个键迁到 ${other}。`,
        why: ({ node, other }) => `MIGRATE 先复制键，等 ${other} 确认后才把它从 ${node} 上移除。`,
      },
      followAsk: {
        task: ({ node }) => `再到 ${node} 上读取一次。`,
        why: ({ node, other }) =>
          `${node} 回复了 ASK，于是终端向 ${other} 先发 ASKING，再发命令。这只对一条命令有效，因为该槽的其他键可能还没迁走。`,
      },
      finishMove: {
        task: () => '用修复计划完成这次迁移。',
        why: ({ other }) => `剩下的键已全部迁走，该槽现归 ${other}。它的纪元更大，所以所有节点都认可。`,
      },
      followMoved: {
        task: ({ node }) => `最后再到 ${node} 上读取一次。`,
        why: () => '这次的回复是 MOVED，客户端据此更新自己的记录。',
      },
      awaitCopy: {
        task: () => '确认副本已经收到。',
        why: () => '副本已确认。主节点平时不等确认就回复，所以崩溃时可能丢失最后的写入。',
      },
      killOwner: {
        task: ({ node }) => `让主节点 ${node} 崩溃。`,
        why: ({ node }) => `${node} 不再响应。其他节点会先等到节点超时，因为它也可能只是变慢了。`,
      },
      awaitFail: {
        task: () => '等待其他节点判定它已下线。',
        why: () => '起初各节点只是自己怀疑它，即 PFAIL。持此看法的主节点达到法定人数后，就变成全体认可的 FAIL。',
      },
      awaitElection: {
        task: () => '等待选举。',
        why: ({ node }) => `一个副本在新的纪元中请求投票，并得到了多数主节点的支持。${node} 原有的槽现在归它。`,
      },
      readAtHeir: {
        task: ({ other }) => `向 ${other} 读取这个键。`,
        why: () => 'MOVED 指向了新的主节点，它用当副本时复制的数据作了回复。',
      },
      restartOwner: {
        task: ({ node }) => `重新启动 ${node}。`,
        why: ({ node }) => `${node} 发现自己的槽已被纪元更大的节点接管，于是成为新主节点的副本。`,
      },
      handBack: {
        task: ({ node }) => `让 ${node} 重新成为主节点。`,
        why: ({ node }) =>
          `这一次，主节点先暂停写入，等 ${node} 追上后才交接。计划内的故障转移不丢数据，也不用等待超时。`,
      },
      addShard: {
        task: () => '启动一个新分片并让它加入。',
        why: () => '集群认识了新节点。仅仅加入还不会分担负载，因为集群从不自行迁移槽。',
      },
      awaitShare: {
        task: () => '看它分到自己的那份槽。',
        why: () => '其他主节点让出了一部分槽，连同其中的键。整个过程中它们一直在提供服务。',
      },
      readAfterGrowth: {
        task: () => '读取你的键。',
        why: ({ slot }) => `它仍在槽 ${slot}。扩容可能改变槽的所属节点，但不会改变键所在的槽。`,
      },
      abandonMove: {
        task: () => '开始迁移一个槽，然后撒手不管。',
        why: ({ other, slot }) => `${other} 正在等待槽 ${slot}，而且会一直等下去。迁移工具中途崩溃时就会留下这种状态。`,
      },
      dropSlot: {
        task: ({ node, slot }) => `让 ${node} 丢掉没有键的槽 ${slot}。`,
        why: ({ node }) => `在 ${node} 看来，该槽已没有所属节点。其他节点可能仍以为它归 ${node}。`,
      },
      readDown: {
        task: () => '在该节点上读取另一个槽的键。',
        why: () => 'CLUSTERDOWN。默认情况下，只要有一个槽未分配，节点就拒绝所有键（cluster-require-full-coverage）。',
      },
      findDamage: {
        task: () => '找出问题所在。',
        why: () => '检查询问了每个节点并比较它们的回答。单个节点并不了解全部情况。',
      },
      mend: {
        task: () => '阅读修复计划，然后执行。',
        why: () => '每个槽又都有了唯一的所属节点，也没有未完成的迁移。计划是先查看键在哪里，再作决定的。',
      },
      readMended: {
        task: ({ node }) => `在 ${node} 上读取这个键。`,
        why: () => '命令得到了正常处理，集群可以使用了。',
      },
      readEmpty: {
        task: () => '向一个空节点读取键。',
        why: () => 'CLUSTERDOWN。新节点只认识自己，也没有任何槽。所以一开始图中看不到其他节点。',
      },
      meetFirst: {
        task: ({ node, other }) => `让 ${node} 认识 ${other}。`,
        why: () => '它们通过集群总线完成了握手。认识一个成员就够了，因为节点会互相转告自己认识谁。',
      },
      meetMore: { task: ({ other }) => `再介绍 ${other}。` },
      assignFirst: {
        task: ({ node, slot }) => `把槽 ${slot} 分给 ${node}。`,
        why: ({ node }) => `${node} 会在每次心跳中公布这些槽。16384 个槽全部分配之前，集群仍不可用。`,
      },
      assignMore: { task: ({ node, slot }) => `把槽 ${slot} 分给 ${node}。` },
      awaitOk: {
        task: () => '等待消息传开。',
        why: () => '每个槽都已分配，集群可用了。但现在还没有节点能接替主节点。',
      },
      replicateFirst: {
        task: ({ node, other }) => `让 ${node} 成为 ${other} 的副本。`,
        why: ({ node, other }) =>
          `${node} 会复制 ${other} 的数据，并能在它故障时接替。命令用节点 ID 指定主节点，因为地址可能会变。`,
      },
      replicateMore: { task: ({ node, other }) => `让 ${node} 成为 ${other} 的副本。` },
      useBuilt: {
        task: () => '向你的集群写入一个键。',
        why: () => '起初拒绝这个键的节点，现在知道它该去哪里了。',
      },
    },
  },
}
