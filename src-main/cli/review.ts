import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { globSync } from 'tinyglobby'
import { MOST_REVIEWED, REVIEWED_NAMES } from '../contract/review.ts'
import { DeployRefusal } from '../deploy/blueprint.ts'
import type { DeployFile } from '../deploy/deploy-data.ts'
import type { Review } from '../deploy/review/review-data.ts'
import { reviewFiles } from '../deploy/review/review.ts'
import { systemText } from '../explorer/connect-failure.ts'
import { textOfFile, UnreadableText } from '../explorer/user-text.ts'
import { quietProgram, runProgram } from './arguments.ts'
import type { CliIo } from './io.ts'

const MOST_DEPTH = 4

/** `slotscope review FILE|FOLDER`. Ends with 1 if it has found a problem. */
export async function reviewCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 0
  const program = quietProgram('slotscope review', io)
    .description('Says what cluster a compose file or a folder of redis.conf files would form, and what is wrong with it. Starts nothing. The exit code is 1 if there is a problem.')
    .argument('<path>', 'a compose file, a redis.conf, or a folder')
    .option('--json', 'print JSON')
    .action((path: string, { json }: { json?: boolean }) => {
      try {
        const review = reviewFiles(filesAt(path))
        io.stdout.write(`${json === true ? JSON.stringify(review) : reviewLines(review).join('\n')}\n`)
        exitCode = Number(review.findings.some(({ level }) => level === 'problem'))
      } catch (error) {
        if (!(error instanceof DeployRefusal) && !(error instanceof Error && 'code' in error)) throw error
        io.stderr.write(error instanceof DeployRefusal ? `${error.message}\n` : `Cannot read ${path}: ${systemText(error as NodeJS.ErrnoException)}.\n`)
        exitCode = 1
      }
    })
  return runProgram(program, argv, () => exitCode)
}

/** A compose file comes with the files around it that it may mount, but without other compose files. */
function filesAt(path: string): DeployFile[] {
  const isFolder = statSync(path).isDirectory()
  const folder = isFolder ? path : dirname(path)
  const around = isFolder || /\.ya?ml$/i.test(path) ? globSync('**', { cwd: folder, dot: true, deep: MOST_DEPTH, ignore: ['**/node_modules', '**/.git'], followSymbolicLinks: false }).filter((name) => REVIEWED_NAMES.test(name)).sort() : []
  const names = isFolder ? around : [basename(path), ...around.filter((name) => !/\.ya?ml$/i.test(name))]
  const sizeBytes = names.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0)
  if (names.length > MOST_REVIEWED.files || sizeBytes > MOST_REVIEWED.chars) throw new DeployRefusal(`${folder} has more than ${MOST_REVIEWED.files} such files, or more than ${MOST_REVIEWED.chars / 1e6} MB of them. Put the deployment into a folder of its own.`)
  return names.map((name) => ({ path: name, text: textOf(readFileSync(join(folder, name))) }))
}

/** Settings are ASCII, so a comment in an unknown code page does no harm. */
function textOf(bytes: Buffer): string {
  try {
    return textOfFile(bytes)
  } catch (error) {
    if (!(error instanceof UnreadableText)) throw error
    return bytes.toString('utf8')
  }
}

function reviewLines({ nodes, shape, findings }: Review): string[] {
  const width = nodes.reduce((most, { name }) => Math.max(most, name.length), 0)
  return [
    ...nodes.map(({ name, port, busPort, announced, published }) => `${name.padEnd(width)}  port ${port}, bus ${busPort}, announces ${announced}${published === undefined ? '' : `, publishes ${published.join(' ') || 'nothing'}`}`),
    ...(shape === undefined ? [] : [`Primaries: ${shape.primaries}. Replicas: ${shape.replicas}.`]),
    ...findings.map(({ level, names, text }) => `${level === 'problem' ? '[ERR]' : '[WARNING]'} ${names.length === 0 ? '' : `${names.join(', ')}: `}${text}`),
    ...(findings.length === 0 ? ['[OK] Nothing is wrong.'] : []),
  ]
}
