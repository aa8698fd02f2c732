import { posix } from 'node:path'
import type { DeployFile } from '../../deploy-data.ts'
import type { Deployment } from '../deployment.ts'
import { hasChecksum, isAsExported } from '../export-checksum.ts'
import { isBefore } from '../settings/versions.ts'

/** The scripts pause writes, which older servers can't. */
const OLDEST_VERSION = 602

/** The run-time steps of an export are tested on real servers. That says nothing about one with a file that was edited, added or removed. */
export function checkExport({ used, findings, isExport, servers }: Deployment, files: readonly DeployFile[]): void {
  if (!isExport) return
  const changed = files
    .filter((file) => (used.has(file.path) || hasChecksum(file)) && !isAsExported(file))
    .map(({ path }) => path)
  const tooOld = servers.filter(({ version }) => isBefore(version, OLDEST_VERSION)).map(({ name }) => name)
  findings.remove('run-time-step')
  if (changed.length + tooOld.length > 0) findings.add('edited-export', changed.length > 0 ? changed : tooOld)
  for (const file of files.filter(({ path }) => used.has(path)))
    for (const name of missingScripts(file, files)) findings.add('missing-file', [file.path], name)
}

/** The scripts that a file names outside its comments, and that are neither in the folder of its machine nor in its own ConfigMap. */
function missingScripts({ path, text }: DeployFile, files: readonly DeployFile[]): string[] {
  const machine = /^(.*\/)?\d+(\.\d+){3}\//.exec(path)?.[0] ?? ''
  const named = new Set(text.replace(/^ *#.*/gm, '').match(/(?<=\/)[\w-]+\.sh\b/g))
  return [...named].filter(
    (name) =>
      !text.includes(` ${name}: |`) &&
      !files.some((file) => file.path.startsWith(machine) && posix.basename(file.path) === name),
  )
}
