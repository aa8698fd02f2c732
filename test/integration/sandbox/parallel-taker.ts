import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { takeDataFolder } from '../../../src-main/sandbox/data-folder.ts'
import { reservePorts } from '../../../src-main/sandbox/ports.ts'

/* One of many processes or threads that take a folder and ports as a sandbox does, again and again. It prints what it holds at the end. */

const ROUNDS = 40
const [root = '', me = ''] = process.argv.slice(2)

process.stdout.write('waiting\n')
while (!existsSync(join(root, 'go'))) await sleep(1)

for (let round = 1; ; round++) {
  const folder = takeDataFolder(undefined, join(root, 'sandboxes'))
  writeFileSync(join(folder.path, 'owner'), me, { flag: 'wx' })
  const reservation = await reservePorts('127.0.0.1', 3)
  if (readFileSync(join(folder.path, 'owner'), 'utf8') !== me) throw new Error(`${folder.name} has another owner`)
  if (round === ROUNDS) {
    process.stdout.write(`${JSON.stringify({ name: folder.name, ports: reservation.ports })}\n`)
    while (!existsSync(join(root, 'end'))) await sleep(20)
  }
  reservation.release()
  folder.release({ keep: false })
  if (round === ROUNDS) break
}
