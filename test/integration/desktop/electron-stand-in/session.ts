import { app } from './app.ts'

type PageHandler = (request: Request) => Response | Promise<Response>
interface Privileges {
  readonly standard?: boolean
  readonly secure?: boolean
}

/** Schemes of the app, and who answers for them. */
class StandInProtocol {
  readonly #privileges = new Map<string, Privileges>()
  readonly #handlers = new Map<string, PageHandler>()
  #hasRegistered = false

  registerSchemesAsPrivileged(schemes: readonly { readonly scheme: string; readonly privileges?: Privileges }[]): void {
    app.needNotReady('protocol.registerSchemesAsPrivileged should be called before app is ready')
    // "This method can only be used before the ready event … and can be called only once."
    if (this.#hasRegistered) throw new Error('protocol.registerSchemesAsPrivileged can be called only once')
    this.#hasRegistered = true
    for (const { scheme, privileges } of schemes) this.#privileges.set(scheme, privileges ?? {})
  }

  handle(scheme: string, handler: PageHandler): void {
    app.needReady('Session can only be received when app is ready')
    if (this.#handlers.has(scheme)) throw new Error('Failed to register protocol: ' + scheme)
    this.#handlers.set(scheme, handler)
  }

  /** Only a standard, secure scheme gives its pages an origin with storage, a clipboard and relative addresses. */
  isSecure(scheme: string): boolean {
    const privileges = this.#privileges.get(scheme)
    return privileges?.standard === true && privileges.secure === true
  }

  handlerOf(scheme: string): PageHandler | undefined {
    return this.#handlers.get(scheme)
  }
}

type PermissionRequest = (
  contents: unknown,
  permission: string,
  decide: (isGranted: boolean) => void,
  details: object,
) => void
type PermissionCheck = (contents: unknown, permission: string, origin: string, details: object) => boolean

class StandInSession {
  #request: PermissionRequest | null = null
  #check: PermissionCheck | null = null
  #device: (() => boolean) | null = null

  setPermissionRequestHandler(handler: PermissionRequest | null): void {
    this.#request = handler
  }

  setPermissionCheckHandler(handler: PermissionCheck | null): void {
    this.#check = handler
  }

  setDevicePermissionHandler(handler: (() => boolean) | null): void {
    this.#device = handler
  }

  flushStorageData(): void {}

  get hasDeviceHandler(): boolean {
    return this.#device !== null
  }

  /** What a page is told when it asks. Without handlers Electron grants everything. */
  async grants(contents: unknown, permission: string, url: string): Promise<boolean> {
    const details = { requestingUrl: url, isMainFrame: true }
    const origin = new URL(url)
    const isGranted = await new Promise<boolean>((resolve) =>
      this.#request === null ? resolve(true) : this.#request(contents, permission, resolve, details),
    )
    return isGranted && (this.#check?.(contents, permission, `${origin.protocol}//${origin.host}/`, details) ?? true)
  }
}

const defaultSession = new StandInSession()
export const protocol = new StandInProtocol()
export const session = {
  get defaultSession(): StandInSession {
    app.needReady('Session can only be received when app is ready')
    return defaultSession
  },
}
