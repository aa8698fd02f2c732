import { registerHooks } from 'node:module'
import { join } from 'node:path'

/* An installed app that looks for updates once, as updates.test.ts starts it. */

const electron = new URL('electron-for-updates.ts', import.meta.url).href
registerHooks({
  resolve: (name, context, next) =>
    name === 'electron' ? { url: electron, format: 'module-typescript', shortCircuit: true } : next(name, context),
})
Object.assign(process, { resourcesPath: join(process.env['UPDATING_APP_HOME']!, 'resources') })

const { wordsIn } = await import('../../../src-main/desktop/words.ts')
const { keepUpToDate } = await import('../../../src-main/desktop/updates.ts')
await keepUpToDate(
  () => wordsIn('en'),
  (line) => process.stderr.write(`${line}\n`),
)
