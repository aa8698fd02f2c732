import { existsSync } from 'node:fs'
import { expect, it } from 'vitest'
import { run } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const GUARD = new URL('../../../src-main/sandbox/hosts/server-guard.ts', import.meta.url).href

it.runIf(process.platform === 'linux')('ends a process whose starter was killed before it told the pid', async () => {
  const script = `const { ServerGuard } = await import('${GUARD}')
    const env = { ...process.env, ...new ServerGuard(2).starting() }
    const { pid } = (await import('node:child_process')).spawn('sleep', ['60'], { env, stdio: 'ignore' })
    process.stdout.write(String(pid), () => process.kill(process.pid, 'SIGKILL'))`
  const { stdout } = await run(process.execPath, ['--input-type=module', '-e', script])
  expect(stdout).toMatch(/^\d+$/)
  await until('it has ended', () => !existsSync(`/proc/${stdout}/cwd`), 20_000)
})
