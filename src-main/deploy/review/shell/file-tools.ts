import { posix } from 'node:path'
import { PERHAPS } from '../unknown.ts'
import { type Call, optionsOf, type Program } from './call.ts'
import { inputOf, print } from './text-tools.ts'

/* The tools that move files about. They change only the review's own picture of the files. */

function pathsOf({ args, scope }: Call, withValue = ''): string[] {
  return optionsOf(args, withValue).operands.map((path) => posix.resolve(scope.folder, path))
}

/** What `>` and `>>` do. */
export function writeTo(
  { files, isCertain }: Pick<Call, 'files' | 'isCertain'>,
  path: string,
  text: string,
  isAppend: boolean,
): void {
  if (path.startsWith('/dev/')) return
  const old = files.has(path) === false || (!isAppend && files.read(path) === undefined) ? '' : files.textOf(path)
  const perhaps = (lines: string): string => lines.replace(/^(?=.)/gm, PERHAPS)
  // Where nothing was before, the file is only of use if this is how it came to be.
  if (isCertain || old === '' || (!isAppend && old === text)) files.write(path, (isAppend ? old : '') + text)
  else files.write(path, (isAppend ? old : perhaps(old)) + perhaps(text))
}

const copy: Program = (call) => {
  const paths = pathsOf(call, call.program.endsWith('install') ? 'mog' : '')
  const target = paths.pop() ?? ''
  const isMissing =
    /(cp|mv)$/.test(call.program) && paths.some((path) => call.files.has(path) === false && !call.files.hasFolder(path))
  if (call.args.includes('-d') && call.program.endsWith('install'))
    for (const path of [...paths, target]) call.files.addFolder(path)
  else {
    const isInto = call.files.hasFolder(target) || call.args.at(-1)?.endsWith('/') === true
    for (const path of paths) {
      const to =
        isInto && !call.args.some((arg) => arg.endsWith('/.')) ? posix.join(target, posix.basename(path)) : target
      call.files.change(to, !call.program.endsWith('cp'))
      call.files.copy(call.files, path, to)
      if (call.program.endsWith('mv') && path !== to) call.files.remove(path, call.isCertain)
    }
  }
  return !isMissing
}

function forEachPath(act: (call: Call, path: string) => void, withValue = ''): Program {
  return (call) => {
    for (const path of pathsOf(call, withValue)) act(call, path)
    return true
  }
}

export const FILE_TOOLS: ReadonlyMap<string, Program> = new Map(
  Object.entries<Program>({
    cp: copy,
    mv: copy,
    ln: copy,
    install: copy,
    mkdir: forEachPath(({ files }, path) => files.addFolder(path), 'm'),
    touch: forEachPath(({ files }, path) =>
      files.read(path) === undefined ? files.write(path, '') : files.change(path),
    ),
    rm: forEachPath(({ files, isCertain }, path) => files.remove(path, isCertain)),
    tee: (call) =>
      forEachPath((_, path) => writeTo(call, path, inputOf(call, []), call.args.includes('-a')))(call) &&
      print(call, inputOf(call, [])),
    mktemp: (call) => {
      const path = `/tmp/tmp.${call.scope.variables.size}`
      if (call.args.includes('-d')) call.files.addFolder(path)
      else call.files.write(path, '')
      return print(call, `${path}\n`)
    },
  }),
)
