import { posix } from 'node:path'
import { asciiTrim, asciiUpper } from '../../../shared/ascii.ts'
import type { Deployment } from '../deployment.ts'
import { FileTree } from '../file-tree.ts'
import type { Findings } from '../findings.ts'
import { type Image, imageNamed } from '../images.ts'
import { Machine } from '../machine.ts'
import { shownPath } from '../opened-files.ts'
import { serverPrograms } from '../programs/programs.ts'
import { isUnknown, unknown } from '../unknown.ts'
import { interpolated, shellWords } from './compose-values.ts'
import { DOCKERFILE_KEYWORD } from './known-fields.ts'

export interface Build {
  /** For findings. */
  readonly name: string
  readonly text: string
  /** The folder from which it copies. */
  readonly context: string
  readonly args: ReadonlyMap<string, string>
  readonly target: string
  readonly findings: Findings
}

/** A download with such a name must not be taken for that program. */
const KNOWN_PROGRAM = /\/(redis|valkey)-(trib|cli|server|sentinel)(\.rb)?$/

export const DOCKERFILE = /(^|\/)((docker|container)file([.-][^/]*)?|[^/]*\.dockerfile)$/i

/** The instructions of a Dockerfile, each on one line, with the here-document that follows it. */
function instructionsOf(
  text: string,
): { readonly keyword: string; readonly rest: string; readonly document: string | undefined }[] {
  const lines = text.split(/\r\n|\r|\n/).toReversed()
  const instructions = []
  for (let line = lines.pop(); line !== undefined; line = lines.pop()) {
    while (/\\[ \t]*$/.test(line) && !/^[ \t]*#/.test(line) && lines.length > 0) {
      const next = lines.pop()!
      if (!/^[ \t]*(#|$)/.test(next)) line = line.replace(/\\[ \t]*$/, '') + next
    }
    const [, keyword, rest = ''] = /^[ \t]*([A-Za-z]+)[ \t]+(.*)$/.exec(line) ?? []
    const end = /(?<!<)<<-?["']?(\w+)/.exec(rest)?.[1]
    const body =
      end === undefined
        ? undefined
        : lines
            .splice(
              Math.max(
                0,
                lines.findLastIndex((each) => asciiTrim(each) === end),
              ),
            )
            .toReversed()
    if (keyword !== undefined)
      instructions.push({
        keyword: asciiUpper(keyword),
        rest: asciiTrim(rest),
        document: body && `${body.join('\n')}\n`,
      })
  }
  return instructions
}

/** `["a", "b"]` as its words; undefined for the form that goes to a shell. */
function execForm(rest: string): string[] | undefined {
  if (!/^\[[ \t]*("([^"\\]|\\["\\/bfnrt])*"[ \t]*(,[ \t]*(?=")|(?=\])))*\]$/.test(rest)) return undefined
  return [...rest.matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([, word]) =>
    word!.replace(/\\(.)/g, (_, char: string) => (char === 'n' ? '\n' : char)),
  )
}

/** The image that a Dockerfile would make. */
export function builtImage(deployment: Deployment, build: Build): Image {
  const stages = new Map<string, Image>()
  const args = new Map<string, string>()
  let image = imageNamed(unknown('image'))
  let stage = ''
  let hasOwnCommand = false
  for (const { keyword, rest, document } of instructionsOf(build.text)) {
    const variables = new Map([...args, ...image.environment])
    const words = (): string[] =>
      (execForm(rest) ?? shellWords(rest)).map((word) =>
        interpolated(word, variables, (name) => (name === 'PATH' ? '/bin' : '')),
      )
    const command = execForm(rest) ?? [
      '/bin/sh',
      '-c',
      document === undefined
        ? rest
        : /^<<\W*\w+\W*$/.test(rest)
          ? document.replace(/.*\n$/, '')
          : `${rest}\n${document}`,
    ]
    if (!DOCKERFILE_KEYWORD.test(keyword)) build.findings.add('unread-part', [build.name], keyword)
    if (keyword === 'FROM') {
      if (build.target !== '' && stage === build.target) break
      const [base = '', , name = String(stages.size)] = words().filter((word) => !word.startsWith('--'))
      ;[image, stage, hasOwnCommand] = [stages.get(base) ?? imageNamed(base), name, false]
    } else if (keyword === 'ARG')
      for (const [name, value] of pairsOf(words()))
        args.set(name, build.args.get(name) ?? (value || (args.get(name) ?? '')))
    else if (keyword === 'ENV')
      image = {
        ...image,
        environment: new Map([
          ...image.environment,
          ...(/^[^ \t]*=/.test(rest) ? pairsOf(words()) : [[words()[0] ?? '', words().slice(1).join(' ')] as const]),
        ]),
      }
    else if (keyword === 'WORKDIR') image = { ...image, folder: posix.resolve(image.folder, words()[0] ?? '') }
    else if (keyword === 'CMD') [image, hasOwnCommand] = [{ ...image, command }, true]
    else if (keyword === 'ENTRYPOINT')
      image = { ...image, entrypoint: command, command: hasOwnCommand ? image.command : [] }
    else if (keyword === 'VOLUME')
      for (const path of words()) image.files.addFolder(posix.resolve(path.replace(/^(?!\/)/, '/')))
    else if (keyword === 'COPY' || keyword === 'ADD') copy(deployment, build, image, words(), { stages, document })
    else if (keyword === 'RUN') run(deployment, build, image, variables, command)
    image.files.addFolder(image.folder)
    stages.set(stage, image)
  }
  return image
}

function pairsOf(words: readonly string[]): (readonly [string, string])[] {
  return words.map((word) => [word.split('=')[0]!, word.split('=').slice(1).join('=')])
}

function copy(
  deployment: Deployment,
  build: Build,
  image: Image,
  words: readonly string[],
  { stages, document }: { stages: ReadonlyMap<string, Image>; document: string | undefined },
): void {
  const stage = words.find((word) => word.startsWith('--from='))?.slice('--from='.length)
  const [from, root] =
    stage === undefined
      ? [new FileTree(deployment.opened), build.context]
      : [new FileTree((stages.get(stage) ?? imageNamed(stage)).files), '/']
  const files = new FileTree(image.files)
  const sources = words.filter((word) => !word.startsWith('--'))
  const written = sources.pop() ?? ''
  const target = posix.resolve(image.folder, written)
  if (document !== undefined) return files.write(target, document.replace(/.*\n$/, ''))
  for (const source of sources
    .map((each) => posix.join(root, each).replace(/(?<=.)\/$/, ''))
    .flatMap((each) => (/[*?]/.test(each) ? from.glob(each) : [each]))) {
    const isInto =
      (written.endsWith('/') || files.hasFolder(target)) && !from.hasFolder(source) && !/\.t(ar|gz)\b/.test(source)
    if (
      stage === undefined &&
      from.has(source) === false &&
      !from.hasFolder(source) &&
      !isUnknown(source) &&
      !source.includes(':/')
    )
      build.findings.add('missing-copy', [build.name], shownPath(source))
    const path = isInto ? posix.join(target, posix.basename(source)) : target
    if (source.includes(':/') && KNOWN_PROGRAM.test(path)) files.write(path, unknown('download'))
    else files.copy(from, source, path)
  }
  for (const { file } of from.reads) if (file.origin !== undefined) deployment.used.add(file.origin)
}

/** Only what it does to files lasts. Where a command is not known, the image's files are no longer known to be complete. */
function run(
  deployment: Deployment,
  { name }: Build,
  image: Image,
  environment: ReadonlyMap<string, string>,
  command: readonly string[],
): void {
  const scratch = deployment.scratch()
  const setup = {
    name,
    deployment: scratch,
    place: scratch.host,
    files: new FileTree(image.files),
    image,
    hostname: '',
    environment,
    hasOtherVariables: false,
    folder: image.folder,
    isInteractive: false,
    programs: serverPrograms,
  }
  new Machine(setup).follow(command)
}
