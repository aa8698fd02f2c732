import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { systemMessage } from '../client/connect-failure.ts'
import { type Blueprint, DeployRefusal, type Layout } from './blueprint.ts'
import type { DeployFile, DeployFormat } from './deploy-data.ts'
import { type Deployment, deploymentOf } from './deployment.ts'
import type { ExportedFile } from './export-data.ts'
import { composeFiles } from './formats/compose.ts'
import { kubernetesFiles } from './formats/kubernetes.ts'
import { redisConfFiles } from './formats/redis-conf.ts'
import { systemdFiles } from './formats/systemd.ts'
import { deployMessages } from './messages.ts'
import { withChecksum } from './review/export-checksum.ts'

export const FORMATS: Readonly<Record<DeployFormat, (deployment: Deployment) => ExportedFile[]>> = {
  compose: composeFiles,
  'redis-conf': redisConfFiles,
  systemd: systemdFiles,
  kubernetes: kubernetesFiles,
}
export const DEFAULT_LAYOUT: Layout = { name: 'redis-cluster', firstPort: 7000, host: undefined }

/** The files that deploy a cluster. Nothing is written. @throws DeployRefusal */
export function exportFiles(format: DeployFormat, blueprint: Blueprint, layout: Layout): ExportedFile[] {
  return FORMATS[format](deploymentOf(format, blueprint, layout)).map(withChecksum)
}

/** Writes the files into a folder. If any of them is there already, nothing is written: it may have been edited. @throws DeployRefusal */
export function writeFiles(folder: string, files: readonly DeployFile[]): void {
  const there = files.find(({ path }) => existsSync(join(folder, path)))
  if (there !== undefined) throw new DeployRefusal(deployMessages.folderExists(join(folder, there.path)))
  try {
    for (const { path, text, isExecutable } of files) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), text, { flag: 'wx', mode: isExecutable === true ? 0o755 : 0o644 })
    }
  } catch (error) {
    throw new DeployRefusal(deployMessages.notWritable(folder, systemMessage(error as NodeJS.ErrnoException)))
  }
}
