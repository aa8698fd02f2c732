import { type Blueprint, type Layout, nodesOf } from '../blueprint.ts'
import type { DeployFile } from '../deploy-data.ts'
import { confText, hostNodeLines, readme } from './common-text.ts'
import { createScript } from './create-script.ts'

/** A template unit for the nodes, a unit that creates the cluster, and a target for all of them. */
export function systemdFiles(blueprint: Blueprint, layout: Layout): DeployFile[] {
  const { name } = layout
  const { server } = blueprint
  const nodes = nodesOf(blueprint, layout)
  const host = layout.host ?? '127.0.0.1'
  const instances = nodes.map(({ port }) => `${name}@${port}.service`).join(' ')
  const needsPassword = blueprint.needsPassword || !host.startsWith('127.')
  const passwordFile = `/etc/${name}/password.env`
  const common = `User=${server}\nGroup=${server}\nEnvironment=REDIS_PASSWORD=\nEnvironmentFile=${needsPassword ? '' : '-'}${passwordFile}\nNoNewPrivileges=yes\nProtectSystem=strict\nProtectHome=yes\nPrivateTmp=yes`
  const node = `[Unit]
Description=Node %i of the cluster ${name}
Wants=network-online.target
After=network-online.target
PartOf=${name}.target

[Service]
Type=notify
ExecStart=/usr/bin/${server}-server /etc/${name}/redis-%i.conf --supervised systemd --requirepass \${REDIS_PASSWORD} --masterauth \${REDIS_PASSWORD}
Restart=on-failure
# Loading and saving many keys takes long.
TimeoutStartSec=infinity
TimeoutStopSec=infinity
LimitNOFILE=65535
StateDirectory=${name}/%i
${common}
`
  const create = `[Unit]
Description=Creates the cluster ${name}
Wants=${instances}
After=${instances}

[Service]
Type=oneshot
ExecStart=/bin/sh /etc/${name}/create-cluster.sh
${common}
`
  return [
    { path: `units/${name}@.service`, text: node },
    { path: `units/${name}-create.service`, text: create },
    { path: `units/${name}.target`, text: `[Unit]\nDescription=The cluster ${name}\nWants=${instances}\n\n[Install]\nWantedBy=multi-user.target\n` },
    ...nodes.map((each) => ({ path: `conf/redis-${each.port}.conf`, text: confText(blueprint, [...hostNodeLines(each, host), `dir /var/lib/${name}/${each.port}`]) })),
    createScript(blueprint, nodes, ({ port }) => `${host}:${port}`),
    readme(blueprint, [
      `sudo install -D -m 644 -t /etc/${name} conf/*.conf create-cluster.sh`,
      ...(needsPassword ? [`echo 'REDIS_PASSWORD=choose-one' | sudo install -m 600 /dev/stdin ${passwordFile}`] : []),
      'sudo install -m 644 -t /etc/systemd/system units/*',
      'sudo systemctl daemon-reload',
      `sudo systemctl enable --now ${name}.target`,
      `sudo systemctl start ${name}-create.service`,
    ], [`The units run /usr/bin/${server}-server as the user ${server}, as the packages of most distributions provide them. Keys are in /var/lib/${name}, logs in the journal.`]),
  ]
}
