import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { until } from '../../../tools/support/until.ts'
import { type RealSentinel, startSentinel } from './real-sentinel.ts'

let folder: string
let sentinel: RealSentinel | undefined
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'slotscope-scripts-'))))
afterEach(async () => {
  await sentinel?.remove()
  rmSync(folder, { recursive: true, force: true })
})

async function startWith(name: string, script: string): Promise<RealSentinel> {
  const path = join(folder, name)
  writeFileSync(path, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  sentinel = await startSentinel('slotscope', (await freePorts(1))[0]!, [
    'sentinel monitor main 127.0.0.1 1 2',
    'sentinel down-after-milliseconds main 600000',
    `sentinel notification-script main ${path}`,
  ])
  return sentinel
}

it('a notification script gets the type and the text of each warning', async () => {
  const told = join(folder, 'told')
  const { call } = await startWith('notify', `echo "$#: $1, $2" >> ${told}`)
  await call('SENTINEL', 'SET', 'main', 'quorum', 3)
  await until(
    'both warnings have arrived',
    () => existsSync(told) && readFileSync(told, 'utf8').split('\n').length === 3,
  )
  expect(readFileSync(told, 'utf8').trim().split('\n').sort()).toEqual([
    '2: +monitor, master main 127.0.0.1 1 quorum 2',
    '2: +set, master main 127.0.0.1 1 quorum 3',
  ])
})

it("a script that asks to be run again waits for that, and one that can't be run is dropped", async () => {
  const { call, process } = await startWith('fails', 'exit 1')
  const pending = async (): Promise<string[]> =>
    ((await call('SENTINEL', 'PENDING-SCRIPTS')) as (string | string[])[][]).map((fields) => fields.slice(2).join(' '))
  await until('it has failed once', async () =>
    /^flags scheduled pid 0 run-delay \d+ retry-num 1$/.test((await pending())[0] ?? ''),
  )
  rmSync(join(folder, 'fails'))
  await call('SENTINEL', 'SET', 'main', 'quorum', 3)
  await until('the missing one is reported', () =>
    process.output().includes(`-script-error ${join(folder, 'fails')} 0 2`),
  )
  expect(await pending()).toHaveLength(1)
})

it("scripts can't be changed from outside unless the file allows it", async () => {
  const { call } = await startWith('notify', 'exit 0')
  await expect(call('SENTINEL', 'SET', 'main', 'notification-script', '/bin/true')).rejects.toThrow(
    'denied for security reasons',
  )
  await expect(call('SENTINEL', 'CONFIG', 'SET', 'deny-scripts-reconfig', 'no')).rejects.toThrow('Invalid argument')
})
