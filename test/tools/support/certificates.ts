import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** A throwaway CA with a server's and a client's certificate, as PEM files. The server's is for 127.0.0.1 and redis.test unless told otherwise. */
export interface Certificates {
  readonly caFile: string
  readonly certFile: string
  readonly keyFile: string
  readonly clientCertFile: string
  readonly clientKeyFile: string
  remove(): void
}

/** @param names whom the server's certificate is for, as OpenSSL writes it */
export function makeCertificates(names = 'IP:127.0.0.1,DNS:redis.test', { caDays = 2, days = 2 } = {}): Certificates {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-tls-'))
  const at = (name: string): string => join(folder, name)
  const openssl = (...args: string[]): void => void execFileSync('openssl', args, { stdio: 'pipe' })
  const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes']
  openssl(
    'req',
    '-x509',
    ...newKey,
    '-keyout',
    at('ca.key'),
    '-out',
    at('ca.crt'),
    '-days',
    String(caDays),
    '-subj',
    '/CN=throwaway CA',
  )
  const sign = (name: string, subject: string, alternatives: string): void => {
    writeFileSync(at(`${name}.ext`), alternatives === '' ? '' : `subjectAltName=${alternatives}\n`)
    openssl('req', ...newKey, '-keyout', at(`${name}.key`), '-out', at(`${name}.csr`), '-subj', subject)
    openssl(
      'x509',
      '-req',
      '-in',
      at(`${name}.csr`),
      '-CA',
      at('ca.crt'),
      '-CAkey',
      at('ca.key'),
      '-CAcreateserial',
      '-out',
      at(`${name}.crt`),
      '-days',
      String(days),
      '-extfile',
      at(`${name}.ext`),
    )
  }
  sign('server', '/CN=server', names)
  sign('client', '/CN=client', '')
  return {
    caFile: at('ca.crt'),
    certFile: at('server.crt'),
    keyFile: at('server.key'),
    clientCertFile: at('client.crt'),
    clientKeyFile: at('client.key'),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  }
}
