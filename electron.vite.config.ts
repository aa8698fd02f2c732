import { svelte } from '@sveltejs/vite-plugin-svelte'
import { defineConfig } from 'electron-vite'
import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, resolve } from 'node:path'
import { build, minifySync, type Plugin } from 'vite'
import { startChunks } from './packaging/start-chunks.ts'

const at = (path: string): string => resolve(import.meta.dirname, path)

/** The licences of all bundled packages, as their authors ask. */
const LICENCES = { fileName: 'licences.md' }

/**
 * Lua's module lies beside the chunks: it is read as a file, at the first script (src-main/engine/scripting/lua/lua-binary.ts). Vite finds
 * the licences of imported modules only, so this one brings its own.
 */
function luaBinary(): Plugin {
  const source = createRequire(import.meta.url).resolve('wasmoon-lua5.1/dist/liblua5.1.wasm')
  const licences = [at('src-main/engine/scripting/lua/licence.txt'), join(dirname(source), '..', 'LICENSE')]
  return {
    name: 'lua-binary',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'liblua5.1.wasm', source: readFileSync(source) })
      this.emitFile({
        type: 'asset',
        fileName: 'liblua5.1.licence.txt',
        source: licences.map((file) => readFileSync(file, 'utf8')).join(''),
      })
    },
  }
}

/** Some packages of the AWS SDK name their licence without its text. They get that of their sibling. */
function awsLicences(): Plugin {
  const text = readFileSync(at('node_modules/@aws-sdk/credential-provider-node/LICENSE'), 'utf8').trim()
  return {
    name: 'aws-licences',
    writeBundle() {
      const file = at(`out/main/${LICENCES.fileName}`)
      const withoutText = /^## @aws-sdk\/.* \(Apache-2\.0\)\n\n(?=## )/gm
      writeFileSync(
        file,
        readFileSync(file, 'utf8').replace(withoutText, (heading) => `${heading}${text}\n\n`),
      )
    },
  }
}

/** What the Kubernetes client's KubeConfig imports for its generated API classes alone. They are large, and not used. */
const UNUSED_BY_KUBE_CONFIG: Readonly<Record<string, readonly string[]>> = {
  undici: ['Agent', 'ProxyAgent'],
  './gen/index.js': ['createConfiguration', 'ServerConfiguration'],
  './middleware.js': ['setHeaderMiddleware'],
}

function leanKubeConfig(): Plugin {
  const prefix = '\0left-out:'
  return {
    name: 'lean-kube-config',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^(undici|\.\/gen\/index\.js|\.\/middleware\.js)$/ },
      handler: (id, importer = '') => (/client-node[/\\]dist[/\\]config\.js$/.test(importer) ? prefix + id : null),
    },
    load: {
      filter: { id: /left-out:/ },
      handler: (id) =>
        UNUSED_BY_KUBE_CONFIG[id.slice(prefix.length)]!.map(
          (name) => `export function ${name}() { throw new Error('${name} is not in the bundle') }`,
        ).join('\n'),
    },
  }
}

/** Our own code stays readable in stack traces. Chunks that are mostly libraries lose their layout, which is a third of their size. */
function compactLibraries(): Plugin {
  return {
    name: 'compact-libraries',
    generateBundle(_, bundle) {
      for (const chunk of Object.values(bundle)) {
        if (chunk.type !== 'chunk') continue
        const foreign = Object.entries(chunk.modules).filter(([id]) => id.includes('node_modules'))
        if (foreign.reduce((sum, [, { renderedLength }]) => sum + renderedLength, 0) < chunk.code.length * 0.8) continue
        const { code, errors } = minifySync(chunk.fileName, chunk.code, {
          module: true,
          compress: false,
          mangle: false,
        })
        if (errors.length > 0) this.error(errors[0]!.message)
        chunk.code = packageComments(foreign.map(([id]) => id)) + code
      }
    },
  }
}

function namedPackages(): Plugin {
  return {
    name: 'named-packages',
    generateBundle(_, bundle) {
      for (const chunk of Object.values(bundle))
        if (chunk.type === 'chunk') chunk.code = packageComments(chunk.moduleIds) + chunk.code
    },
  }
}

/** In minified code, these are all that tells where it is from. */
function packageComments(moduleIds: readonly string[]): string {
  const folders = moduleIds.flatMap((id) => /.*(node_modules\/(?:@[^/]+\/)?[^/]+\/)/.exec(id)?.[1] ?? [])
  return [...new Set(folders)].map((folder) => `//#region ${folder}\n`).join('')
}

/** TypeScript doesn't let CommonJS import the declarations of an ES module, unless it says so in this way. */
const TESTING_TYPES = `import type * as Testing from '../types/src-main/testing/testing.js' with { 'resolution-mode': 'import' }
export type { RunnerHooks, TestSandbox, TestSandboxOptions } from '../types/src-main/testing/testing.js' with { 'resolution-mode': 'import' }
export declare const useSandbox: typeof Testing.useSandbox
export declare const stopSandboxes: typeof Testing.stopSandboxes
export declare const SandboxRefusal: typeof Testing.SandboxRefusal
export type SandboxRefusal = Testing.SandboxRefusal
`

/** `slotscope/testing` is one file of CommonJS, because jest loads nothing else unless it is set up for that. */
function testingEntry(): Plugin {
  return {
    name: 'testing-entry',
    async writeBundle() {
      const output = { format: 'cjs', entryFileNames: 'testing.cjs' } as const
      await build({
        configFile: false,
        logLevel: 'warn',
        publicDir: false,
        build: {
          ssr: at('src-main/testing/testing.ts'),
          outDir: at('out/testing'),
          target: 'node26',
          rolldownOptions: { output },
        },
      })
      writeFileSync(at('out/testing/testing.d.cts'), TESTING_TYPES)
    },
  }
}

/*
 * Dependencies are bundled, not left to node_modules: one file read instead of the hundred of ioredis, commander, valibot and
 * ws starts `slotscope node` and each worker noticeably sooner, and the packed app needs no node_modules at all.
 * Chunks lie beside the entries (no chunks folder), so that any module finds worker.js and ../renderer from its own folder.
 */
export default defineConfig({
  main: {
    build: {
      externalizeDeps: false,
      outDir: at('out/main'),
      license: LICENCES,
      // Tells which chunks the desktop app needs (packaging/running-files.ts).
      manifest: 'chunks.json',
      target: 'node26',
      rolldownOptions: {
        input: {
          main: at('src-main/main.ts'),
          cli: at('src-main/cli/main.ts'),
          'newer-node': at('src-main/cli/newer-node.ts'),
          worker: at('src-main/engine/worker.ts'),
          'script-thread': at('src-main/engine/sentinel/script-thread.ts'),
          'playback-thread': at('src-main/gossip/playback-thread.ts'),
          'format-thread': at('src-main/keys/formats/format-thread.ts'),
          lender: at('src-main/testing/lender.ts'),
          library: at('src-main/library.ts'),
        },
        // Optional native accelerators of ws and ssh2; they do without them.
        external: ['bufferutil', 'utf-8-validate', 'cpu-features', /sshcrypto\.node$/],
        // Comments are a fifth of what Node would read at each start.
        output: {
          chunkFileNames: '[name]-[hash].js',
          comments: { legal: true, annotation: false, jsdoc: false },
          codeSplitting: {
            groups: [startChunks({ main: at('src-main/cli/main.ts'), cli: at('src-main/cli/cli.ts') })],
          },
        },
      },
    },
    plugins: [luaBinary(), leanKubeConfig(), compactLibraries(), awsLicences(), testingEntry()],
  },
  preload: {
    build: {
      externalizeDeps: false,
      outDir: at('out/preload'),
      rolldownOptions: {
        input: { preload: at('src-main/desktop/preload.ts') },
        // A sandboxed preload script cannot be an ES module (Electron docs, "ES Modules (ESM) in Electron").
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: at('src-renderer'),
    plugins: [svelte(), namedPackages()],
    build: {
      outDir: at('out/renderer'),
      license: LICENCES,
      emptyOutDir: true,
      minify: true,
      // The limit that counts is that of the first page, gzipped, which `npm run bench -- ui` checks.
      chunkSizeWarningLimit: 2000,
      // A small asset as a data: URL would need a wider Content-Security-Policy.
      assetsInlineLimit: 0,
      rolldownOptions: {
        input: { index: at('src-renderer/index.html') },
        checks: { bundlerTimings: false },
        output: {
          // Compression moves each function with one caller into that caller. The root component then holds most of the page, and V8
          // parses all of that again at its first call, for 50 ms. Without it the first page is 4 % larger.
          minify: { compress: false },
          codeSplitting: {
            groups: [
              // Svelte creates an Error as it loads. With a debugger attached, V8 then parses that whole chunk again.
              { name: 'svelte', test: /node_modules[/\\]svelte[/\\]/ },
              // One chunk keeps the styles of the first page in the order of their imports.
              { name: 'page', tags: ['$initial'] },
            ],
          },
        },
      },
    },
  },
})
