import { spawn } from 'node:child_process'

/** Scripts of package.json, the longest first. */
const SCRIPTS = ['lint', 'format:check', 'typecheck', 'prepare', 'lint:imports'] as const
const AT_ONCE = 2

export interface CheckOutcome {
  readonly name: string
  readonly isOk: boolean
  readonly seconds: number
}

/** Format, linters, types and the build. Only one that fails prints its output. */
export async function runChecks(): Promise<CheckOutcome[]> {
  const waiting = [...SCRIPTS]
  const outcomes: CheckOutcome[] = []
  const work = async (): Promise<void> => {
    for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) outcomes.push(await runScript(name))
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work))
  return outcomes
}

function runScript(script: string): Promise<CheckOutcome> {
  const startedAtMs = performance.now()
  const name = script === 'prepare' ? 'build' : script
  return new Promise((resolve, reject) => {
    const child = spawn('npm', ['run', script, '--silent'], {
      stdio: ['ignore', 'pipe', 'pipe'],
      shell: process.platform === 'win32',
    })
    let output = ''
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text))
    child.on('error', reject)
    child.on('close', (code) => {
      process.stdout.write(code === 0 ? `ok     ${name}\n` : `FAILED ${name}\n${output}`)
      resolve({ name, isOk: code === 0, seconds: (performance.now() - startedAtMs) / 1000 })
    })
  })
}
