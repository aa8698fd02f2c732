#!/usr/bin/env node
// Decides which Node runs Slotscope, and starts it. This is plain JavaScript, so that any Node since 18 can parse it.
// If this Node is new enough, Slotscope runs in this process: that is quicker, and whoever starts `slotscope node` gets the server's own pid.
import { existsSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const MIN_NODE = 26
const script = realpathSync(fileURLToPath(import.meta.url))
const built = join(dirname(dirname(script)), 'out', 'main')
const load = (name) => import(pathToFileURL(join(built, name)).href)

async function start() {
  if (!existsSync(join(built, 'compile-cache.js'))) {
    process.stderr.write('slotscope: not built yet: run `npm run build` first\n')
    process.exitCode = 1
  } else if (parseInt(process.versions.node) >= MIN_NODE) {
    const folder = (await load('compile-cache.js')).compileCacheFolder()
    if (folder !== undefined) process.getBuiltinModule('node:module').enableCompileCache(folder)
    await load('cli.js')
  } else {
    const { runWithNewerNode } = await load('newer-node.js')
    await runWithNewerNode(script, String(MIN_NODE))
  }
}

await start()
