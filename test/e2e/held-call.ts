import type { Page } from 'playwright-core'

/** The page's next call of that name waits for {@link releaseCall}. */
export function holdNextCall(page: Page, name: string): Promise<void> {
  return page.evaluate((held) => {
    const { send } = WebSocket.prototype
    const asked = new Promise((resolve) => {
      WebSocket.prototype.send = function (data) {
        if (!String(data).includes(`"${held}"`)) return send.call(this, data)
        WebSocket.prototype.send = send
        resolve(() => send.call(this, data))
      }
    })
    window.release = async () => (await asked)()
  }, name)
}

export function releaseCall(page: Page): Promise<void> {
  return page.evaluate(() => window.release())
}
