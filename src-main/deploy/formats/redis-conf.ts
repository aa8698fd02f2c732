import { type Blueprint, type Layout, nodesOf } from '../blueprint.ts'
import type { DeployFile } from '../deploy-data.ts'
import { confText, hostNodeLines, PASSWORD_WORDS, readme } from './common-text.ts'
import { createScript } from './create-script.ts'

const IS_RUNNING = '[ -f "data/$port/redis.pid" ] && kill -0 "$(cat "data/$port/redis.pid")" 2>/dev/null'

/** Nodes of one machine, each with a file in `conf`, a folder in `data` and a log in `log`. Paths are relative, so the folder can move. */
export function redisConfFiles(blueprint: Blueprint, layout: Layout): DeployFile[] {
  const nodes = nodesOf(blueprint, layout)
  const host = layout.host ?? '127.0.0.1'
  const ports = nodes.map(({ port }) => port).join(' ')
  const needsPassword = blueprint.needsPassword || !host.startsWith('127.')
  const start = `#!/bin/sh
# Starts each node that is not running.
set -eu
cd "$(dirname "$0")"
${needsPassword ? ': "${REDIS_PASSWORD:?Set REDIS_PASSWORD first}"\n' : ''}for port in ${ports}; do
  mkdir -p "data/$port" log
  ${IS_RUNNING} && continue
  ${blueprint.server}-server "conf/redis-$port.conf" ${PASSWORD_WORDS}
done
echo "Started. Logs are in $PWD/log."
`
  const stop = `#!/bin/sh
# Stops the nodes that start.sh has started. After a crash, another server may have one of their ports.
set -eu
cd "$(dirname "$0")"
[ -z "\${REDIS_PASSWORD:-}" ] || export REDISCLI_AUTH="$REDIS_PASSWORD"
for port in ${ports}; do
  ${IS_RUNNING} || continue
  ${blueprint.server}-cli -h ${host} -p "$port" shutdown
done
`
  return [
    ...nodes.map((node) => ({
      path: `conf/redis-${node.port}.conf`,
      text: confText(blueprint, [...hostNodeLines(node, host), 'daemonize yes', `dir data/${node.port}`, '# These are relative to dir.', 'pidfile redis.pid', `logfile ../../log/redis-${node.port}.log`]),
    })),
    { path: 'start.sh', text: start, isExecutable: true },
    createScript(blueprint, nodes, ({ port }) => `${host}:${port}`),
    { path: 'stop.sh', text: stop, isExecutable: true },
    readme(blueprint, [...(needsPassword ? ['export REDIS_PASSWORD=choose-one'] : []), './start.sh', './create-cluster.sh', `${blueprint.server}-cli -c -h ${host} -p ${layout.firstPort}`, './stop.sh'], [
      'start.sh makes the folders data and log. The scripts take a password from REDIS_PASSWORD.',
    ]),
  ]
}
