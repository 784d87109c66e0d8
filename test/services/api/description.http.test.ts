import {execFile} from 'node:child_process'
import {promisify} from 'node:util'
import {Validator} from '@seriousme/openapi-schema-validator'
import test from 'ava'
import {z} from 'zod'
import type {Deps} from '#core'
import {readText} from '#lib'
import {decryptPetitionerIdentity} from '#modules/damrongtham/matter/petitioner.ts'
import {tryDecryptNationalId} from '#modules/personnel'
import {curlExample, powerQueryExample} from '#services/api/examples.ts'
import {findRequiredTokenArea, isRouteOpenToTokens} from '#services/api/token-access.ts'
import {findRoutePattern, loadModuleRoutes} from '#web'
import {type Client, serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {createTestPerson, signedInClient} from '../../support/people.ts'
import {accessByRoute, isAccountAllowed} from '../../support/permissions/addresses.ts'
import {createApiClient} from '../../support/services/tokens.ts'
import {isWindows} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const once = onceOf(test)

/** Validates a value against a schema from the OpenAPI document, and returns the issues. */
const faults = (schema: object, value: unknown) =>
  z.fromJSONSchema(schema as never).safeParse(value).error?.issues ?? []

once('the API description is valid OpenAPI 3.1 and lists every route with its path parameters', async (t) => {
  const deps = await testDeps(t)
  await createTestPerson(deps)
  const nobody = await serve(t, deps)
  const document = (await nobody.get('/api/openapi.json')).json()
  const validator = new Validator()
  t.deepEqual(await validator.validate(structuredClone(document)), {valid: true})
  t.is(validator.version, '3.1')
  const {paths, components} = document
  t.is(Object.values<object>(paths).flatMap(Object.keys).length, Object.keys(accessByRoute).length)
  for (const [address, may] of Object.entries(accessByRoute)) {
    const [method = '', path = ''] = address.split(' ')
    const {parameters, security, 'x-form': form} = paths[path.replace(/:(\w+)/g, '{$1}')][method.toLowerCase()]
    const named = parameters.flatMap((each: {in: string; name: string}) => (each.in === 'path' ? `:${each.name}` : []))
    t.deepEqual(named, [...(path.match(/:\w+/g) ?? [])], address)
    if (may !== 'public') t.deepEqual(security[0], {session: []}, address)
    if (form) t.truthy(paths[form].get, address)
    if (/^\/(integrity|accounts?|decisions)\b/.test(path)) t.is(security.length, 1, address)
  }
  t.like(paths['/meetings'].post, {
    'x-form': '/meetings/new',
    security: [{session: []}, {token: ['committee', 'write']}],
  })
  t.deepEqual(faults(components.schemas.Refusal, (await nobody.getJson('/meetings')).json()), [])
})

type Operation = {operationId: string; summary: string; tags: string[]; security: object[]; 'x-form'?: string}

once('the description for tokens has exactly the open operations, each with an ID, a summary and a tag', async (t) => {
  const deps = await testDeps(t)
  await createTestPerson(deps)
  const nobody = await serve(t, deps)
  const document = (await nobody.get('/api/openapi.json?for=tokens')).json()
  t.deepEqual(await new Validator().validate(structuredClone(document)), {valid: true})
  const {paths} = document
  const described = Object.keys(paths).map((path) => {
    const methods = Object.keys(paths[path]).map((method) => method.toUpperCase())
    return [path.replace(/\{(\w+)\}/g, ':$1'), ...methods.sort()].join(' ')
  })
  t.deepEqual(described.sort(), readText('src/services/api/open-to-tokens.txt').trimEnd().split('\n'))
  const listOperations = (paths: Record<string, object>) => Object.values(paths).flatMap<Operation>(Object.values)
  const tags = document.tags.map(({name}: {name: string}) => name)
  const isComplete = ({summary, tags: [tag], security, 'x-form': form}: Operation) =>
    /^[A-Z][^{}]+$/.test(summary) && tags.includes(tag) && security.length === 1 && (!form || paths[form].get)
  t.deepEqual(
    listOperations(paths).filter((operation) => !isComplete(operation)),
    [],
  )
  const ids = listOperations((await nobody.get('/api/openapi.json')).json().paths).map(({operationId}) => operationId)
  t.is(new Set(ids).size, ids.length)
  t.like(paths['/meetings/{id}/postponement'].post, {
    operationId: 'postMeetingsByIdPostponement',
    summary: 'Postpone the meeting (meeting postponement)',
    tags: ['meetings'],
  })
})

test('the complete description keeps its released ranges of statuses, and the description for tokens names each status', async (t) => {
  const deps = await testDeps(t)
  await createTestPerson(deps)
  const nobody = await serve(t, deps)
  const listStatuses = async (address: string) => {
    const {get, post} = (await nobody.get(address)).json().paths['/meetings/{id}/postponement']
    return [get, post].map(({responses}) => Object.keys(responses).filter((status) => /^[23]/.test(status)))
  }
  t.deepEqual(await listStatuses('/api/openapi.json'), [['200', '3XX'], ['2XX']])
  t.deepEqual(await listStatuses('/api/openapi.json?for=tokens'), [
    ['200', '302', '303'],
    ['200', '201'],
  ])
})

const readers = {
  '/personnel/officials': 'hr-head',
  '/personnel/positions': 'hr-head',
  '/personnel/orders': 'hr-head',
  '/compliance/results': 'hr-head',
  '/audit/findings': 'chief-auditor',
  '/meetings': 'secretary',
  '/damrongtham/matters': 'centre-head',
}

const anyId = '01ARZ3NDEKTSV4RRFFQ69G5FAV'
const values: Record<string, string> = {year: '2500', asOf: '2020-01-01', knownOn: '2020-01-01'}

type Parameter = {name?: string; schema: {enum?: string[]}}

once('the example’s list endpoints match their OpenAPI schemas and filters', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const {paths} = (await nobody.get('/api/openapi.json')).json()
  const described = Object.keys(paths).filter((path) => paths[path].get?.tags.includes('lists'))
  t.deepEqual(described.sort(), Object.keys(readers).sort())
  for (const [path, account] of Object.entries(readers)) {
    const program = await createApiClient(await signedInClient(deps, nobody, account), {access: 'read'})
    const {responses, parameters} = paths[path].get
    const {schema} = responses[200].content['application/json']
    const read = async (path: string) => {
      const page = (await program.get(path)).json()
      t.deepEqual(faults(schema, page), [], path)
      return page
    }
    const first = await read(path)
    t.deepEqual(Object.keys(first.items[0]).sort(), schema.properties.items.items.required.toSorted(), path)
    const ids = new Set<string>()
    for (let page = first; page; page = page.next && (await read(page.next))) for (const {id} of page.items) ids.add(id)
    t.is(ids.size, first.total ?? ids.size, path)
    const [{rule, record}] = first.items
    const {headings, menus} = first.arrangement
    const arrangement = {sort: Object.keys(headings)[0] ?? '', countBy: menus[1].items[0].href.split('countBy=')[1]}
    const known: Record<string, string> = {...values, ...arrangement, rule: rule?.id, subject: record?.subject}
    for (const {name, schema} of (parameters as Parameter[]).filter(
      ({name}) => !/after|before/.test(name ?? 'after'),
    )) {
      const answers = [JSON.stringify(first)]
      for (const value of schema.enum ?? [known[name ?? ''] ?? anyId])
        answers.push(JSON.stringify(await read(`${path}?${name}=${encodeURIComponent(value)}`)))
      t.true(new Set(answers).size > 1, `${path} heeds ${name}`)
    }
  }
})

type Schema = {$ref?: string; properties?: object; anyOf?: Schema[]; allOf?: Schema[]; items?: Schema; enum?: string[]}
type Field = {name: string; kind: string; options: {value: string}[]}

/** Yields one JSON page for each route that the example's users can reach by following links. */
async function* pagesIn(deps: Deps, nobody: Client, routeOf: (href: string) => string) {
  const seen = new Set<string>()
  for (const account of ['hr-head', 'chief-auditor', 'centre-head'] as const) {
    const client = await signedInClient(deps, nobody, account)
    const own = Object.entries(accessByRoute).filter(
      ([each, may]) => /^GET [^:.]+$/.test(each) && isAccountAllowed(may, account),
    )
    const ahead = new Map(own.map(([address]) => [address.slice(4), address.slice(4)]))
    for (const [route, href] of ahead) {
      const page = seen.has(route) ? null : await client.getJson(href)
      if (page?.status !== 200 || !page.headers.get('content-type')?.includes('json')) continue
      for (const [, to = ''] of page.text.matchAll(/"(\/[a-z][\w/-]+)"/g)) ahead.set(routeOf(to), to)
      seen.add(route)
      yield [route, page.json()] as const
    }
  }
}

once('the example’s JSON pages and form fields match the OpenAPI description', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const {stack} = await loadModuleRoutes(deps)
  const document = (await nobody.get('/api/openapi.json')).text.replaceAll('#/components/schemas/', '#/$defs/')
  const {paths, components} = JSON.parse(document)
  const $defs = components.schemas
  const routeOf = (href: string, method = 'GET') =>
    String(stack.find((it) => it.methods.includes(method) && it.match(href))?.path ?? '/').replace(/:(\w+)/g, '{$1}')
  const fieldsOf = ({$ref, properties = {}, anyOf = [], allOf = []}: Schema = {}): [string, Schema][] => [
    ...Object.entries(properties),
    ...[...anyOf, ...allOf, ...($ref ? [$defs[$ref.slice(8)]] : [])].flatMap(fieldsOf),
  ]
  const wrong: unknown[] = []
  const named: boolean[] = []
  let pages = 0
  for await (const [route, page] of pagesIn(deps, nobody, routeOf)) {
    const schema = paths[route].get.responses[200].content?.['application/json'].schema ?? $defs.Page
    pages++
    wrong.push(...faults({...schema, $defs}, page).map(({path, message}) => [route, path.join('.'), message]))
    if (!page.form?.submission || !page.action) continue
    wrong.push(...faults($defs.Form, page.form))
    const body = paths[routeOf(page.action.split('?')[0], 'POST')].post?.requestBody.content?.['application/json']
    for (const {name, kind, options} of page.form.list as Field[]) {
      const said = fieldsOf(body?.schema).flatMap(([each, it]) => (each === name ? (it.items ?? it) : []))
      if (kind !== 'file' && !/\d/.test(name)) named.push(said.length > 0)
      const isRefused = (value: string) =>
        value && said.length > 0 && said.every((it) => it.enum?.includes(value) === false)
      wrong.push(...options.filter(({value}) => isRefused(value)).map(({value}) => [route, name, value]))
    }
  }
  t.deepEqual(wrong, [])
  const described = named.filter(Boolean).length
  t.log(`${pages} pages; ${described} of ${named.length} fields`)
  t.true(pages > 300 && described > 0.8 * named.length)
})

once(
  'every route listed as open to API tokens exists, and none signs documents or reveals encrypted data',
  async (t) => {
    const deps = await testDeps(t)
    const lines = readText('src/services/api/open-to-tokens.txt').trimEnd().split('\n')
    t.deepEqual(lines, lines.toSorted())
    const wrong = []
    for (const [route = '', ...methods] of lines.map((line) => line.split(' ')))
      for (const method of methods) {
        const path = route.replace(/:\w+/g, '1')
        const isOpen = isRouteOpenToTokens(method, route) && findRequiredTokenArea(deps.modules, method, path) !== null
        if (!isOpen || (await findRoutePattern(deps, method, path)) !== route) wrong.push(`${method} ${route}`)
      }
    t.deepEqual(wrong, [])
  },
)

once(
  'an API client that follows every link never sees a disciplinary case, a national ID or a petitioner’s name',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const {db, keys} = deps
    const nobody = await serve(t, deps)
    const secrets = [
      ...(await db.selectFrom('docket').select('id').execute()).map(({id}) => id),
      ...(await db.selectFrom('docketStep').select('id').execute()).map(({id}) => id),
      ...(await db.selectFrom('official').selectAll().execute()).map((row) => tryDecryptNationalId(keys, row)),
      ...(await db.selectFrom('petitioner').selectAll().execute()).map(
        (row) => decryptPetitionerIdentity(keys, row)?.name,
      ),
    ]
    const secret = new RegExp(secrets.filter(Boolean).join('|'))
    t.regex((await (await signedInClient(deps, nobody, 'hr-head')).getJson('/integrity/cases')).text, secret)
    const lists = Object.keys(accessByRoute).flatMap((address) => (/^GET [^:]+$/.test(address) ? address.slice(4) : []))
    for (const account of ['hr-head', 'governor', 'secretary', 'centre-head']) {
      const program = await createApiClient(await signedInClient(deps, nobody, account), {access: 'read'})
      const byKind = new Map(lists.map((path) => [path, path]))
      let opened = 0
      for (const path of byKind.values()) {
        const {status, text, headers} = await program.get(path)
        t.deepEqual([status < 500, headers.getSetCookie(), secret.exec(text)?.[0]], [true, [], undefined], path)
        opened += Number(status === 200)
        for (const [, href = ''] of text.matchAll(/"(\/[a-z][\w/.-]+)"/g)) {
          const kind = href.replace(/[0-9A-Z]{26}|\d+|(?<=rules\/).+/g, ':')
          if (!byKind.has(kind)) byKind.set(kind, href)
        }
      }
      t.true(opened > 20, `${account} opens ${opened}`)
    }
  },
)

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
    const {items, total} = (await hr.getJson('/personnel/officials')).json()
    t.true(total > items.length)
    t.is(lines.length, total)
    t.is(lines[0], `"${items[0].name}","${items[0].position}","${items[0].unit}"`)
    await t.throwsAsync(promisify(execFile)('sh', ['-c', script], {env: {...env, MUKDA_TOKEN: ''}}), {message: /401/})
  })
