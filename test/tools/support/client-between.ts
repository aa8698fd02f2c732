import { spawnSync } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { Socket } from 'node:net'

/**
 * Preloaded into a process under test (`node --import`): whenever it is about to send a command to a server, a client of the cluster comes
 * first. It writes a new key under one of the tags in BETWEEN_TAGS, and reads those it wrote before. What it does not find goes to BETWEEN_FILE,
 * a line each; BETWEEN_PORT is where it asks first.
 */
const tags = process.env['BETWEEN_TAGS']!.split(',')
const port = process.env['BETWEEN_PORT']!
const file = process.env['BETWEEN_FILE']!
/** The latest are those whose slot may have changed hands since. */
const REMEMBERED = 20
const write = Socket.prototype.write as (this: Socket, ...args: unknown[]) => boolean
const written: string[] = []
let hasCome = false
let latest = ''

function writeAfterClient(this: Socket, ...args: unknown[]): boolean {
  if (typeof args[0] === 'string' && /^\*\d+\r\n\$/.test(args[0]) && !hasCome) {
    hasCome = true
    // What is sent in one turn leaves together.
    setImmediate(() => (hasCome = false))
    // Questions that come by the thousand change nothing: once for each kind is enough.
    const name = args[0].split('\r\n').slice(2, 5).join()
    if (name !== latest || !/COUNTKEYSINSLOT|GETKEYSINSLOT/.test(name)) comeBetween(args[0])
    latest = name
  }
  return write.apply(this, args)
}

function comeBetween(command: string): void {
  const key = `{${tags[written.length % tags.length]!}}:between:${written.length}`
  written.push(key)
  const asked = written.slice(-REMEMBERED)
  const { stdout } = spawnSync('redis-cli', ['-c', '-p', port], {
    input: [`SET ${key} there`, ...asked.map((one) => `GET ${one}`)].join('\n'),
    encoding: 'utf8',
  })
  const [wrote, ...found] = stdout.split('\n').filter((line) => !line.startsWith('-> Redirected'))
  if (wrote !== 'OK') appendFileSync(file, `SET ${key}: ${wrote}, before ${JSON.stringify(command)}\n`)
  asked.forEach((one, i) => {
    if (found[i] !== 'there') appendFileSync(file, `GET ${one}: ${found[i]}, before ${JSON.stringify(command)}\n`)
  })
}

Socket.prototype.write = writeAfterClient as Socket['write']
