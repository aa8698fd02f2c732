import { controlSandbox } from './control.ts'
import { listSandboxes, nodesIn } from './data-folder.ts'

/**
 * Restarts the node of a running sandbox, whichever process runs it. Nodes are known by their ids, because the address of a server behind a
 * tunnel may be that of a sandbox's node here.
 * @returns false if no sandbox of this user has that node
 * @throws SandboxRefusal
 */
export async function restartMember({
  nodeId,
  port,
}: {
  readonly nodeId: string
  readonly port: number
}): Promise<boolean> {
  const isThere = (node: { readonly nodeId: string; readonly port: number }): boolean =>
    node.nodeId === nodeId && node.port === port
  const sandbox = listSandboxes().find(
    ({ pid, description }) => pid !== undefined && description !== undefined && nodesIn(description).some(isThere),
  )
  if (sandbox === undefined) return false
  await controlSandbox(sandbox.name, { verb: 'restart', node: String(port) })
  return true
}
