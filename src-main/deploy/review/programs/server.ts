import { posix } from 'node:path'
import { isSyncUser } from '../../scripts/sync-user.ts'
import { machineOf } from '../checks/reach.ts'
import { isClustered, isOn, MAX_SERVERS, portsOf, type Server, type StoredPath, valueOf } from '../deployment.ts'
import type { FileTree } from '../file-tree.ts'
import { BITNAMI_SENTINEL_FILE } from '../images.ts'
import type { Machine } from '../machine.ts'
import { readSettings, reportAbsent, type Settings } from '../settings/read-settings.ts'
import { isBefore, type ServerVersion } from '../settings/versions.ts'
import type { Call, Status } from '../shell/call.ts'
import { printUnknown } from '../shell/text-tools.ts'
import { isUnknown, NotFollowed } from '../unknown.ts'

const FILE_SETTINGS = ['aclfile', 'tls-cert-file', 'tls-key-file', 'tls-ca-cert-file']

/** `redis-server` and `redis-sentinel`. @param isStarted false if only its file is known, and not what starts it */
export function startServer(machine: Machine, call: Call, isStarted = true): Status {
  const { deployment, image, name, place } = machine.setup
  if (/^(-v|--version|-h|--help)$/.test(call.args[0] ?? '')) return printUnknown(call)
  if (deployment.servers.length >= MAX_SERVERS) throw new NotFollowed(`more than ${MAX_SERVERS} servers`)
  const { files, findings } = machine
  const isSentinel = call.program.endsWith('sentinel')
  const { configFile, folder, ...settings } = readSettings({
    name,
    args: call.args,
    isSentinel,
    input: call.input?.text ?? '',
    folder: call.scope.folder,
    files,
    findings,
    version: image?.version,
    hasModules: image?.hasModules ?? false,
    answers: deployment.parserAnswers,
  })
  machine.spend(20 + settings.directives.size / 2)
  // The official images are built with protected mode off. Of other images it is not known.
  if (!settings.directives.has('protected-mode'))
    settings.directives.set('protected-mode', [
      settings.isSentinel || image?.family === 'official' ? 'no' : image?.family === 'other' ? '' : 'yes',
    ])
  const statePath = settings.isSentinel
    ? configFile
    : isClustered(settings) && settings.isWhole
      ? posix.resolve(folder, valueOf(settings, 'cluster-config-file') ?? 'nodes.conf')
      : undefined
  const isFolderKnown = isStarted || posix.isAbsolute(valueOf(settings, 'dir') ?? '')
  const server: Server = {
    ...settings,
    place,
    version: image?.version,
    startedBy: isStarted ? name : undefined,
    isInContainer: image !== undefined,
    isCertain: call.isCertain,
    name: image === undefined && configFile !== undefined ? (files.read(configFile)?.origin ?? name) : name,
    ...afterRewrite(machine, settings, configFile),
    findsPeers: image?.family === 'bitnami-cluster',
    stateFile: storedPath(files, statePath),
    dataFile: storedPath(files, isFolderKnown ? dataPath(settings, folder, image?.version) : undefined),
    snapshotFile: storedPath(files, isFolderKnown ? snapshotPath(settings, folder) : undefined),
  }
  if (settings.isSentinel && (configFile === undefined || files.locate(configFile).mount?.isReadOnly === true))
    findings.add('sentinel-file', [name])
  const unwritable = settings.isSentinel
    ? undefined
    : [statePath, dataPath(settings, folder, image?.version)].find(
        (path) => path !== undefined && files.locate(path).mount?.isReadOnly === true,
      )
  if (unwritable !== undefined) findings.add('read-only-data', [name], unwritable)
  if (image?.family === 'official') checkPaths(machine, server, folder)
  machine.isInvolved = true
  machine.mustReach(call)
  if (!isRepeat(machine, server)) add(machine, server, call)
  return true
}

/** A failover is kept by a rewrite of the configuration file. That renames a new file onto it, which fails if the file is itself a mount. */
function afterRewrite(
  { files, setup }: Machine,
  { setOutside }: Settings,
  configFile: string | undefined,
): Pick<Server, 'keepsRole' | 'rereadsRewrite'> {
  if (configFile === undefined || files.written.has(configFile) || configFile === BITNAMI_SENTINEL_FILE)
    return { keepsRole: false, rereadsRewrite: false }
  const { mount } = files.locate(configFile)
  // Docker restarts a container with the files that it had, and Kubernetes with those of the image.
  const rereadsRewrite =
    mount === undefined
      ? setup.place.kind !== 'pod'
      : mount.isReadOnly !== true &&
        mount.target !== configFile &&
        (mount.isPersistent === true || setup.place.kind === 'pod')
  return {
    rereadsRewrite,
    keepsRole:
      !setOutside.has('replicaof') && (setup.image === undefined || (rereadsRewrite && mount?.isPersistent === true)),
  }
}

function dataPath(settings: Settings, folder: string, version: ServerVersion | undefined): string | undefined {
  if (settings.isSentinel || !settings.isWhole) return undefined
  if (isOn(settings, 'appendonly'))
    return posix.resolve(
      folder,
      valueOf(settings, 'appenddirname') ?? (isBefore(version, 700) ? '' : 'appendonlydir'),
      valueOf(settings, 'appendfilename') ?? 'appendonly.aof',
    )
  return settings.directives.get('save')?.[0] === '' ? undefined : snapshotPath(settings, folder)
}

function snapshotPath(settings: Settings, folder: string): string | undefined {
  return settings.isSentinel || !settings.isWhole
    ? undefined
    : posix.resolve(folder, valueOf(settings, 'dbfilename') ?? 'dump.rdb')
}

function storedPath(files: FileTree, seenPath: string | undefined): StoredPath | undefined {
  if (seenPath === undefined) return undefined
  const { store, path, mount } = files.locate(seenPath)
  return { store, path, seenPath, isPersistent: mount?.isPersistent === true }
}

/** Only of the official images is it known which files and folders they have. */
function checkPaths({ files, findings }: Machine, server: Server, folder: string): void {
  const written = ['logfile', 'unixsocket'].map((name) => valueOf(server, name)).filter((each) => each !== undefined)
  for (const path of [folder, ...written.map((file) => posix.dirname(posix.resolve(folder, file)))]) {
    if (isUnknown(path) || files.hasFolder(path) || files.locate(path).mount !== undefined) continue
    if (files.has(`${path}/redis`) === false) findings.add('no-such-file', [server.name], `${path}/`)
    else if (/^(\/var)?\/run\//.test(path)) findings.add('missing-file', [server.name], `${path}/`)
  }
  for (const path of FILE_SETTINGS.map((name) => valueOf(server, name)).filter((each) => each !== undefined)) {
    if (files.has(posix.resolve(folder, path)) === false)
      reportAbsent(posix.resolve(folder, path), { name: server.name, files, findings })
  }
}

/** Whether this is the same server again: by another way through a script, or by another script, as one for restarts. */
function isRepeat({ setup, findings }: Machine, server: Server): boolean {
  const { port } = portsOf(server)
  const isByOtherScript = (other: Server): boolean =>
    !server.isInContainer &&
    !other.isInContainer &&
    other.startedBy !== server.startedBy &&
    machineOf(other) === machineOf(server)
  const earlier = setup.deployment.servers.find(
    (other) =>
      other.place === server.place &&
      server.startedBy !== undefined &&
      Object.is(portsOf(other).port, port) &&
      (isByOtherScript(other) || (other.startedBy === server.startedBy && !(other.isCertain && server.isCertain))),
  )
  if (earlier === undefined) return false
  const differing = [...new Set([...earlier.directives.keys(), ...server.directives.keys()])].filter(
    (name) => earlier.directives.get(name)?.join() !== server.directives.get(name)?.join(),
  )
  const [password, masterauth] = ['requirepass', 'masterauth'].map((name) => valueOf(server, name))
  // A password that the user may give, for clients and replicas alike, breaks nothing that works without it. The user of an export has a masterauth even without one.
  const isOptionalPassword =
    valueOf(earlier, 'requirepass') === undefined &&
    (password === masterauth || (password === undefined && isSyncUser(valueOf(server, 'masteruser')))) &&
    differing.every((name) => name === 'requirepass' || name === 'masterauth')
  if (differing.length === 0 || isOptionalPassword) return true
  if (isByOtherScript(earlier)) findings.add('other-deployment', [setup.name])
  else {
    findings.add('unknown-value', [setup.name], differing.join(', '))
    Object.assign(earlier, { isWhole: false })
  }
  return true
}

function add(machine: Machine, server: Server, call: Call): void {
  const isForeground = !call.isBackground && !isOn(server, 'daemonize')
  if (machine.isBlocked && call.isCertain) machine.findings.add('blocks-script', [machine.setup.name])
  machine.isBlocked ||=
    isForeground && call.isCertain && server.isWhole && !isUnknown(valueOf(server, 'daemonize') ?? '')
  machine.isHeld = isForeground || machine.isBlocked
  machine.servers.push(server)
  machine.setup.deployment.servers.push(server)
}
