import {execFile} from 'node:child_process'
import {promisify} from 'node:util'
import {Validator} from '@seriousme/openapi-schema-validator'
import test from 'ava'
import {z} from 'zod'
import {newId, readText} from '#lib'
import {curlExample, powerQueryExample} from '#services/api/examples.ts'
import {findOperation} from '#services/api/find-operation.ts'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {allRoutes} from '../../support/pages/all-routes.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'
import {createApiClient} from '../../support/services/tokens.ts'
import {isWindows} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const once = onceOf(test)

type Schema = {description?: string; $ref?: string; properties?: Record<string, Schema>}

/** Lists the fields at any depth that have no description. */
const listUndescribed = (node: unknown, above: string): string[] =>
  node === null || typeof node !== 'object'
    ? []
    : [
        ...Object.entries((node as Schema).properties ?? {}).flatMap(([name, {description, $ref}]) =>
          description || $ref || name === 'error' ? [] : `${above} ${name}`,
        ),
        ...Object.values(node).flatMap((each) => listUndescribed(each, above)),
      ]

once('the description is valid OpenAPI 3.1, and gives the meaning of every field of every answer', async (t) => {
  const deps = await testDeps(t)
  await createTestPerson(deps)
  const nobody = await serve(t, deps)
  const document = (await nobody.get('/api/openapi.json')).json()
  const validator = new Validator()
  t.deepEqual(await validator.validate(structuredClone(document)), {valid: true})
  t.is(validator.version, '3.1')
  t.deepEqual((await nobody.get('/api/openapi.json?for=tokens')).json(), document)
  const {paths, components} = document
  t.like(paths['/personnel/officials/{id}/correction'].post, {
    operationId: 'postPersonnelOfficialsByIdCorrection',
    security: [{token: ['personnel', 'write']}],
  })
  const operations = Object.values<object>(paths).flatMap<{operationId: string; responses: object}>(Object.values)
  t.is(new Set(operations.map(({operationId}) => operationId)).size, operations.length)
  const undescribed = [
    ...operations.flatMap(({operationId, responses}) => listUndescribed(responses, operationId)),
    ...Object.entries(components.schemas).flatMap(([name, schema]) => listUndescribed(schema, name)),
  ]
  t.deepEqual(undescribed, [])
  t.true(z.fromJSONSchema(components.schemas.Refusal).safeParse((await nobody.getJson('/meetings')).json()).success)
})

once('a token is refused at every page and form that is not an operation', async (t) => {
  const deps = await testDeps(t)
  const nobody = await serve(t, deps)
  const program = await createApiClient(nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie))
  const {message} = (await program.get('/accounts')).json().error
  const open = []
  let operations = 0
  for (const {method, path: pattern} of await allRoutes(deps)) {
    const path = pattern.replace(/:\w+/g, newId())
    if (['/api/openapi.json', '/health'].includes(path)) continue
    const {status, json} = await (method === 'GET' ? program.get(path) : program.post(path))
    const isClosed = status === 403 && json().error.message === message
    const isOperation = (await findOperation(deps, method, path)) !== null
    operations += Number(isOperation)
    if (isClosed === isOperation) open.push(`${method} ${pattern}`)
  }
  t.deepEqual(open, [])
  t.true(operations > 5)
})

const manual = readText('docs/developing/api.md')

once('the API manual contains the same curl and Power Query examples as the API page', (t) => {
  t.true(manual.includes(curlExample('$MUKDA_URL')))
  t.true(manual.includes(powerQueryExample('https://mukda.example.go.th')))
})

// Skipped on Windows, where jq ends its lines with CRLF.
if (!isWindows && ['sh', 'curl', 'jq'].every(findInstalledProgram))
  once('the manual’s curl example reads every page of a list, and fails without a token', async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
    const {secret} = await createApiClient(hr, {areas: ['personnel'], access: 'read'})
    const [, script = ''] = /```sh\n(\(\s+next=.+?)```/s.exec(manual) ?? []
    const env = {PATH: process.env.PATH, MUKDA_URL: hr.url, MUKDA_TOKEN: secret}
    const lines = (await promisify(execFile)('sh', ['-c', script], {env})).stdout.trimEnd().split('\n')
    const {items, total} = (await hr.getJson('/personnel/officials?status=all')).json()
    t.true(total > items.length)
    t.is(lines.length, total)
    t.is(lines[0], `"${items[0].name}","${items[0].positionTitle}","${items[0].unit}"`)
    await t.throwsAsync(promisify(execFile)('sh', ['-c', script], {env: {...env, MUKDA_TOKEN: ''}}), {message: /401/})
  })
