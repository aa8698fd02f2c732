import { posix } from 'node:path'
import type { FileTree } from '../file-tree.ts'
import type { Scope } from './scope.ts'

/** The file that a shell would run for this word, if it is among the files that were read. */
export function findScript(program: string, scope: Scope, files: FileTree): string | undefined {
  const folders = program.includes('/')
    ? [scope.folder]
    : ['/usr/local/bin', '/usr/local/sbin', '/usr/bin', '/bin', ...scope.get('PATH').split(':')]
  return folders.map((folder) => posix.resolve('/', folder, program)).find((path) => files.has(path) === true)
}
