import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { plainText } from '../../../../src-main/engine/config/plain-text.ts'
import { folderDisk } from '../../../../src-main/engine/ports/folder-disk.ts'
import { systemConfigFiles } from '../../../../src-main/engine/ports/system-config-files.ts'
import { bytesFromText } from '../../../../src-main/shared/text.ts'
import { readUsers } from '../../../../src-main/sandbox/access/users.ts'
import { SAVED_FORMS } from '../../../tools/support/saved-forms.ts'

const folder = mkdtempSync(join(tmpdir(), 'slotscope-saved-'))
afterAll(() => rmSync(folder, { recursive: true }))

describe.each(SAVED_FORMS)('a file saved as $form', ({ save }) => {
  function fileOf(name: string, text: string): string {
    writeFileSync(join(folder, name), save(text))
    return join(folder, name)
  }

  it('gives a node its settings, also when it is included', () => {
    const included = fileOf('more.conf', '# 更多\ntimeout 9\n')
    const config = Config.parse(
      [fileOf('redis.conf', `# mine\nrequirepass größe\ninclude ${included}\n`)],
      systemConfigFiles(),
    )
    expect([config.get('requirepass'), config.get('timeout')]).toEqual([bytesFromText('größe'), '9'])
  })

  it('keeps its comments and the places of its settings through CONFIG REWRITE', () => {
    const file = fileOf('redis.conf', '# 我的\ntimeout 9\n# the end\n')
    const config = Config.parse([file], systemConfigFiles())
    config.set([['timeout', '5']])
    config.rewrite(
      folderDisk(() => folder),
      [],
    )
    expect(readFileSync(file, 'utf8')).toMatch(/^# 我的\ntimeout 5\n# the end\n/)
  })

  it('gives a sandbox its users', () => {
    expect(readUsers(fileOf('users.acl', '# ours\nuser app on >größe\nuser guest off'))).toEqual([
      '',
      bytesFromText('user app on >größe'),
      'user guest off',
    ])
  })
})

it('leaves a CR within a line, and bytes that are no UTF-8, as they are', () => {
  expect(plainText('requirepass "a\rb\xff"\n')).toBe('requirepass "a\rb\xff"\n')
})
