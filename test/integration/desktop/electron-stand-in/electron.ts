/* What `import … from 'electron'` finds. A name that the app uses and this file lacks is an error at its start. */
export { app } from './app.ts'
export { BrowserWindow } from './browser-window.ts'
export { dialog } from './dialog.ts'
export { Menu, MenuItem } from './menu.ts'
export { ipcMain } from './ipc-main.ts'
export { protocol, session } from './session.ts'
export { safeStorage } from './safe-storage.ts'
export { nativeImage, Notification, screen, shell, Tray } from './desktop-parts.ts'
