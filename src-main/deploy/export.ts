import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { isIPv4 } from 'node:net'
import { dirname, join } from 'node:path'
import { systemText } from '../explorer/connect-failure.ts'
import { type Blueprint, BUS_OFFSET, DeployRefusal, type Layout, nodesOf } from './blueprint.ts'
import type { DeployFile, DeployFormat } from './deploy-data.ts'
import { composeFiles } from './formats/compose.ts'
import { kubernetesFiles } from './formats/kubernetes.ts'
import { redisConfFiles } from './formats/redis-conf.ts'
import { systemdFiles } from './formats/systemd.ts'

export const FORMATS: Readonly<Record<DeployFormat, (blueprint: Blueprint, layout: Layout) => DeployFile[]>> = { 'compose': composeFiles, 'redis-conf': redisConfFiles, 'systemd': systemdFiles, 'kubernetes': kubernetesFiles }
export const DEFAULT_LAYOUT: Layout = { name: 'redis-cluster', firstPort: 7000, host: undefined }

/** The files that deploy a cluster. Nothing is written. @throws DeployRefusal */
export function exportFiles(format: DeployFormat, blueprint: Blueprint, layout: Layout): DeployFile[] {
  const { name, host } = layout
  if (!/^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$/.test(name)) throw new DeployRefusal('The name may have up to 40 lower-case letters, digits and hyphens, and must begin with a letter.')
  if (host !== undefined && (!isIPv4(host) || host === '0.0.0.0')) throw new DeployRefusal('The address must be one IPv4 address of the machine, such as 192.168.1.20.')
  if (format === 'compose' && host?.startsWith('127.') === true) throw new DeployRefusal('Inside a container, a loopback address is the container itself. Give an address of the machine, or none.')
  const lastPort = 65535 - BUS_OFFSET
  if (nodesOf(blueprint, layout).at(-1)!.port > lastPort) throw new DeployRefusal(`Ports must stay at or below ${lastPort}, because each node's bus takes the port ${BUS_OFFSET} above.`)
  return FORMATS[format](blueprint, layout)
}

/** Writes the files into a folder. If any of them is there already, nothing is written: it may have been edited. @throws DeployRefusal */
export function writeFiles(folder: string, files: readonly DeployFile[]): void {
  const there = files.find(({ path }) => existsSync(join(folder, path)))
  if (there !== undefined) throw new DeployRefusal(`${join(folder, there.path)} exists already, so nothing was written. Choose another folder.`)
  try {
    for (const { path, text, isExecutable } of files) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), text, { flag: 'wx', mode: isExecutable === true ? 0o755 : 0o644 })
    }
  } catch (error) {
    throw new DeployRefusal(`Cannot write to ${folder}: ${systemText(error as NodeJS.ErrnoException)}.`)
  }
}
