import { PassThrough } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { processConsole } from '../../../src-main/cli/trib-console.ts'

function consoleOn(isTty: boolean) {
  let written = ''
  const stdin = new PassThrough()
  const stream = new PassThrough().setEncoding('utf8').on('data', (text: string) => (written += text))
  return {
    stdin,
    written: () => written,
    console: processConsole({ stdin, stdout: stream, stderr: stream, env: { NO_COLOR: '1' }, isTty }),
  }
}
const soon = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

describe('a question while work goes on', () => {
  it.each([
    [true, 'Go? \r\x1b[K1\nGo? \r\x1b[K2\nGo? 3\n'],
    [false, 'Go? \n1\n2\n3\n'],
  ])('stays below what is printed meanwhile on a terminal (%s), and elsewhere stands once', async (isTty, expected) => {
    const { stdin, written, console } = consoleOn(isTty)
    const answer = console.ask('Go? ')
    console.print('1')
    console.problem('2')
    stdin.write('yes\n')
    expect(await answer).toBe('yes')
    console.print('3')
    await soon()
    console.close()
    expect(written()).toBe(expected)
  })
})
