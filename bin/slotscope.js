#!/usr/bin/env node
// Decides which Node runs Slotscope, and starts it. This is plain JavaScript, so that any Node since 18 can parse it.
// If this Node is new enough, Slotscope runs in this process: that is quicker, and whoever starts `slotscope node` gets the server's own pid.
import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, isAbsolute, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const MIN_NODE = 26
const script = realpathSync(fileURLToPath(import.meta.url))
const built = join(dirname(dirname(script)), 'out', 'main')

/** Node can keep compiled code. Its usual place is in /tmp, where another user could have prepared it. */
function keepCompiledCode() {
  const { XDG_CACHE_HOME, LOCALAPPDATA, HOME } = process.env
  const folder =
    XDG_CACHE_HOME || LOCALAPPDATA || (HOME && join(HOME, process.platform === 'darwin' ? 'Library/Caches' : '.cache'))
  if (!folder || !isAbsolute(folder)) return
  const cache = join(folder, 'slotscope')
  const existing = [cache, folder, dirname(folder)].filter(existsSync)
  if (existing.length > 0 && existing.slice(0, 2).every(isTrusted))
    process.getBuiltinModule('node:module').enableCompileCache(cache)
}

/** Under sudo, HOME may still be another user's. */
function isTrusted(folder) {
  const { uid } = statSync(folder)
  return uid === 0 || uid === process.getuid?.()
}

async function start() {
  if (!existsSync(join(built, 'cli.js'))) {
    process.stderr.write('slotscope: not built yet: run `npm run build` first\n')
    process.exitCode = 1
  } else if (parseInt(process.versions.node) >= MIN_NODE) {
    keepCompiledCode()
    await import(pathToFileURL(join(built, 'cli.js')).href)
  } else {
    const { runWithNewerNode } = await import(pathToFileURL(join(built, 'newer-node.js')).href)
    await runWithNewerNode(script, String(MIN_NODE))
  }
}

await start()
