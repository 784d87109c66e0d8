// Generates a client from the OpenAPI description, and checks every answer that it gets against that description.
import {deepStrictEqual} from 'node:assert'
import {execFile} from 'node:child_process'
import {symlinkSync, writeFileSync} from 'node:fs'
import {join, resolve} from 'node:path'
import {pathToFileURL} from 'node:url'
import {promisify} from 'node:util'
import type {ExecutionContext} from 'ava'
import {z} from 'zod'
import type {Deps} from '#core'
import type {Client} from '../app.ts'
import {signedInClient} from '../people.ts'
import {createApiClient} from '../services/tokens.ts'
import {tempFolder} from '../system/folder.ts'

/** The generated functions by operation ID. Each returns the answer's body, and throws unless the call succeeds. */
// biome-ignore lint/suspicious/noExplicitAny: the client exists only while the test runs
type Functions = any

/** Calls the operations of one area in the example province. `as` gives the client with an account's token. */
export type ApiCalls = (context: {
  t: ExecutionContext
  deps: Deps
  nobody: Client
  as(account: Parameters<typeof signedInClient>[2]): Promise<Functions>
}) => Promise<void>

type Described = {
  operationId: string
  tags: string[]
  responses: Record<string, {content?: Record<string, {schema?: object}>}>
}

export const runToolIn = (folder: string, script: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, [resolve('node_modules', script), ...args], {cwd: folder})

export async function generateClient(t: ExecutionContext, deps: Deps, nobody: Client) {
  const folder = tempFolder(t)
  const {text} = await nobody.get('/api/openapi.json')
  writeFileSync(join(folder, 'openapi.json'), text)
  writeFileSync(join(folder, 'package.json'), JSON.stringify({type: 'module'}))
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction')
  await runToolIn(folder, 'oazapfts/dist/cli.js', 'openapi.json', 'client.ts')
  const generated = await import(pathToFileURL(join(folder, 'client.ts')).href)
  const {paths, components} = JSON.parse(text.replaceAll('#/components/schemas/', '#/$defs/'))
  const operations = Object.values<object>(paths).flatMap<Described>(Object.values)
  const uncalled = new Set(operations)

  async function call(operation: Described, secret: string, args: unknown[]) {
    const {operationId, responses} = operation
    Object.assign(generated.defaults, {baseUrl: nobody.url, headers: {Authorization: `Bearer ${secret}`}})
    const {status, data} = await generated[operationId](...args)
    if (status >= 300)
      throw Object.assign(new Error(`${operationId}: ${status} ${JSON.stringify(data)}`), {status, data})
    const {content = {}} = responses[status] ?? {}
    const {schema} = content['application/json'] ?? {}
    const issues = schema && z.fromJSONSchema({...schema, $defs: components.schemas}).safeParse(data).error?.issues
    deepStrictEqual([operationId, Object.keys(content).length, issues], [operationId, 1, undefined])
    uncalled.delete(operation)
    return data
  }

  const clients = new Map<string, Promise<Functions>>()
  async function createFunctions(account: Parameters<typeof signedInClient>[2]): Promise<Functions> {
    const {secret} = await createApiClient(await signedInClient(deps, nobody, account))
    return Object.fromEntries(
      operations.map((each) => [each.operationId, (...args: unknown[]) => call(each, secret, args)]),
    )
  }

  return {
    folder,
    as: (account: Parameters<typeof signedInClient>[2]) =>
      clients.getOrInsertComputed(account, () => createFunctions(account)),
    listUncalled: () => [...uncalled].map(({operationId}) => operationId),
  }
}
