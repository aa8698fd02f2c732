import { greatest } from '../../shared/extremes.ts'
import type { Deployment } from '../deployment.ts'
import type { Part } from './readme.ts'

/* A later export knows nothing of the one that runs. So the README has the command that repeats this one's options. */

/** It ends with the name, which a Compose export takes from its folder. */
export function nextFolder({ layout }: Deployment): string {
  return `../next-export/${layout.name}`
}

export const NOT_FROM_A_PLAN =
  'Do not put a plan, or an export of another cluster, over this one: it has its own version, settings and rules for TLS clients.'

/**
 * Exports the deployed cluster itself, which has the present version and settings.
 * @param options those of the format
 */
export function exportAgainCommand(deployment: Deployment, address: string, options: readonly string[]): string {
  const { format, layout, needsPassword, isPersistent, tls } = deployment
  return [
    ...(needsPassword ? [`REDISCLI_AUTH="$(tr -d '\\r' < secrets/password)"`] : []),
    `slotscope export ${format} ${address} --out ${nextFolder(deployment)}`,
    ...options,
    ...(layout.image !== undefined && (format === 'compose' || format === 'kubernetes')
      ? [`--image ${layout.image}`]
      : []),
    ...(isPersistent ? [] : ['--no-persistence']),
    ...(layout.withoutPassword === true ? ['--no-password'] : []),
    ...(tls === undefined ? [] : ['--tls --cacert secrets/ca.crt --cert secrets/tls.crt --key secrets/tls.key']),
  ].join(' ')
}

/** @param ownSettings the file or folder of this export that has the settings of its nodes */
export function addReplicasOnMachines(deployment: Deployment, ownSettings: string): Part[] {
  const { format, layout, hosts, shards } = deployment
  const next = nextFolder(deployment)
  if (hosts.length > 1)
    return [
      'Do not put another export over this one: it may give the ports to other machines, and has its own version and settings.',
    ]
  const options = [
    `--replicas ${1 + greatest(shards.map(({ replicaCount }) => replicaCount))}`,
    `--first-port ${layout.firstPort} --announce ${hosts[0]!}`,
    ...(format === 'systemd' ? [`--name ${layout.name}`] : []),
  ]
  return [
    `${NOT_FROM_A_PLAN} Export the running cluster, with the number of replicas that each shard should have:`,
    [exportAgainCommand(deployment, `${hosts[0]!}:${layout.firstPort}`, options)],
    `Your edits may be missing there, such as \`include\`, \`user\` or \`rename-command\` lines${format === 'compose' ? ', or the image and the subnets' : ''}. Compare with \`diff -r . ${next}\`, and repeat them in the new files, also for the new nodes. Then take those files, and repeat the commands under Start. The nodes that you have keep \`${ownSettings}\`, and go on running.`,
    [`cp -R ${ownSettings} ${next}/ && cp -R ${next}/. . && rm -r ${next}`],
  ]
}
