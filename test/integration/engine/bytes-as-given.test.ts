import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Bytes } from '../../../src-main/shared/bytes.ts'
import { quoted } from '../../../src-main/shared/quoting/quoted.ts'
import { textFromBytes } from '../../../src-main/shared/text.ts'
import { ClusterClient } from '../../../src-main/client/router/cluster-client.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { builtSlotscope, isMissing, start, startSlotscope } from '../../tools/support/program.ts'
import { startNode, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, REFERENCE_KIND, serverProgram } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { anyBytes, plainWords } from '../../tools/support/words.ts'
import { closeTerminals, terminal } from '../../unit/terminal/open-terminal.ts'

/* Words in many scripts, and bytes that are no text, go in by every way there is; redis-cli and redis-server tell what must become of them. */

const BIN = builtSlotscope()
const SEED = Number(process.env['SLOTSCOPE_SEED'] ?? 20_261_219)
const REDIS_CLI = ['redis-cli']
const OUR_CLI = [process.execPath, BIN, 'cli']
const KINDS = [REFERENCE_KIND, 'slotscope'] as const

/** Runs a program to its end; all it takes and gives are bytes. */
function output(program: readonly string[], input: Bytes, env: Record<string, string> = {}): Promise<Bytes> {
  return new Promise((resolve, reject) => {
    const child = spawn(program[0]!, program.slice(1), {
      stdio: ['pipe', 'pipe', 'inherit'],
      env: { ...process.env, ...env },
    })
    let printed = ''
    child.stdout.setEncoding('latin1').on('data', (text: string) => (printed += text))
    child.on('error', reject)
    child.on('close', () => resolve(printed))
    child.stdin.end(input, 'latin1')
  })
}

/** What a server answers to lines of the inline protocol, until it closes after QUIT. */
function inlineReplies(port: number, lines: readonly Bytes[]): Promise<Bytes> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1')
    let replies = ''
    socket.setEncoding('latin1').on('data', (text: string) => (replies += text))
    socket.on('error', reject)
    socket.on('close', () => resolve(replies))
    socket.write([...lines, 'QUIT', ''].join('\r\n'), 'latin1')
  })
}

function shellWord(word: Bytes): Bytes {
  return `'${word.replaceAll("'", `'\\''`)}'`
}

describe.skipIf(
  isKindMissing(REFERENCE_KIND, 'byte strings beside redis-server') ||
    isMissing('redis-cli', 'byte strings beside redis-cli'),
)(`words of any script, seed ${SEED}`, () => {
  let node: TestNode
  const at = (program: readonly string[]): string[] => [...program, '-p', String(node.port)]

  beforeAll(async () => {
    node = await startNode(REFERENCE_KIND, (await freePorts(1))[0]!, ['--save', ''])
  })
  beforeEach(() => node.call('flushall'))
  afterEach(closeTerminals)
  afterAll(() => node?.stop())

  it('come through a pipe as they are', async () => {
    const words = await plainWords(SEED, 300)
    const lines = words.flatMap((word, i) => [
      `SET ${word} ${words.at(-i)}`,
      `GET ${word}`,
      `ECHO ${quoted(word)}`,
      `RPUSH list ${word} ${words.at(i - 7)}`,
    ])
    const input = `${[...lines, 'LRANGE list 0 -1'].join('\n')}\n`
    const expected = await output(at(REDIS_CLI), input)
    await node.call('flushall')
    expect(await output(at(OUR_CLI), input)).toBe(expected)
  })

  it('come through a pipe in a line of any length', async () => {
    const bytes = 80_000_000
    expect(await output(at(OUR_CLI), `SET huge ${'x'.repeat(bytes)}\nSTRLEN huge\n`)).toBe(`OK\n${bytes}\n`)
  }, 60_000)

  it('come through arguments as they are', async () => {
    const words = [
      ...(await plainWords(SEED + 1, 100)),
      ...(await anyBytes(SEED + 1, 100)).map((bytes) => bytes.replaceAll('\0', '')),
    ]
    const script = join(node.folder, 'push.sh')
    const lists: Bytes[] = []
    for (const program of [REDIS_CLI, OUR_CLI]) {
      await node.call('flushall')
      writeFileSync(
        script,
        `exec ${at(program).map(shellWord).join(' ')} RPUSH list ${words.map(shellWord).join(' ')}\n`,
        'latin1',
      )
      expect(await output(['sh', script], '')).toBe('200\n')
      lists.push(await output(at(REDIS_CLI), 'LRANGE list 0 -1\n'))
    }
    expect(lists[1]).toBe(lists[0])
  })

  it('come through the prompt as they are', async () => {
    const words = (await plainWords(SEED + 2, 400))
      .filter((word) => !textFromBytes(word).includes('\ufffd'))
      .slice(0, 60)
    const t = terminal({ client: new ClusterClient({ seed: { host: '127.0.0.1', port: node.port }, mode: 'follow' }) })
    await t.type('', />$/)
    for (const [i, word] of words.entries()) t.session.input(`RPUSH list ${textFromBytes(word)} ${i}\r`)
    await until('all are stored', async () => (await node.call('llen', 'list')) === words.length * 2)
    expect(await output(at(REDIS_CLI), 'LRANGE list 0 -1\n')).toBe(
      words.flatMap((word, i) => [`${word}\n`, `${i}\n`]).join(''),
    )
  })

  it('come in lines without a protocol, and in rules for users, as they are', async () => {
    const ours = await startNode('slotscope', (await freePorts(1))[0]!, ['--save', ''])
    try {
      const words = await plainWords(SEED + 3, 200)
      const lines = [
        ...words.flatMap((word, i) => [
          `SET ${word} ${words.at(-i)}`,
          `GET ${word}`,
          `${word} ${word}`,
          `RPUSH list ${quoted(word)} ${word}`,
        ]),
        ...words
          .slice(0, 40)
          .flatMap((word, i) => [
            `ACL SETUSER ${word} on >${word} ~${words.at(-i)}:* &${word} +get`,
            `AUTH ${word} ${word}`,
            `GET ${words.at(-i)}:1`,
            `GET ${word.toUpperCase()}`,
            'RESET',
          ]),
        'ACL LIST',
        'LRANGE list 0 -1',
        'CONFIG GET requirepass',
      ]
      const [expected, found] = await Promise.all([node, ours].map(({ port }) => inlineReplies(port, lines)))
      expect(found!.split('\r\n')).toEqual(expected!.split('\r\n'))
    } finally {
      await ours.stop()
    }
  })
})

describe.skipIf(isKindMissing(REFERENCE_KIND, 'configuration in any script'))(
  `a configuration in any script, seed ${SEED}`,
  () => {
    let folder: string
    beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'slotscope-données-'))))
    afterAll(() => rmSync(folder, { recursive: true, force: true }))

    it('is read as redis-server reads it: passwords, users, folders, and the names of files', async () => {
      for (const draw of [1, 2, 3]) {
        const [home, saved, password, user, log] = (await plainWords(SEED + 10 + draw, 5)).map((word) =>
          word.replaceAll('/', ''),
        )
        const data = Buffer.from(
          `${folder}/${draw}${home}`.replace(folder, Buffer.from(folder).toString('latin1')),
          'latin1',
        )
        mkdirSync(data)
        const text = (port: number): Bytes =>
          [
            `port ${port}`,
            'bind 127.0.0.1',
            'save ""',
            `dir ${quoted(data.toString('latin1'))}`,
            `dbfilename ${saved}.rdb`,
            `requirepass ${password}`,
            `user ${user} on >${password} ~${user}:* +@all`,
            `logfile ${log}.log`,
            `include ${quoted(`${data.toString('latin1')}/${user}.conf`)}`,
          ].join('\n')
        writeFileSync(Buffer.concat([data, Buffer.from(`/${user}.conf`, 'latin1')]), 'maxclients 77\n')
        const answers: Bytes[] = []
        // The first one saves the key that both find.
        for (const [round, kind] of ([REFERENCE_KIND, ...KINDS] as const).entries()) {
          const [port] = await freePorts(1)
          const file = join(folder, `${draw}.conf`)
          writeFileSync(file, text(port!), 'latin1')
          const server = kind === 'slotscope' ? startSlotscope(['node', file]) : start(serverProgram(kind), [file])
          try {
            const ask = (lines: readonly Bytes[]): Promise<Bytes> =>
              inlineReplies(port!, [`AUTH ${password}`, ...lines])
            await until(`${kind} answers; it printed ${server.output()}`, async () =>
              (await ask(['PING'])).includes('+PONG'),
            )
            if (round === 0) await ask([`SET kept ${user}`, 'SAVE'])
            else
              answers.push(
                await ask([
                  'GET kept',
                  'CONFIG GET dbfilename',
                  'CONFIG GET dir',
                  'CONFIG GET logfile',
                  'CONFIG GET maxclients',
                  'ACL LIST',
                  `AUTH ${user} ${password}`,
                  `SET ${user}:1 x`,
                  `GET ${password}`,
                ]),
              )
          } finally {
            await server.stop()
          }
        }
        expect(answers[1]!.split('\r\n')).toEqual(answers[0]!.split('\r\n'))
        expect(answers[0]).toContain(`\r\n${user}\r\n`)
      }
    })

    it('takes options in any script', async () => {
      const [port] = await freePorts(1)
      const server = startSlotscope(['node', '--port', String(port), '--save', '', '--requirepass', 'café 忠'])
      try {
        await until('it answers', async () =>
          (await inlineReplies(port!, ['AUTH "caf\xc3\xa9 \xe5\xbf\xa0"', 'PING'])).includes('+OK\r\n+PONG'),
        )
      } finally {
        await server.stop()
      }
    })
  },
)
