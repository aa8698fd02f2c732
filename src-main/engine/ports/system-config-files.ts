import { readdirSync, readFileSync, statSync } from 'node:fs'
import { isAbsolute, resolve } from 'node:path'
import { getSystemErrorMap } from 'node:util'
import { globSync } from 'tinyglobby'
import { asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import type { ConfigFiles } from './config-files.ts'
import { systemPath } from './system-path.ts'

const STDIN_FILE_DESCRIPTOR = 0

/** The machine's own files and standard input. */
export function systemConfigFiles(folder: Bytes = bytesFromText(process.cwd())): ConfigFiles {
  return {
    folder,
    readFile: (path) => withStrerror(() => readFileSync(systemPath(resolve(folder, path)), 'latin1')),
    readFolder: (path) =>
      withStrerror(() => readdirSync(systemPath(resolve(folder, path)), 'latin1')).flatMap(
        (name) => contentIfReadable(resolve(folder, path, name)) ?? [],
      ),
    stdin: () => readFileSync(STDIN_FILE_DESCRIPTOR, 'latin1'),
    glob(pattern) {
      // As glob(3) finds them for redis-server: folders count, and braces are letters like others.
      const options = {
        cwd: textFromBytes(folder),
        absolute: isAbsolute(pattern),
        onlyFiles: false,
        expandDirectories: false,
        braceExpansion: false,
      }
      return globSync(textFromBytes(pattern), options).map(bytesFromText).sort()
    },
    enterFolder(from, to) {
      const path = resolve(from, to)
      if (!withStrerror(() => statSync(systemPath(path))).isDirectory()) throw new Error('Not a directory')
      return path
    },
  }
}

function contentIfReadable(path: Bytes): Bytes | undefined {
  try {
    return statSync(systemPath(path)).isFile() ? readFileSync(systemPath(path), 'latin1') : undefined
  } catch {
    return undefined
  }
}

/** Rethrows errors with the text of C's strerror, which Redis's messages quote. */
function withStrerror<T>(run: () => T): T {
  try {
    return run()
  } catch (error) {
    throw new Error(strerror(error), { cause: error })
  }
}

function strerror(error: unknown): string {
  const number = error instanceof Error && 'errno' in error ? Number(error.errno) : NaN
  const text = getSystemErrorMap().get(number)?.[1]
  if (text === undefined) return String(error)
  return asciiUpper(text.charAt(0)) + text.slice(1)
}
