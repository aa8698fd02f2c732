import type { DeployFile } from '../deploy-data.ts'
import type { Deployment } from '../deployment.ts'
import { script } from './script.ts'

export const TLS_FILES = ['tls.crt', 'tls.key', 'ca.crt'] as const

/** The files in the folder `secrets`, without which the deployment won't start. */
export function secretNames({ needsPassword, tls }: Deployment): string[] {
  return [...(needsPassword ? ['password'] : []), ...(tls === undefined ? [] : TLS_FILES)]
}

/**
 * The script that makes them; none if there are none.
 * @param names whom the certificate is for, as OpenSSL writes it
 * @param last lines that run at the end
 */
export function secretsScripts(deployment: Deployment, names: readonly string[], last = ''): DeployFile[] {
  if (secretNames(deployment).length === 0) return []
  const parts = [deployment.needsPassword ? PASSWORD : '', deployment.tls === undefined ? '' : certificates(deployment.layout.name, names), last]
  return [script('make-secrets.sh', 'Makes what is missing in the folder secrets, and replaces nothing.', `cd "$(dirname "$0")"
umask 077
mkdir -p secrets
chmod 700 secrets
${parts.join('')}echo "The secrets are in $PWD/secrets. Keep them out of version control$([ ! -e ca.key ] || echo ', and ca.key too')."
`)]
}

const PASSWORD = `[ -s secrets/password ] || printf %s "\${REDIS_PASSWORD:-$(od -An -N24 -tx1 /dev/urandom | tr -d ' \\n')}" > secrets/password
`

function certificates(name: string, names: readonly string[]): string {
  return String.raw`if [ ! -e secrets/tls.crt ] && [ ! -e secrets/tls.key ] && [ ! -e secrets/ca.crt ]; then
  work=$(mktemp -d)
  trap 'rm -r "$work"' EXIT
  quietly() { "$@" 2>"$work/errors" || { cat "$work/errors" >&2; exit 1; }; }
  printf 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign\nsubjectKeyIdentifier=hash\n' > "$work/ca.ext"
  # Nodes are each other's clients, too.
  printf 'subjectAltName=${names.join(',')}\nextendedKeyUsage=serverAuth,clientAuth\nauthorityKeyIdentifier=keyid\n' > "$work/tls.ext"
  for each in ca tls; do quietly openssl req -newkey rsa:2048 -nodes -subj "/CN=${name} $each" -keyout "$work/$each.key" -out "$work/$each.csr"; done
  quietly openssl x509 -req -sha256 -days 3650 -in "$work/ca.csr" -extfile "$work/ca.ext" -signkey "$work/ca.key" -out "$work/ca.crt"
  quietly openssl x509 -req -sha256 -days 825 -in "$work/tls.csr" -extfile "$work/tls.ext" -CA "$work/ca.crt" -CAkey "$work/ca.key" -set_serial 1 -out "$work/tls.crt"
  cp "$work/ca.key" .
  cp "$work/ca.crt" "$work/tls.crt" "$work/tls.key" secrets
fi
for file in ${TLS_FILES.join(' ')}; do [ -s "secrets/$file" ] || { echo "secrets/$file is missing." >&2; exit 1; }; done
`
}
