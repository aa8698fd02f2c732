import { copyFileSync, cpSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { lockBackupFolder } from '../../../../src-main/trib/backup/folder-lock.ts'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf } from './filled-cluster.ts'
import { fill, withServer } from './import-lab.ts'
import { expectSuccess } from './move-lab.ts'

const WHAT = 'sources and backups that lack data'
const NAMES = Array.from({ length: 100 }, (_, i) => `{b}${i}`)
const folderOf = async (node: TestNode): Promise<string> => ((await node.call('config', 'get', 'dir')) as string[])[1]!

describe.skipIf(isKindMissing('redis-7.4', WHAT))('a live import whose source comes back with older values', () => {
  it.each(['it follows', 'it has switched over'])('saves the newer ones, when %s', async (when) => {
    const { cluster, server, live } = await withServer()
    await fill(server, NAMES, 'old')
    await server.call('save')
    copyFileSync(join(await folderOf(server), 'dump.rdb'), join(cluster.journalFolder, 'old.rdb'))
    await fill(server, NAMES.slice(40), 'new')
    const running = live(...(when === 'it follows' ? [] : ['--yes']))
    await (when === 'it follows' ? running.says('now follows') : running.end())
    await server.stop('SIGKILL')
    const again = await startNode('redis-7.4', server.port, [
      '--dir',
      cluster.journalFolder,
      '--dbfilename',
      'old.rdb',
      '--save',
      '',
    ])
    onTestFinished(() => again.stop())
    running.answer('yes')
    await running.end()
    const output = when === 'it follows' ? running.output : (await cluster.trib('rollback', running.operation!)).stdout
    expect(output).toMatch(/for 60 of its keys.*Not fully verified/s)
    expectSuccess(
      await cluster.trib(.../To bring them back: slotscope trib (.*)/.exec(output)![1]!.split(' '), '--yes'),
    )
    expect(await cluster.nodes[0]!.text('get', NAMES[99]!)).toBe('new')
  })
})

describe.skipIf(isKindMissing('redis-7.4', WHAT))('restore', () => {
  it('refuses a backup that has lost a file or a part of one, or has a damaged value', async () => {
    const { cluster } = await withServer()
    const [node, whole] = [cluster.nodes[0]!, join(cluster.journalFolder, 'whole')]
    await fill(node, NAMES, 'value')
    expectSuccess(await cluster.trib('backup', cluster.address(0), whole))
    await node.call('flushall')
    const name = readdirSync(whole).find((one) => one.includes(cluster.ids[0]!))!
    const harms = {
      'it has files of 2 of its 3 primaries': (folder: string) => rmSync(join(folder, name)),
      'nodes.json is missing': (folder: string) => rmSync(join(folder, 'nodes.json')),
      'has 70 of its 100 keys': (folder: string) =>
        writeFileSync(join(folder, name), readFileSync(join(whole, name), 'utf8').split('\n').slice(0, 70).join('\n')),
      'its checksum is wrong': (folder: string) =>
        writeFileSync(
          join(folder, name),
          readFileSync(join(whole, name), 'utf8').replace(/AAV2YWx1(?=.*\n$)/, 'AAV3YWx1'),
        ),
    }
    for (const [i, [lack, harm]] of Object.entries(harms).entries()) {
      cpSync(whole, `${whole}${i}`, { recursive: true })
      harm(`${whole}${i}`)
      expect(await cluster.trib('restore', cluster.address(0), `${whole}${i}`)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(lack) as string,
      })
    }
    expectSuccess(await cluster.trib('restore', cluster.address(0), `${whole}2`, '--partial'))
    expect(await sizesOf(node)).toEqual([70])
  })

  it('refuses two snapshots of one server, and those that an AOF has overtaken', async () => {
    const { cluster, server } = await withServer()
    const folder = join(cluster.journalFolder, 'snapshots')
    mkdirSync(folder)
    for (const value of ['old', 'new']) {
      await fill(server, NAMES, value)
      await server.call('save')
      copyFileSync(join(await folderOf(server), 'dump.rdb'), join(folder, `${value}.rdb`))
    }
    await server.call('config', 'set', 'appendonly', 'yes', 'appendfsync', 'always')
    await until('it is rewritten', async () =>
      /aof_rewrite_in_progress:0\s+aof_rewrite_scheduled:0/.test(await server.text('info', 'persistence')),
    )
    await server.call('set', 'later', 'value')
    const runs = [
      await cluster.trib('restore', cluster.address(0), folder),
      await cluster.trib('restore', cluster.address(0), join(await folderOf(server), 'appendonlydir')),
      await cluster.trib('restore', cluster.address(0), await folderOf(server)),
    ]
    expect(runs.map(({ code, stderr }) => [code, stderr])).toEqual([
      [1, expect.stringContaining('new.rdb and old.rdb have different values')],
      [1, expect.stringContaining('has newer writes')],
      [1, expect.stringContaining('has newer writes')],
    ])
    renameSync(join(await folderOf(server), 'appendonlydir'), join(await folderOf(server), 'aof-6379'))
    expect(await cluster.trib('restore', cluster.address(0), await folderOf(server))).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('has newer writes'),
    })
    expect(await sizesOf(...cluster.nodes)).toEqual([0, 0, 0])
  })

  it('refuses two large snapshots that differ in one key', async () => {
    const { cluster, server } = await withServer()
    const folder = join(cluster.journalFolder, 'snapshots')
    mkdirSync(folder)
    await server.call('debug', 'populate', 100_000)
    for (const value of ['monday', 'tuesday']) {
      await server.call('set', 'changed', value)
      await server.call('save')
      copyFileSync(join(await folderOf(server), 'dump.rdb'), join(folder, `${value}.rdb`))
    }
    expect(await cluster.trib('restore', cluster.address(0), folder)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('have different values of changed'),
    })
  })

  it('refuses two snapshots that differ in an expiry', async () => {
    const { cluster, server } = await withServer()
    const folder = join(cluster.journalFolder, 'snapshots')
    mkdirSync(folder)
    for (const [name, ...expiry] of [['monday', 'ex', 600], ['tuesday']]) {
      await server.call('set', 'kept', 'value', ...expiry)
      await server.call('save')
      copyFileSync(join(await folderOf(server), 'dump.rdb'), join(folder, `${name}.rdb`))
    }
    expect(await cluster.trib('restore', cluster.address(0), folder)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('have different expiries of kept'),
    })
  })

  it('does not take keys for absent if this user may not ask', async () => {
    const { cluster, server, from } = await withServer()
    await Promise.all([fill(server, NAMES, 'new'), fill(cluster.nodes[0]!, NAMES, 'old')])
    await Promise.all([server, ...cluster.nodes].map((node) => node.call('acl', 'setuser', 'default', '-exists')))
    expect(await cluster.trib(...from, '--copy', '--replace', '--yes')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('may not run EXISTS'),
    })
  })

  it('does not call an import from a replica without a link verified', async () => {
    const { cluster, server } = await withServer()
    await fill(server, NAMES, 'old')
    await server.call('config', 'set', 'replica-read-only', 'no')
    await server.call('replicaof', '127.0.0.1', (await freePorts(1))[0]!)
    const { code, stdout } = await cluster.trib(
      'import',
      cluster.address(0),
      '--from',
      `127.0.0.1:${server.port}`,
      '--copy',
      '--yes',
    )
    expect([code, stdout]).toEqual([0, expect.stringMatching(/link is down.*Not fully verified/s)])
  })

  it('lets no two backups write into one folder', async () => {
    const { cluster } = await withServer()
    const backup = ['backup', cluster.address(0), join(cluster.journalFolder, 'backup')]
    mkdirSync(backup[2]!)
    const unlock = lockBackupFolder(backup[2]!)
    expect(await cluster.trib(...backup)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('is writing a backup'),
    })
    unlock()
    expectSuccess(await cluster.trib(...backup))
    expect(readdirSync(backup[2]!)).not.toContain('.lock')
  })
})
