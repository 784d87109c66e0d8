// The OpenAPI document is built from the routers, so a new route appears in it automatically.
import {z} from 'zod'
import {type Deps, langs} from '#core'
import {type RefusalKind, refusalHttpStatus} from '#lib'
import {
  buildPublicRouter,
  type FormRoute,
  findFormByAction,
  listPortals,
  loadModuleRoutes,
  loadPortalRoutes,
  type Router,
} from '#web'
import type {ApiListDescription} from './module-api.ts'
import {buildOperationId, findFormTitle, summariseChange, summariseReading} from './operation-names.ts'
import * as shapes from './shapes.ts'
import {findRequiredTokenArea, isRouteOpenToTokens, openApiPath} from './token-access.ts'

const apiIntroduction = `Every page answers with its view model for \`Accept: application/json\`, and always to a token.
A change is a POST of the fields of its form, and is answered with the page it leads to. A choice may be sent as its
value or as the label of the English page. The answer names unknown fields in \`ignoredFields\`, and
\`Prefer: handling=strict\` refuses them. \`${openApiPath}?for=tokens\` describes only what a token can call.

**Described:** every address with its path parameters, who is let in, and the refusals; the fields that a POST takes,
from the declaration of its form; what all pages have in common. Operations tagged \`lists\` also have their query
parameters, paging, and the type and meaning of each field of the answer and of its items.

**Not described:** the other fields of a page's JSON; the query parameters of other addresses; which fields of a form are
required and which choices are offered, since that can depend on the record: \`x-form\` names the page that gives these, for
this reader, as a \`Form\`. The same holds for all fields of a POST with the body \`form\`, such as the steps of a docket.
Nor is it said which of the refusals an address can give, or which roles may use it.`

const refusals: Record<RefusalKind, string> = {
  'bad-request': 'The request cannot be read.',
  unauthenticated: 'No session, or a token that is unknown, expired or revoked.',
  forbidden: 'Not allowed to the account, outside the scope of the token, or sent with a cookie from another site.',
  'not-found': 'There is no such thing, or the reader may not know of it.',
  conflict: 'The record has changed, or its state does not allow this.',
  'too-large': 'Over a limit of size.',
  invalid: 'Fields are wrong; all of them are named.',
  'too-many': 'Too many attempts.',
  busy: 'The database is busy or away. Try again after `Retry-After` seconds.',
}

const postOnlyRefusals = ['conflict', 'too-large', 'invalid', 'too-many']

const ref = (kind: string, name: string) => ({$ref: `#/components/${kind}/${name}`})
const json = (schema: object) => ({'application/json': {schema}})
const buildRequestBody = (schema: object) => ({
  description: 'The same fields may be sent as a form, and with files as `multipart/form-data`.',
  content: json(schema),
})
const toPathTemplate = (path: string) => path.replace(/:(\w+)/g, '{$1}')

/** As `input`, an object neither allows nor forbids further fields, so a generated client knows only the named ones. */
function toJsonSchema(shape: z.ZodType, io: 'input' | 'output' = 'output') {
  const {$schema: _, ...schema} = z.toJSONSchema(shape, {io})
  return schema
}

type Route = {method: string; path: string; names: string[]; form: FormRoute | undefined; isPublic: boolean}

const listRouterRoutes = (router: Router, isPublic: boolean): Route[] =>
  router.stack.flatMap(({methods, path, paramNames}) =>
    methods
      .filter((method) => method !== 'HEAD')
      .map((method) => ({
        ...{method, isPublic, path: String(path)},
        names: paramNames.map(({name}) => String(name)),
        form: method === 'POST' ? findFormByAction(router, String(path)) : undefined,
      })),
  )

export async function allRoutes(deps: Deps): Promise<Route[]> {
  const open = [
    buildPublicRouter(deps),
    ...(await Promise.all(listPortals(deps).map((portal) => loadPortalRoutes(portal, deps)))),
  ]
  return [
    ...open.flatMap((router) => listRouterRoutes(router, true)),
    ...listRouterRoutes(await loadModuleRoutes(deps), false),
  ]
}

const findTokenArea = ({modules}: Deps, {method, path}: Route) =>
  isRouteOpenToTokens(method, path) ? findRequiredTokenArea(modules, method, path) : null

const tagOf = ({path}: Route) => path.split('/')[1] || 'home'

/** What an operation's description needs to know about the other routes. */
type Surroundings = {isForTokens: boolean; readablePaths: Set<string>; formsByPage: Map<string, FormRoute>}

/** Describes all routes, or only those that a token can call. */
export async function buildOpenApiDocument(deps: Deps, {isForTokens = false} = {}) {
  const routes = (await allRoutes(deps)).filter((route) => !isForTokens || findTokenArea(deps, route) !== null)
  const surroundings = {
    isForTokens,
    readablePaths: new Set(routes.flatMap(({method, path}) => (method === 'GET' ? path : []))),
    // A record's own page is not a form's page, although it shows the forms that are sent to other paths.
    formsByPage: new Map(
      routes.flatMap(({form, path}) =>
        form?.path && (form.path === path || !/:\w+$/.test(form.path)) ? [[form.path, form]] : [],
      ),
    ),
  }
  const lists: Record<string, ApiListDescription> = {}
  for (const {api: programs} of deps.modules) Object.assign(lists, await programs?.lists?.())
  const paths: Record<string, Record<string, object>> = {}
  for (const route of routes.toSorted((one, other) => one.path.localeCompare(other.path, 'en'))) {
    const list = route.method === 'GET' ? lists[route.path] : undefined
    const template = toPathTemplate(route.path)
    const operation = describeOperation(deps, route, list, surroundings)
    paths[template] = {...paths[template], [route.method.toLowerCase()]: operation}
  }
  const info = {title: 'Mukda', version: '1', description: apiIntroduction}
  return {
    openapi: '3.1.0',
    info,
    servers: [{url: deps.config.publicUrl ?? '/'}],
    tags: [...new Set([...routes.map(tagOf), 'lists'])].sort().map((name) => ({name})),
    paths,
    components: components(),
  }
}

function summarise({method, path, form}: Route, {formsByPage}: Surroundings): string {
  const shown = method === 'POST' ? form : formsByPage.get(path)
  if (!shown) return summariseReading(path)
  const change = summariseChange(shown.path ?? path, findFormTitle(shown.wording))
  return method === 'POST' ? change : `Read the form: ${change}`
}

function describeOperation(deps: Deps, route: Route, list: ApiListDescription | undefined, around: Surroundings) {
  const {method, path, names, form, isPublic} = route
  const shownAt = around.readablePaths.has(String(form?.path)) && form?.path
  const fields = form?.takes?.()
  const changes = method === 'POST'
  const area = findTokenArea(deps, route)
  const byToken = area === null ? [] : [{token: [area, changes ? 'write' : 'read']}]
  const refused = Object.entries(refusalHttpStatus).filter(([kind]) => changes || !postOnlyRefusals.includes(kind))
  return {
    operationId: buildOperationId(method, path),
    summary: list?.summary ?? summarise(route, around),
    tags: [tagOf(route), ...(list ? ['lists'] : [])],
    ...(shownAt && {description: `Its fields: GET ${toPathTemplate(shownAt)}`, 'x-form': toPathTemplate(shownAt)}),
    security: isPublic ? [] : [...(around.isForTokens ? [] : [{session: []}]), ...byToken],
    parameters: [
      ...names.map((name) => ({name, in: 'path', required: true, schema: {type: 'string'}})),
      ...(list ? describeQueryParameters(list) : []),
      ref('parameters', 'lang'),
      ...(changes && !isPublic ? [ref('parameters', 'prefer')] : []),
    ],
    ...(changes && {
      requestBody: fields ? buildRequestBody({allOf: [ref('schemas', 'Sent'), fields]}) : ref('requestBodies', 'form'),
    }),
    responses: {
      ...describeResponses(route, list, around),
      ...Object.fromEntries(refused.map(([kind, status]) => [status, ref('responses', kind)])),
    },
  }
}

/**
 * The description for tokens names each status, because some generators of clients cannot read a range such as `2XX`.
 * The complete description was released with ranges, and keeps them.
 */
function describeResponses({method, path}: Route, list: ApiListDescription | undefined, {isForTokens}: Surroundings) {
  if (list)
    return {
      200: {description: 'One page of the list.', content: json(toJsonSchema(shapes.buildListResponseSchema(list)))},
    }
  if (path === openApiPath) return {200: {description: 'This document.', content: json({type: 'object'})}}
  const done = ref('responses', 'done')
  if (method === 'POST') return isForTokens ? {200: done, 201: done} : {'2XX': done}
  const elsewhere = ref('responses', 'elsewhere')
  return {200: ref('responses', 'page'), ...(isForTokens ? {302: elsewhere, 303: elsewhere} : {'3XX': elsewhere})}
}

function describeQueryParameters({query, place = 'after'}: ApiListDescription) {
  const all = {...query, [place]: shapes.text.describe('Where the page begins. Do not make it: follow `next`.')}
  return Object.entries(all).map(([name, shape]) => {
    const {description, ...schema} = toJsonSchema(shape)
    return {name, in: 'query', description, schema}
  })
}

function components() {
  const page = toJsonSchema(shapes.page)
  const refused = Object.entries(refusals).map(([kind, description]) => [
    kind,
    {description, content: json(ref('schemas', 'Refusal'))},
  ])
  return {
    securitySchemes: {
      token: {type: 'http', scheme: 'bearer', description: 'Made on /account/tokens, with the area and access named.'},
      session: {type: 'apiKey', in: 'cookie', name: 'mukda_session', description: 'A POST needs our own `Origin`.'},
    },
    parameters: {
      lang: {name: 'lang', in: 'query', description: 'The language of words.', schema: {enum: langs}},
      prefer: {
        name: 'Prefer',
        in: 'header',
        description: '`handling=strict` refuses a field that the form does not have (RFC 7240).',
        schema: {type: 'string'},
      },
    },
    schemas: {
      Page: {...page, properties: {...page.properties, form: {anyOf: [ref('schemas', 'Form'), {type: 'null'}]}}},
      Form: toJsonSchema(shapes.apiFormSchema),
      Sent: toJsonSchema(shapes.submittedFormSchema, 'input'),
      Saved: toJsonSchema(shapes.savedFormSchema),
      Refusal: toJsonSchema(shapes.refusal),
    },
    requestBodies: {
      form: buildRequestBody({allOf: [ref('schemas', 'Sent'), {type: 'object', additionalProperties: {}}]}),
    },
    responses: {
      page: {description: 'A page, or a file.', content: {...json(ref('schemas', 'Page')), '*/*': {}}},
      done: {
        description: 'The page it leads to, with 201 for a new record; only `{location}` where that page is closed.',
        headers: {Location: {description: 'The address of that page.', schema: {type: 'string'}}},
        content: {...json(ref('schemas', 'Saved')), '*/*': {}},
      },
      elsewhere: {description: 'What was asked for is at `Location`.'},
      ...Object.fromEntries(refused),
    },
  }
}
