import { spawn } from 'node:child_process'

/*
 * `npm run check`, for before a commit: build, types, linter, arrows between rooms, and the tests that need no server. Two run at a time, the
 * longest first; of those that are well only the time is told.
 */
const SCRIPTS = ['lint', 'test:unit', 'typecheck', 'build', 'arrows'] as const
const AT_ONCE = 2

interface Done {
  readonly name: string
  readonly code: number | null
  readonly output: string
  readonly seconds: number
}

function run(name: string): Promise<Done> {
  const startedAt = performance.now()
  return new Promise((resolve, reject) => {
    const child = spawn('npm', ['run', name, '--silent'], {
      stdio: ['ignore', 'pipe', 'pipe'],
      shell: process.platform === 'win32',
    })
    let output = ''
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (output += text))
    child.on('error', reject)
    child.on('close', (code) => resolve({ name, code, output, seconds: (performance.now() - startedAt) / 1000 }))
  })
}

const waiting = [...SCRIPTS]
let failedCount = 0
async function work(): Promise<void> {
  for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
    const { code, output, seconds } = await run(name)
    if (code !== 0) failedCount++
    process.stdout.write(
      `${code === 0 ? 'ok    ' : 'FAILED'} ${name} (${seconds.toFixed(0)} s)\n${code === 0 ? '' : output}`,
    )
  }
}
await Promise.all(Array.from({ length: AT_ONCE }, work))
process.exitCode = failedCount === 0 ? 0 : 1
