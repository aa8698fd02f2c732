import type { StepNames } from '../trial-step.ts'

/* English: the lessons on clusters. Each step has its task, and for afterwards what happened and why. */

export const lessonsEn = {
  lessons: {
    heading: 'Lessons',
    lead: 'You send real commands. The page notices what happens and tells you why.',
    startLead: 'Pick a lesson, and it starts the nodes that it needs.',
    command: (title: string) => `Lesson: ${title}`,
    stepCommand: (task: string) => `Next step: ${task}`,
    next: (title: string) => `Next: ${title}`,
    back: (title: string) => `Back to “${title}”`,
    emptyNodes: (count: number, ports: string) =>
      `The ${count} nodes on ports ${ports} are not a cluster yet. The picture shows the first one and those it has met.`,
    done: 'Done',
    startSandbox: 'Start a new sandbox for it',
    barred: 'This step needs a writable connection.',
    leaveHint: 'If you end now, the cluster stays as it is.',
    actions: {
      plan: 'Open the plan',
      grow: 'Open the plan',
      kill: 'Kill the node',
      restart: 'Start the node',
      check: 'Run the check',
    },
    obstacles: {
      notSandbox:
        'This lesson needs a cluster that it may change, so it takes place in a writable sandbox. What you are connected to stays as it is.',
      notEmpty:
        'This lesson begins with six empty nodes, in a sandbox of their own. What you are connected to stays as it is.',
      notWhole:
        'This lesson needs a healthy cluster with at least two primaries and no open slots. Repair this one first, or take a new one.',
      noReplica: 'This lesson needs at least three primaries, with a replica each.',
      changing: 'This cluster is being changed. Wait until that is over, or take a new one.',
    },
    names: {
      redirects: {
        title: 'Follow a redirect',
        hint: 'How a command finds its node',
        end: 'Every key has a slot, and every slot has one primary. Any node can tell a client where to go, but the client has to go there itself.',
      },
      tags: {
        title: 'Keep keys together',
        hint: 'CROSSSLOT and hash tags',
        end: 'A command, transaction or script can only use keys of one slot. That is one of the limits of a cluster. Tag only what belongs together, or one node gets all the work.',
      },
      migration: {
        title: 'Move a slot',
        hint: 'Key by key, from ASK to MOVED',
        end: 'A slot moves key by key, and each key can be read at every moment. ASK is for one command, and MOVED is permanent.',
      },
      election: {
        title: 'Lose a primary',
        hint: 'A failover, from crash to return',
        end: 'The cluster replaced a primary by itself. For that it needs a replica and a quorum of primaries, which is why a cluster has at least three.',
      },
      growth: {
        title: 'Grow the cluster',
        hint: 'A new shard gets its share',
        end: 'Only the new shard’s share of the keys had to move. If keys were spread by hash modulo the number of nodes, most of them would have moved. That is what slots are for.',
      },
      repair: {
        title: 'Break it and repair it',
        hint: 'Open slots, and slots without an owner',
        end: 'A cluster replaces failed primaries, but it does not repair its slots. Check it after any change that was interrupted.',
      },
      byHand: {
        title: 'Build a cluster by hand',
        hint: 'From empty nodes, with three commands',
        end: 'Nodes that have met, an owner for every slot, and replicas: that is all a cluster is. Yours is now a sandbox like any other. Before you plan a real one, read the limits of a cluster.',
      },
    },
    steps: {
      findSlot: {
        task: () => 'Ask which slot a key belongs to.',
        why: ({ slot }: StepNames) =>
          `It is in slot ${slot}. That follows from the key’s name alone, so every node and every client gets the same number.`,
      },
      askWrong: {
        task: ({ other }: StepNames) => `Send the key to ${other}, which does not own that slot.`,
        why: ({ node, other }: StepNames) =>
          `${other} answered MOVED and named the owner, ${node}. Nodes never pass a command on, so the terminal sent it again. Trace shows both hops.`,
      },
      askOwner: {
        task: ({ node }: StepNames) => `Read the key at its owner, ${node}.`,
        why: () => 'One hop was enough. That is why cluster clients keep a table of who owns which slot.',
      },
      askReplica: {
        task: ({ other }: StepNames) => `Read it at the replica, ${other}.`,
        why: () => 'MOVED again. A replica’s copy may be behind, so it only serves clients that have sent READONLY.',
      },
      crossSlots: {
        task: () => 'Read two keys in one command.',
        why: () =>
          'The node refused with CROSSSLOT. The keys are in different slots, and those can be on different nodes at any time.',
      },
      findTagSlot: {
        task: () => 'Put braces around the part that both names share.',
        why: ({ slot }: StepNames) =>
          `Only the text in the braces was hashed. That is a hash tag: every key with {lesson} is in slot ${slot}.`,
      },
      sameSlot: {
        task: () => 'Read two keys that have this tag.',
        why: () =>
          'One node answered for both, because they share a slot. (nil) only means that nobody has written that key.',
      },
      writeKey: {
        task: () => 'Write a key to follow.',
        why: ({ node, slot }: StepNames) =>
          `The key is in slot ${slot} on ${node}. If it was there already, NX left it alone and the answer was (nil).`,
      },
      markImporting: {
        task: ({ other, slot }: StepNames) => `Tell ${other} to expect slot ${slot}.`,
        why: ({ other }: StepNames) =>
          `${other} is importing the slot. The target comes first, so that it is ready when clients are sent to it.`,
      },
      markMigrating: {
        task: ({ node }: StepNames) => `Tell ${node} to give it away.`,
        why: ({ node }: StepNames) => `The slot is open at both ends. ${node} still owns it, and no key has moved yet.`,
      },
      readAtSource: {
        task: ({ node }: StepNames) => `Read the key at ${node}.`,
        why: ({ node }: StepNames) => `${node} answered by itself. It serves every key that it still has.`,
      },
      moveKey: {
        task: ({ other }: StepNames) => `Move the key to ${other}.`,
        why: ({ node, other }: StepNames) =>
          `MIGRATE copied the key, and removed it from ${node} only after ${other} had confirmed.`,
      },
      followAsk: {
        task: ({ node }: StepNames) => `Read it at ${node} again.`,
        why: ({ node, other }: StepNames) =>
          `${node} answered ASK, so the terminal sent ASKING and the command to ${other}. That holds for one command only, since other keys of the slot may not have moved yet.`,
      },
      finishMove: {
        task: () => 'Let a repair plan finish the move.',
        why: ({ other }: StepNames) =>
          `Any keys that were left have moved, and ${other} owns the slot. Its claim has the higher epoch, so all nodes accept it.`,
      },
      followMoved: {
        task: ({ node }: StepNames) => `Read the key at ${node} once more.`,
        why: () => 'Now the answer was MOVED, which tells clients to correct their tables.',
      },
      awaitCopy: {
        task: () => 'Make sure that a replica has it.',
        why: () =>
          'A replica has confirmed. A primary normally answers without waiting for that, so a crash can lose its last writes.',
      },
      killOwner: {
        task: ({ node }: StepNames) => `Crash the primary, ${node}.`,
        why: ({ node }: StepNames) =>
          `${node} no longer answers. The others wait for the node timeout first, because it might only be slow.`,
      },
      awaitFail: {
        task: () => 'Wait until the others give up on it.',
        why: () =>
          'First each node suspected it on its own: PFAIL. When a quorum of primaries said so, that became FAIL for everyone.',
      },
      awaitElection: {
        task: () => 'Wait for the election.',
        why: ({ node }: StepNames) =>
          `A replica asked for votes in a new epoch, and most primaries gave theirs. It now serves the slots that ${node} had.`,
      },
      readAtHeir: {
        task: ({ other }: StepNames) => `Ask ${other} for the key.`,
        why: () => 'MOVED led to the new primary, which answered from the copy it made as a replica.',
      },
      restartOwner: {
        task: ({ node }: StepNames) => `Start ${node} again.`,
        why: ({ node }: StepNames) =>
          `${node} found its slots claimed with a higher epoch, so it became a replica of the new primary.`,
      },
      handBack: {
        task: ({ node }: StepNames) => `Make ${node} the primary again.`,
        why: ({ node }: StepNames) =>
          `This time the primary held writes back until ${node} had caught up. A planned failover loses nothing and needs no timeout.`,
      },
      addShard: {
        task: () => 'Start another shard and let it join.',
        why: () =>
          'The cluster has met a new node. Joining alone gives it no work, because a cluster never moves slots by itself.',
      },
      awaitShare: {
        task: () => 'Watch it get its share of the slots.',
        why: () =>
          'The other primaries gave up some of their slots, with the keys in them. They served clients all the while.',
      },
      readAfterGrowth: {
        task: () => 'Read your key.',
        why: ({ slot }: StepNames) =>
          `It is still in slot ${slot}. Growing can change who owns a slot, but never which slot a key is in.`,
      },
      abandonMove: {
        task: () => 'Begin to move a slot, and leave it at that.',
        why: ({ other, slot }: StepNames) =>
          `${other} now waits for slot ${slot}, and would wait for ever. A tool that crashes in the middle of a move leaves this behind.`,
      },
      dropSlot: {
        task: ({ node, slot }: StepNames) => `Make ${node} drop slot ${slot}, which has no keys.`,
        why: ({ node }: StepNames) =>
          `As ${node} sees it, nobody owns that slot now. The other nodes may still believe that ${node} does.`,
      },
      readDown: {
        task: () => 'Read a key of another slot there.',
        why: () =>
          'CLUSTERDOWN. By default, a node refuses all keys while any slot has no owner (cluster-require-full-coverage).',
      },
      findDamage: {
        task: () => 'Find out what is wrong.',
        why: () => 'The check asked every node and compared their answers. No single node knows all of it.',
      },
      mend: {
        task: () => 'Read the repair plan, then start it.',
        why: () =>
          'Every slot has one owner again, and none is open. The plan looked at where the keys are before it decided.',
      },
      readMended: {
        task: ({ node }: StepNames) => `Read the key at ${node}.`,
        why: () => 'The command was served, so the cluster works.',
      },
      readEmpty: {
        task: () => 'Ask an empty node for a key.',
        why: () =>
          'CLUSTERDOWN. A new node knows only itself and owns no slot. That is also why the others are not in the picture at first.',
      },
      meetFirst: {
        task: ({ node, other }: StepNames) => `Introduce ${other} to ${node}.`,
        why: () =>
          'They shook hands on the cluster bus. Meeting one member is enough, because nodes tell each other whom they know.',
      },
      meetMore: { task: ({ other }: StepNames) => `Introduce ${other}.` },
      assignFirst: {
        task: ({ node, slot }: StepNames) => `Give ${node} slots ${slot}.`,
        why: ({ node }: StepNames) =>
          `${node} announces these slots with every heartbeat. The cluster stays down until all 16,384 have an owner.`,
      },
      assignMore: { task: ({ node, slot }: StepNames) => `Give ${node} slots ${slot}.` },
      awaitOk: {
        task: () => 'Wait until the news has spread.',
        why: () => 'Every slot has an owner, so the cluster works. But nobody could replace a primary yet.',
      },
      replicateFirst: {
        task: ({ node, other }: StepNames) => `Make ${node} a replica of ${other}.`,
        why: ({ node, other }: StepNames) =>
          `${node} copies the data of ${other}, and can take over if it fails. The command names the primary by its id, because addresses can change.`,
      },
      replicateMore: { task: ({ node, other }: StepNames) => `Make ${node} a replica of ${other}.` },
      useBuilt: {
        task: () => 'Write a key to your cluster.',
        why: () => 'The node that refused this key at the start now knew where it belongs.',
      },
    },
  },
}
