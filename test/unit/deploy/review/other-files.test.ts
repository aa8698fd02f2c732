import { describe, expect, it } from 'vitest'
import { found } from './reviewing.ts'

describe('the only file of a folder', () => {
  it.each([
    ['mvnw.cmd', '@echo off\nset A=1\ntimeout 5\nif "%A%"=="1" goto end\n'],
    ['build.ps1', 'param($name)\nWrite-Host $name\n'],
    ['app.env', 'port=8080\n'],
    ['nginx.conf', 'user nginx;\nevents {}\nhttp {\n  include mime.types;\n}\n'],
    ['setup.cfg', '[metadata]\nname = shop\n'],
    ['users.acl', 'user default on >pw ~* +@all\n'],
    ['pasted', 'Dear all,\nhere are the files.\n'],
  ])('is no server: %s', (path, text) => {
    expect(found({ [path]: text })).toEqual(['no-nodes'])
  })

  it.each([
    ['redis.conf', 'prot 7000\n'],
    ['node.txt', '# A node\n# of the shop\nport 7000\napendonly yes\n'],
    ['pasted', 'save 60 1\nloglevl debug\n'],
  ])('is a server with a misspelt setting: %s', (path, text) => {
    expect(found({ [path]: text })).toContainEqual(expect.stringMatching(/^refused-setting/))
  })
})

describe('a Kustomize patch', () => {
  const head = 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: { name: redis }\n'
  const withImage = `${head}spec: { template: { spec: { containers: [{ name: redis, image: "redis:7.2" }] } } }`

  it.each([
    '{ replicas: 3 }',
    '{ template: { spec: { containers: [{ name: redis, securityContext: { privileged: true } }] } } }',
  ])('is known by having neither selector nor image: %s', (spec) => {
    expect(found({ 'more.yaml': `${head}spec: ${spec}` })).toEqual(['unread-part more.yaml Kustomize patch'])
  })

  it.each(['patches: [{ path: parts/more.yaml }]', 'patchesStrategicMerge: [./parts/more.yaml]'])(
    'is known by %s',
    (text) => {
      expect(found({ 'live/kustomization.yaml': text, 'live/parts/more.yaml': withImage })).toEqual([
        'unread-part live/parts/more.yaml Kustomize patch',
      ])
    },
  )

  it('is not a resource that lacks its selector', () => {
    expect(found({ 'kustomization.yaml': 'resources: [more.yaml]', 'more.yaml': withImage })).toContain(
      'refused-manifest redis spec.selector',
    )
  })
})
