import test from 'ava'
import {z} from 'zod'
import {type Client, serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Schema = {description?: string; properties?: Record<string, Schema>; items?: Schema; anyOf?: Schema[]}
type Parameter = {name: string; schema?: {enum?: string[]}}

const accounts = [
  'governor',
  'chief-auditor',
  'hr-head',
  'unit-head',
  'secretary',
  'member',
  'centre-head',
  'centre-officer',
]

/** Lists a schema's fields at every depth, each with a path such as `.items.rule.id`. */
const describedIn = ({properties = {}, items, anyOf = []}: Schema, above = ''): [string, Schema][] => [
  ...[...anyOf, ...(items ? [items] : [])].flatMap((each) => describedIn(each, above)),
  ...Object.entries(properties).flatMap(([name, each]): [string, Schema][] => [
    [`${above}.${name}`, each],
    ...describedIn(each, `${above}.${name}`),
  ]),
]

/**
 * Lists the field paths in a response. Only `items` is descended into, because the inner fields of layout data are not
 * documented.
 */
function fieldsIn(value: unknown, above = ''): string[] {
  if (value === null || typeof value !== 'object' || !/^$|^\.items/.test(above)) return []
  if (Array.isArray(value)) return value.flatMap((each) => fieldsIn(each, above))
  return Object.entries(value).flatMap(([name, each]) => [`${above}.${name}`, ...fieldsIn(each, `${above}.${name}`)])
}

onceOf(test)(
  'for every role, the main lists return exactly the documented fields, and each field has a description',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const nobody = await serve(t, deps)
    const {paths} = (await nobody.get('/api/openapi.json')).json()
    const clients = new Map<string, Client>()
    for (const account of accounts) clients.set(account, await signedInClient(deps, nobody, account))
    const wrong = new Set<string>()
    for (const path of Object.keys(paths).filter((path) => paths[path].get?.tags.includes('lists'))) {
      const {responses, parameters} = paths[path].get
      const {schema} = responses[200].content['application/json']
      const shape = z.fromJSONSchema(schema)
      const filters = (parameters as Parameter[])
        .filter(({name}) => /^(state|status|outcome)$/.test(name))
        .flatMap(({name, schema}) => schema?.enum?.map((value) => `${name}=${encodeURIComponent(value)}`) ?? [])
      let readers = 0
      const answered = new Set<string>()
      for (const [account, client] of clients) {
        if ([403, 404].includes((await client.getJson(path)).status)) continue
        readers++
        for (const query of ['lang=en', 'q=zzz', 'asOf=2020-01-01', ...filters]) {
          const page = (await client.getJson(`${path}?${query}`)).json()
          for (const issue of shape.safeParse(page).error?.issues ?? [])
            wrong.add(`${path} ${issue.path.join('.')} for ${account}: ${issue.message}`)
          for (const name of fieldsIn(page)) answered.add(name)
        }
      }
      if (readers < 2) wrong.add(`${path} was read in ${readers} roles`)
      for (const [name, {description}] of describedIn(schema)) {
        if (!description) wrong.add(`${path} ${name} has no meaning`)
        if (!answered.delete(name)) wrong.add(`${path} ${name} is never answered`)
      }
      for (const name of answered) wrong.add(`${path} ${name} is not described`)
    }
    t.deepEqual([...wrong], [])
  },
)
