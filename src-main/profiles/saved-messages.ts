import { defineMessages } from '../shared/message.ts'

/** About saved connections: their file, their import, and the acceptance of an imported command. */
export const savedMessages = defineMessages('saved', {
  fileLocked: (path: string, pid: number) => `${path} is being written by process ${pid}. Try again.`,
  tooMany: (most: number) => `At most ${most} connections can be saved.`,
  unreadEntries: (file: string, count: number) =>
    `${count === 1 ? '1 entry' : `${count} entries`} of ${file} can’t be read and ${count === 1 ? 'is' : 'are'} left out.`,
  unreadKept: (copy: string) => `What can’t be read is not saved again. The file as it was is kept as ${copy}.`,

  tooLarge: (megabytes: number) => `This is larger than ${megabytes} MB, too large for a list of connections.`,
  tooLargeUnzipped: (megabytes: number) => `Unzipped, this is larger than ${megabytes} MB.`,
  tooManyInFile: (most: number) => `This holds more than ${most} connections. Import it in parts.`,
  unknownFormat:
    'This is no list of connections. Slotscope reads its own export, those of RedisInsight, Another Redis Desktop Manager and Tiny RDM, and redis:// URLs, one on each line.',
  empty: 'This holds no connections.',
  badSyntax: (language: string, line: number | undefined) =>
    `This is not valid ${language}${line === undefined ? '' : `: see line ${line}`}.`,
  badZip: 'This zip file is damaged or encrypted.',
  noYamlInZip: 'This zip file does not hold exactly one connections.yaml, as an export of Tiny RDM does.',
  laterFormat: 'This was exported by a later version of Slotscope.',
  changedSincePreview: 'The saved connections have changed since the preview, so nothing was imported. Try again.',
  urlList: 'a list of URLs',
  bookkeeping: (fields: string) => `Left out, because Slotscope does not need them or asks the server: ${fields}.`,

  entry: (position: number) => `entry ${position}`,
  line: (line: number) => `line ${line}`,
  notAnEntry: 'This is no connection.',
  missingField: (field: string) => `${field} is missing.`,
  badField: (field: string) => `${field} has a value that Slotscope cannot use.`,
  unknownGuard: (field: string) => `${field} cannot be carried over, and the connection would be less safe without it.`,
  unixSocket: 'A saved connection cannot use a Unix socket.',
  systemProxy: 'It uses the system’s proxy, which the file does not name. Add it by hand, with the proxy’s address.',
  tlsProxy: 'It reaches its proxy over TLS, which Slotscope cannot do.',
  halfClientCertificate:
    'Its client certificate or that certificate’s key is missing. Export it again, with passwords and keys.',
  badUrl: 'This is neither a URL of a server nor HOST:PORT.',
  unknownUrlPart: (part: string) => `The meaning of '${part}' in this URL is not known.`,
  urlConflict: (part: string) => `This URL has two values for ${part}.`,
  loneLogin: 'What stands before the @ could be a user or a password. Write USER:@ or :PASSWORD@.',

  notCarried: (fields: string) => `Not carried over: ${fields}.`,
  shortened: (field: string, most: number) => `Its ${field} is changed to one line of at most ${most} characters.`,
  nowVerified:
    'The other tool never verified the server’s certificate. Slotscope does, and may need the CA certificate or the server name.',
  relativeFile: (path: string) =>
    `${path} is a relative path, so it depends on the folder in which Slotscope is started. Edit the connection to give the full path.`,
  absentFile: (path: string) => `${path} is not on this machine.`,
  inlineFile: (field: string, path: string) => `${field} is written to ${path}, which only you can read.`,
  renamed: (name: string) => `Another connection is called ${name}, and stays as it is.`,
  sameAs: (name: string) => `It has the same settings as ${name}.`,
  passwordsUnused: 'The passwords of this entry are not used, even if they differ.',
  duplicate: (name: string) => `The same as ${name}, which stays as it is.`,
  secretsToKeychain: (names: string) => `Kept in the system’s keychain: ${names}.`,
  secretsToSession: (names: string) => `Kept only until Slotscope ends, because there is no keychain: ${names}.`,
  secretsNotKept: (names: string) => `Not saved, because a shell cannot write to the app’s keychain: ${names}.`,
  password: 'password',
  sentinelPassword: 'password of the sentinels',
  tlsPassphrase: 'passphrase of the TLS key',
  sshPassword: 'SSH password',
  sshPassphrase: 'passphrase of the SSH key',
  proxyPassword: 'password of the proxy',
  needsAcceptance: 'It cannot be used until you have read and accepted how it logs in.',

  user: (name: string) => `user ${name}`,
  db: (db: number) => `database ${db}`,
  sentinel: (group: string) => `Sentinel group ${group}`,
  tls: 'TLS',
  unverifiedTls: 'TLS without verification',
  ssh: (server: string) => `SSH ${server}`,
  proxy: (url: string) => `proxy ${url}`,
  kube: (name: string) => `Kubernetes ${name}`,
  mapped: (count: number) => `${count} mapped`,
  trustsAnnounced: 'follows the cluster to other machines',
  passwordCommand: 'password command',
  iam: 'AWS IAM',
  readOnly: 'read-only',

  runsCommand: 'This command will run on this machine, with your rights. What it prints is sent as the password.',
  signsToken: (cache: string, awsProfile: string | undefined) =>
    `A token for ${cache} will be signed with your AWS credentials${awsProfile === undefined ? '' : ` (profile ${awsProfile})`}, and sent as the password.`,
  changedSinceRead: 'The connection has changed since you read it. Read it again.',
})
