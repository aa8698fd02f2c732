import type { DeployFile } from '../deploy-data.ts'
import type { PlannedNode } from '../placement.ts'
import { script } from './script.ts'

/**
 * @param waitReady the command that waits for the whole cluster
 * @param restartNode the commands that hand over and restart the node at `$port`
 */
export function restartScript(own: readonly PlannedNode[], waitReady: string, restartNode: readonly string[]): DeployFile {
  return script('restart.sh', 'Restarts the nodes of this machine one by one. A primary fails over first, and no node stops unless all are ready.', `cd "$(dirname "$0")"
for port in ${own.map(({ port }) => port).join(' ')}; do
  ${waitReady}
  echo "Restarting the node at port $port."
${restartNode.map((line) => `  ${line}\n`).join('')}done
${waitReady}
echo "Restarted the nodes of this machine."
`)
}
