import { expect, it } from 'vitest'
import { freePortRow } from '../../../tools/support/free-ports.ts'
import { builtSlotscope, run } from '../../../tools/support/program.ts'

/** V8 then frees code at every chance, and says so. */
const TRACED = ['--stress-wasm-code-gc', '--trace-wasm-code-gc']

/* V8's crash needs two threads to meet within microseconds. So this checks that what leads to it never starts. */
it('V8 frees no WebAssembly code while a sandbox runs scripts', { timeout: 60_000 }, async () => {
  builtSlotscope()
  const port = await freePortRow(3)
  const program = `
    const { startSandbox } = await import('slotscope')
    const { Redis } = await import('ioredis')
    const sandbox = await startSandbox({ port: ${port}, replicas: 0 })
    const client = new Redis(${port})
    console.log('sum', await client.eval('local n = 0 for i = 1, 2e7 do n = n + 1 end return n', 0))
    client.disconnect()
    await sandbox.stop()`
  const { code, stdout, stderr } = await run(process.execPath, [...TRACED, '--input-type=module', '--eval', program])
  expect(code, stderr).toBe(0)
  expect(stdout).toContain('sum 20000000')
  expect(stdout).not.toContain('Starting GC')
})
