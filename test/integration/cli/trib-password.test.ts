import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { tribCommand } from '../../../src-main/cli/trib.ts'
import type { EmbeddedNode } from '../../../src-main/engine/embedded-node.ts'
import { startNode } from '../../../src-main/engine/node.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { capture } from '../../unit/trib/capture.ts'

let folder: string
let port: number
let node: EmbeddedNode
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'slotscope-password-'))
  port = await freePortRow(1)
  node = await startNode({
    argv: [
      '--port',
      String(port),
      '--bind',
      '127.0.0.1',
      '--cluster-enabled',
      'yes',
      '--requirepass',
      'sesame',
      '--save',
      '',
      '--dir',
      folder,
    ],
  })
})
afterAll(async () => {
  await node.kill()
  rmSync(folder, { recursive: true, force: true })
})

it('trib asks for the password where the page’s lines have --askpass', async () => {
  const check = ['check', `127.0.0.1:${port}`]
  expect((await capture(tribCommand, check)).stderr).toMatch(/NOAUTH|password/i)
  const { stdout, stderr } = await capture(tribCommand, [...check, '--askpass'], { input: 'sesame\n' })
  expect(stdout).toContain(`M: ${node.nodeId} 127.0.0.1:${port}`)
  expect(stdout + stderr).not.toContain('sesame')
})

it.each([
  ['-a sesame --no-auth-warning call NODE echo hi', {}],
  ['--pass=sesame --cluster-yes call NODE echo hi --cluster-yes --cluster-only-primaries', {}],
  ['--askpass call NODE echo hi', { input: 'sesame\r\n' }],
  ['call NODE echo hi', { env: { VALKEYCLI_AUTH: 'sesame', REDISCLI_CLUSTER_YES: '1' } }],
])('trib %s sends no option as data', async (line, given) => {
  expect((await capture(tribCommand, line.replace('NODE', `127.0.0.1:${port}`).split(' '), given)).stdout).toContain(
    `127.0.0.1:${port}: hi\n`,
  )
})
