import type { hopsEn } from './hops-en.ts'

export const hopsZh: typeof hopsEn = {
  hops: {
    source: '设置',
    typed: '在此填写 SSH 设置',
    fromConfig: '使用 ~/.ssh/config',
    sshHost: 'SSH 主机',
    sshHostPlaceholder: '别名，或 user@host:port',
    sshHostInvalid: '请填写 ~/.ssh/config 中的主机，或 user@host:port。',
    sshHostHint: '用户、密钥、跳板机（ProxyJump）和 known_hosts 的用法与 ssh 相同。',
    passwordHint: '只用于最后一台主机',
    hostKeys: '主机密钥',
    hostKeysNone: '按 known_hosts 核对；其中没有的密钥会请你确认。',
    hostKeyOffer: (server, key) =>
      `${server} 的主机密钥是 ${key}。请先与管理员提供的指纹（ssh-keygen -lf）核对，再接受。`,
    useProxy: '通过代理连接',
    proxyLead: '请填写从代理上看到的地址，域名由代理解析。同时使用 SSH 时，代理通向第一台 SSH 服务器。',
    proxyUrl: '代理 URL',
    proxyUrlHint: 'SOCKS5，或支持 CONNECT 的 HTTP 代理。两者都以明文发送代理密码。',
    proxyUsername: '代理用户',
    proxyPassword: '代理密码',
    optional: '代理需要时填写',
    proxyProblems: { conflict: 'URL 中的用户或密码与下面填写的不同。', 'no-user': '填写密码时也需要填写用户。' },
  },
  shellCommand: {
    obstacles: {
      unsaved: '保存此连接后才能在 shell 中使用：命令的选项无法表达它的全部设置。',
      changed: '此连接与已保存的不同。按当前设置保存后，才能在 shell 中使用。',
      ambiguous: '有多个已保存的连接使用这个名称。重命名其中一个后，才能在 shell 中使用。',
    },
    savedReadOnly: '已保存的连接是只读的，因此这条命令无法做任何更改。',
    variables: (names) => `shell 无法读取钥匙串，请先设置 ${names}。`,
    needsNode: '需要 Node.js 26 或更新版本。',
  },
}
