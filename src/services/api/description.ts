// Builds the OpenAPI description from the schemas of the operations.
import {z} from 'zod'
import {type Deps, langs} from '#core'
import {idPattern, type RefusalKind, refusalHttpStatus} from '#lib'
import {loadOperations, type ModuleOperation} from './find-operation.ts'
import {isOptional, type Shape} from './read-request.ts'
import {refusal} from './shapes.ts'

const introduction = `These are all operations that a token can call. An omitted field keeps its value, and null clears
it. An unknown field, parameter or value is refused with 422. A choice may be sent as its value or as the label of the
English page. A request that raises questions gets 409 with \`error.questions\`, and is sent again with \`answers\`.
Later versions may add operations, fields and choices.`

const refusals: Record<RefusalKind, string> = {
  'bad-request': 'The request cannot be read.',
  unauthenticated: 'The token is unknown, expired or revoked.',
  forbidden: 'Not allowed to the account, or outside the scope of the token.',
  'not-found': 'There is no such thing, or the reader may not know of it.',
  conflict: 'Questions need answers, the record has changed, or its state does not allow this.',
  'too-large': 'Over a limit of size.',
  invalid: 'Fields or parameters are wrong; all of them are named.',
  'too-many': 'Too many attempts.',
  busy: 'The database is busy or away. Try again after `Retry-After` seconds.',
}

const postOnlyRefusals = ['too-large', 'too-many']

type JsonSchema = Record<string, unknown>

const capitalise = (word: string) => word.charAt(0).toUpperCase() + word.slice(1)

/**
 * Builds an ID such as `postPersonnelOfficialsByIdCorrection`. Generated clients name their functions after it, so it
 * depends only on the method and the path.
 */
const buildOperationId = (method: string, path: string): string =>
  method.toLowerCase() +
  path
    .replaceAll(':', 'by-')
    .split(/[^a-z\d]+/i)
    .map(capitalise)
    .join('')

/** Creates a converter from Zod to JSON Schema, which collects the schemas that have an `id` in `named`. */
function createSchemaConverter() {
  const named: Record<string, JsonSchema> = {}
  function convert(schema: z.ZodType, io: 'input' | 'output'): JsonSchema {
    const {$defs, properties} = z.toJSONSchema(z.object({schema}), {
      io,
      unrepresentable: 'any',
      override({jsonSchema}) {
        // Zod gives every integer the limits of a safe integer, which say nothing.
        if (jsonSchema.maximum === Number.MAX_SAFE_INTEGER) delete jsonSchema.maximum
        if (jsonSchema.minimum === Number.MIN_SAFE_INTEGER) delete jsonSchema.minimum
      },
    })
    for (const [name, {id: _, ...definition}] of Object.entries($defs ?? {})) named[name] = definition
    return properties?.schema as JsonSchema
  }
  return {
    named,
    /** A request's schemas convert text, so their output is the JSON value to send. */
    request: (schema: z.ZodType) => convert(schema, 'output'),
    /** As `input`, an object allows further fields, which later versions may add. */
    answer: (schema: z.ZodType) => convert(schema, 'input'),
  }
}

type Converter = ReturnType<typeof createSchemaConverter>

function describeBody(body: Shape, convert: Converter) {
  const fields = Object.entries(body)
  const files = fields.filter(([, field]) => JSON.stringify(convert.request(field)).includes('"binary"'))
  const describe = (some: typeof fields) => ({schema: convert.request(z.strictObject(Object.fromEntries(some)))})
  const content = {
    ...(files.every(([, field]) => isOptional(field)) && {
      'application/json': describe(fields.filter((each) => !files.includes(each))),
    }),
    ...(files.length > 0 && {'multipart/form-data': describe(fields)}),
  }
  return {required: true, content}
}

function describeOperation({area, operation}: ModuleOperation, convert: Converter) {
  const {method, path, summary, params, query = {}, body, answer, status = 200} = operation
  const inPath = [...path.matchAll(/:(\w+)/g)].map(([, name = '']) => ({
    ...{name, in: 'path', required: true},
    schema: {type: 'string', pattern: (params?.[name] ?? idPattern).source},
  }))
  const inQuery = Object.entries(query).map(([name, field]) => {
    const {description, ...schema} = convert.request(field)
    return {name, in: 'query', required: !isOptional(field), description, schema, explode: false}
  })
  const refused = Object.entries(refusalHttpStatus).filter(([kind]) => body || !postOnlyRefusals.includes(kind))
  const content = typeof answer === 'string' ? {[answer]: {}} : {'application/json': {schema: convert.answer(answer)}}
  return {
    operationId: buildOperationId(method, path),
    summary,
    tags: [area],
    security: [{token: [area, method === 'POST' ? 'write' : 'read']}],
    parameters: [...inPath, ...inQuery, {$ref: '#/components/parameters/lang'}],
    ...(body && {requestBody: describeBody(body, convert)}),
    responses: {
      [status]: {description: summary, content},
      ...Object.fromEntries(refused.map(([kind, status]) => [status, {$ref: `#/components/responses/${kind}`}])),
    },
  }
}

/** Returns the description as JSON text. */
export async function buildOpenApiDocument({modules, config}: Deps): Promise<string> {
  const operations = await loadOperations(modules)
  const convert = createSchemaConverter()
  const paths: Record<string, Record<string, object>> = {}
  for (const each of operations) {
    const template = each.operation.path.replace(/:(\w+)/g, '{$1}')
    paths[template] = {...paths[template], [each.operation.method.toLowerCase()]: describeOperation(each, convert)}
  }
  const content = {'application/json': {schema: convert.answer(refusal)}}
  const document = {
    openapi: '3.1.0',
    info: {title: 'Mukda', version: '2', description: introduction},
    servers: [{url: config.publicUrl ?? '/'}],
    tags: [...new Set(operations.map(({area}) => area))].map((name) => ({name})),
    paths,
    components: {
      securitySchemes: {
        token: {
          type: 'http',
          scheme: 'bearer',
          description: 'Made on /account/tokens, with the area and access named.',
        },
      },
      parameters: {lang: {name: 'lang', in: 'query', description: 'The language of words.', schema: {enum: langs}}},
      schemas: convert.named,
      responses: Object.fromEntries(
        Object.entries(refusals).map(([kind, description]) => [kind, {description, content}]),
      ),
    },
  }
  return JSON.stringify(document).replaceAll('"#/$defs/', '"#/components/schemas/')
}
