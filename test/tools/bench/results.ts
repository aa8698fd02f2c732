import { readFileSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { fileURLToPath } from 'node:url'

const FILE = fileURLToPath(new URL('../../../docs/benchmarks.md', import.meta.url))

type Rows = readonly (readonly string[])[]

/** Prints a table and puts it into docs/benchmarks.md, with its command, machine, date and method. */
export function keepTable(name: string, method: string, rows: Rows): void {
  const result = resultText(name, method, rows)
  process.stdout.write(`\n${result}`)
  writeFileSync(FILE, withResult(readFileSync(FILE, 'utf8'), name, result))
}

export function resultText(name: string, method: string, [head, ...body]: Rows): string {
  const lines = [head!, head!.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |`)
  const machine = `${cpus().length} × ${cpus()[0]?.model ?? 'unknown'}, Node ${process.versions.node}`
  const date = new Date().toISOString().slice(0, 10)
  return `\`npm run bench -- ${name}\` on ${machine}, ${date}:\n${method}.\n\n${lines.join('\n')}\n`
}

/** Replaces only a benchmark's last result, so that the heading and the text around it stay. A first one is appended. */
export function withResult(page: string, name: string, result: string): string {
  const last = new RegExp(`^\`npm run bench -- ${name}\` on .*\\n.*\\n\\n(\\|.*\\n)+`, 'm')
  return last.test(page) ? page.replace(last, () => result) : `${page}\n## ${name}\n\n${result}`
}
