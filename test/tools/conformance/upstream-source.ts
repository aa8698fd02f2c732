import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const VERSION = '8.0.2'
/** The Debian release whose source package it is. */
const DEBIAN_SUITE = 'trixie'
const TARBALL = `redis_${VERSION}.orig.tar.gz`
/** Of the pristine tarball, without Debian's patches. */
const SHA256 = 'caf3c0069f06fc84c5153bd2a348b204c578de80490c73857bee01d9b5d7401f'
const APT_TIMEOUT_MS = 120_000

/** Where upstream's tree was found, or why there is none. */
export type Source = { readonly found: true; readonly folder: string } | { readonly found: false; readonly why: string }

/**
 * Finds the tree of Redis 8.0.2 with its Tcl suites: `REDIS_SRC`, else an earlier download, else Debian's source package,
 * fetched with private apt lists so that nothing of the system changes. Nothing of it is part of this repository.
 */
export function upstreamSource(cacheFolder: string): Source {
  const given = process.env['REDIS_SRC']
  if (given !== undefined && given !== '') {
    return existsSync(join(given, 'runtest'))
      ? { found: true, folder: given }
      : { found: false, why: `REDIS_SRC=${given} holds no runtest` }
  }
  const folder = join(cacheFolder, `redis-${VERSION}`)
  if (existsSync(join(folder, 'runtest'))) return { found: true, folder }
  try {
    download(cacheFolder)
    return { found: true, folder }
  } catch (error) {
    return { found: false, why: `Redis ${VERSION}'s source cannot be had from apt: ${firstLine(error)}` }
  }
}

function firstLine(error: unknown): string {
  return (error instanceof Error ? error.message : String(error)).split('\n')[0]!
}

function download(cacheFolder: string): void {
  const apt = join(cacheFolder, 'apt')
  mkdirSync(join(apt, 'lists', 'partial'), { recursive: true })
  mkdirSync(join(apt, 'cache', 'archives', 'partial'), { recursive: true })
  const entries = sourceEntries(apt)
  const options = [
    `Dir::Etc::sourcelist=${entries}`,
    'Dir::Etc::sourceparts=-',
    `Dir::State::lists=${join(apt, 'lists')}`,
    `Dir::Cache=${join(apt, 'cache')}`,
  ].flatMap((option) => ['-o', option])
  const run = (command: string, argv: string[]): void => {
    execFileSync(command, argv, { cwd: apt, stdio: ['ignore', 'ignore', 'pipe'], timeout: APT_TIMEOUT_MS })
  }
  run('apt-get', ['-qq', ...options, 'update'])
  run('apt-get', ['-qq', ...options, '--tar-only', '--download-only', 'source', 'redis'])
  const tarball = join(apt, TARBALL)
  checkTarball(tarball)
  run('tar', ['-xzf', tarball, '-C', cacheFolder])
}

/** The machine's main archive, for the sources of another release. */
function sourceEntries(apt: string): string {
  const [archive = ''] = readFileSync('/etc/apt/sources.list.d/debian.sources', 'utf8').split('\n\n')
  const path = join(apt, 'source.sources')
  writeFileSync(
    path,
    archive.replace(/^Types:.*$/m, 'Types: deb-src').replace(/^Suites:.*$/m, `Suites: ${DEBIAN_SUITE}`),
  )
  return path
}

function checkTarball(path: string): void {
  if (!existsSync(path)) throw new Error(`apt offers no ${TARBALL}`)
  const digest = createHash('sha256').update(readFileSync(path)).digest('hex')
  if (digest !== SHA256) throw new Error(`${TARBALL} is not the pristine one (sha256 ${digest})`)
}
