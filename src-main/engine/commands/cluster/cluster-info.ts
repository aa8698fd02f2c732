import { clusterInfoText } from '../../cluster/cluster-info.ts'
import { hiddenCommands } from '../../slot-migration/dialects.ts'
import { isUnderWay } from '../../slot-migration/job.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { clusterDoc, clusterOf, TELLS } from './helpers/in-cluster.ts'

export const clusterInfo: CommandSpec = {
  name: 'info',
  arity: 2,
  flags: TELLS,
  acl: [],
  tips: ['nondeterministic_output'],
  doc: clusterDoc('Tells the state of the cluster as this node sees it.', '3.0.0', ''),
  run(ctx) {
    ctx.reply.verbatim('txt', clusterInfoText(clusterOf(ctx).core.view) + migrationLines(ctx))
  },
}

/** What Redis 8.4 adds. Keys are dropped in the turn in which their slots are lost, so no trimming is ever seen running. */
function migrationLines({ node }: CommandContext): string {
  if (hiddenCommands(node.config).has('cluster|migration')) return ''
  return `cluster_slot_migration_active_tasks:${node.slotMigrations.jobs.filter(isUnderWay).length}\r\ncluster_slot_migration_active_trim_running:0\r\n`
}
