import { createContext } from 'svelte'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { ProxyMode, ProxyState } from '../../../src-main/contract/model.ts'
import { PROXY_MEMORY_MB } from '../../../src-main/contract/proxy.ts'
import type { Bridge } from '../../bridge.ts'

/** The form that starts a proxy, and the proxy of the connection that is shown. */
export class ProxyDesk {
  form = $state({
    mode: 'recording' as ProxyMode,
    port: 6400,
    maxMemoryMb: PROXY_MEMORY_MB.usual as number,
    lendsLogin: false,
    password: '',
    isTls: false,
    certFile: '',
    keyFile: '',
    caFile: '',
  })
  state = $state.raw<ProxyState | undefined>(undefined)
  failure = $state.raw<Extract<Result<unknown>, { ok: false }> | undefined>(undefined)
  isBusy = $state(false)
  readonly #bridge: Bridge
  #connectionId: string | undefined

  constructor(bridge: Bridge) {
    this.#bridge = bridge
  }

  async refresh(connectionId: string): Promise<void> {
    if (this.#connectionId !== connectionId) this.state = this.failure = undefined
    this.#connectionId = connectionId
    const result = await this.#bridge.call('proxy.state', { connectionId })
    if (result.ok && this.#connectionId === connectionId && !this.isBusy) this.state = result.value.proxy
  }

  start(connectionId: string): Promise<void> {
    const { mode, port, maxMemoryMb, lendsLogin, password, isTls, certFile, keyFile, caFile } = this.form
    const tls = isTls
      ? {
          tls: {
            certFile: certFile.trim(),
            keyFile: keyFile.trim(),
            ...(caFile.trim() === '' ? {} : { caFile: caFile.trim() }),
          },
        }
      : {}
    return this.#run(
      this.#bridge.call('proxy.start', {
        connectionId,
        mode,
        port,
        maxMemoryMb,
        lendsLogin,
        ...(lendsLogin && password !== '' ? { password } : {}),
        ...tls,
      }),
    )
  }

  stop(connectionId: string): Promise<void> {
    return this.#run(this.#bridge.call('proxy.stop', { connectionId }))
  }

  clear(connectionId: string): Promise<void> {
    return this.#run(this.#bridge.call('proxy.clear', { connectionId }))
  }

  async #run(call: Promise<Result<ProxyState>>): Promise<void> {
    const connectionId = this.#connectionId
    this.isBusy = true
    const result = await call
    this.isBusy = false
    if (connectionId !== this.#connectionId) return
    this.failure = result.ok ? undefined : result
    if (result.ok) this.state = result.value
  }
}

export const [getProxyDesk, setProxyDesk] = createContext<ProxyDesk>()
