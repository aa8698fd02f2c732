/* English: SSH hosts and proxies in the connection dialog, and what stands beside a command for a shell. */

export const hopsEn = {
  hops: {
    source: 'Settings',
    typed: 'Enter the SSH settings here',
    fromConfig: 'Use ~/.ssh/config',
    sshHost: 'SSH host',
    sshHostPlaceholder: 'alias, or user@host:port',
    sshHostInvalid: 'Enter a host of ~/.ssh/config, or user@host:port.',
    sshHostHint: 'Users, keys, jump hosts (ProxyJump) and known_hosts are used as ssh uses them.',
    passwordHint: 'for the last host only',
    hostKeys: 'Host keys',
    hostKeysNone: 'Checked against known_hosts. You are asked about one that is missing there.',
    hostKeyOffer: (server: string, key: string) =>
      `The host key of ${server} is ${key}. Compare it with the fingerprint its administrator gives you (ssh-keygen -lf), then accept it.`,
    useProxy: 'Connect through a proxy',
    proxyLead: 'Enter addresses as the proxy sees them: it resolves names. With SSH, it leads to the first SSH server.',
    proxyUrl: 'Proxy URL',
    proxyUrlHint: 'SOCKS5, or HTTP with CONNECT. Both send the proxy’s password unencrypted.',
    proxyUsername: 'Proxy user',
    proxyPassword: 'Proxy password',
    optional: 'if the proxy needs one',
    proxyProblems: {
      conflict: 'The URL has another user or password than the fields.',
      'no-user': 'A password needs a user.',
    },
  },
  shellCommand: {
    obstacles: {
      unsaved: 'Save this connection to use it in a shell. A command’s options cannot express all its settings.',
      changed: 'This connection differs from the saved one. Save it as it is here to use it in a shell.',
      ambiguous: 'Several saved connections have this name. Rename one to use it in a shell.',
    },
    savedReadOnly: 'The saved connection is read-only, so this command can change nothing.',
    variables: (names: string) => `A shell cannot read the keychain. Set ${names} first.`,
    needsNode: 'Needs Node.js 26 or newer.',
  },
}
