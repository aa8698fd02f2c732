import { createSecureContext, type SecureContext, type TlsOptions } from 'node:tls'
import { ConfigError } from '../config/config-error.ts'
import type { Config } from '../config/config.ts'
import type { ConfigFiles } from '../ports/config-files.ts'
import { type Dial, dial } from '../ports/dial.ts'
import { contextOptions } from './context-options.ts'

interface Loaded {
  readonly forClients: TlsOptions
  readonly forBus: TlsOptions
  readonly forDialling: SecureContext
}

/** A node's certificates and rules for TLS, as they were loaded last. New connections use them; open ones stay as they are. */
export class NodeTls {
  readonly #config: Config
  readonly #files: ConfigFiles
  #loaded: Loaded | undefined

  constructor(config: Config, files: ConfigFiles) {
    this.#config = config
    this.#files = files
  }

  /** Reads the files anew, if any setting turns TLS on. @throws ConfigError, and then keeps what it had */
  load(): void {
    const config = this.#config
    if (config.integer('tls-port') === 0 && !config.boolean('tls-cluster') && !config.boolean('tls-replication')) return
    try {
      checkComplete(config)
      const server = contextOptions(config, this.#files, 'server')
      // Only OpenSSL can tell whether the key opens and fits the certificate.
      createSecureContext(server)
      const auth = config.get('tls-auth-clients')
      this.#loaded = {
        forClients: { ...server, requestCert: auth !== 'no', rejectUnauthorized: auth === 'yes' },
        forBus: { ...server, requestCert: true, rejectUnauthorized: true },
        forDialling: createSecureContext(contextOptions(config, this.#files, 'client')),
      }
    } catch (error) {
      throw new ConfigError(`Failed to configure TLS. ${error instanceof Error ? error.message : String(error)}`)
    }
  }

  get forClients(): TlsOptions {
    return this.#current.forClients
  }

  /** Peers on the bus need a certificate whatever `tls-auth-clients` says (clusterAcceptHandler). */
  get forBus(): TlsOptions {
    return this.#current.forBus
  }

  /** Connects to other nodes from `bind-source-addr`, and with TLS whenever that setting is on. */
  dialler(setting: 'tls-cluster' | 'tls-replication'): Dial {
    return (host, port) => {
      const localAddress = this.#config.get('bind-source-addr')
      return dial(
        { host, port, ...(localAddress !== '' && { localAddress }) },
        this.#config.boolean(setting) ? () => this.#current.forDialling : undefined,
      )
    }
  }

  get #current(): Loaded {
    if (this.#loaded === undefined) throw new Error('TLS is not configured')
    return this.#loaded
  }
}

function checkComplete(config: Config): void {
  // A sentinel can watch without a certificate of its own, and trusts the well-known authorities unless it is given others.
  if (config.isSentinel && config.integer('tls-port') === 0) return
  const needed = [
    'tls-cert-file',
    'tls-key-file',
    ...(config.get('tls-client-cert-file') === '' ? [] : ['tls-client-key-file']),
  ]
  for (const name of needed) if (config.get(name) === '') throw new Error(`No ${name} configured!`)
  const checksPeers =
    config.get('tls-auth-clients') !== 'no' || config.boolean('tls-cluster') || config.boolean('tls-replication')
  if (
    checksPeers &&
    !config.isSentinel &&
    config.get('tls-ca-cert-file') === '' &&
    config.get('tls-ca-cert-dir') === ''
  ) {
    throw new Error(
      'Either tls-ca-cert-file or tls-ca-cert-dir must be specified when tls-cluster, tls-replication or tls-auth-clients are enabled!',
    )
  }
}
