import type { Translations } from '../../../src-main/contract/messages.ts'

export const proxyZh: Translations['proxy'] = {
  portInUse: (port) => `端口 ${port} 已被占用。请换一个。`,
  cannotListen: (host, port, reason) => `无法监听 ${host}:${port}：${reason}。`,
  badCertificate: (reason) => `代理的证书或私钥无法使用：${reason}。`,
}
