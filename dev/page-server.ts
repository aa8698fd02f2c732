import { svelte } from '@sveltejs/vite-plugin-svelte'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { realpathSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { createServer as createVite, type InlineConfig, type ViteDevServer } from 'vite'
import { contentSecurityPolicy, SECURITY_HEADERS } from '../src-main/contract/content-security-policy.ts'
import { refuse } from '../src-main/web/http-pages.ts'
import { allowedHosts, isOwnRequest, isRightToken } from '../src-main/web/request-guard.ts'

export interface PageServer {
  /** Holds a token of this server's own, so it stays valid when the services restart with another. */
  readonly url: string
  readonly watcher: ViteDevServer['watcher']
  close(): Promise<void>
}

/** Serves the page through Vite on loopback, behind the web shell's checks, and relays its bridge to the services. */
export async function startPageServer(root: string, port: number, services: () => Promise<URL>): Promise<PageServer> {
  const [token, nonce] = [randomBytes(32).toString('base64url'), randomBytes(16).toString('base64url')]
  const server = createServer()
  // It never listens: Vite gets only those upgrades that have passed the checks.
  const reloadServer = createServer()
  const vite = await createVite(viteConfig(root, reloadServer, nonce))
  await once(server.listen({ host: '127.0.0.1', port }), 'listening')
  const { port: boundPort } = server.address() as AddressInfo
  const hosts = allowedHosts(boundPort)
  server.on('request', (request, response) => {
    if (!isOwnRequest(request, hosts)) return refuse(response, 403, 'Forbidden')
    // The product's policy, so that a violation shows before a build. Only Vite's style elements are added.
    const policy = contentSecurityPolicy(`ws://${request.headers.host}`).replace('style-src', `$& 'nonce-${nonce}'`)
    response.setHeaders(new Map(Object.entries({ ...SECURITY_HEADERS, 'Content-Security-Policy': policy })))
    vite.middlewares(request, response)
  })
  server.on('upgrade', (request, socket, head) => {
    socket.on('error', () => socket.destroy())
    const url = URL.parse(request.url ?? '', 'http://dev.invalid')
    if (!isOwnRequest(request, hosts)) refuseUpgrade(socket, '403 Forbidden')
    else if (url?.pathname !== '/bridge') reloadServer.emit('upgrade', request, socket, head)
    else if (!isRightToken(url.searchParams.get('token'), token)) refuseUpgrade(socket, '401 Unauthorized')
    else void services().then((target) => relay(request, socket, target))
  })
  return {
    url: `http://127.0.0.1:${boundPort}/#token=${token}`,
    watcher: vite.watcher,
    close() {
      server.close()
      return vite.close()
    },
  }
}

function viteConfig(root: string, reloadServer: Server, nonce: string): InlineConfig {
  return {
    configFile: false,
    root: join(root, 'src-renderer'),
    cacheDir: join(root, '.cache/vite'),
    clearScreen: false,
    plugins: [svelte({ configFile: false })],
    html: { cspNonce: nonce },
    // From index.html alone Vite misses packages that are loaded on demand, and may reload the page when it meets one.
    optimizeDeps: { entries: ['**/*.{ts,svelte}'] },
    server: {
      middlewareMode: true,
      ws: { server: reloadServer },
      cors: false,
      warmup: { clientFiles: ['main.ts'] },
      // Files are served without the token, so only those of the page.
      fs: {
        allow: ['src-renderer', 'src-main/contract', 'src-main/shared', 'node_modules'].map((path) =>
          realpathSync(join(root, path)),
        ),
      },
    },
  }
}

function refuseUpgrade(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n`, () => socket.destroy())
}

/** Repeats the handshake with the services' address and token, and then passes bytes both ways. */
function relay(request: IncomingMessage, socket: Duplex, target: URL): void {
  if (socket.destroyed) return
  const headers = Object.entries({ ...request.headers, host: target.host, origin: target.origin })
  const upstream = connect({ host: target.hostname, port: Number(target.port), noDelay: true })
  upstream.write(`GET /bridge?${target.hash.slice(1)} HTTP/1.1\r\n`)
  upstream.write(`${headers.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`, 'latin1')
  // The page notices the loss of its link, and connects again.
  upstream.on('error', () => socket.destroy())
  socket.on('close', () => upstream.destroy())
  socket.pipe(upstream).pipe(socket)
}
