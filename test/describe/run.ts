// Writes what each route answers and takes, from the types of the source: `npm run describe`. With `--check` it fails
// if that changed anything.
import {hash} from 'node:crypto'
import {readFileSync, writeFileSync} from 'node:fs'
import {resolve} from 'node:path'
import type {Node} from 'typescript/unstable/ast'
import {API} from 'typescript/unstable/sync'
import {openDatabase} from '#core'
import {allRoutes, typedFile} from '#services/api/description.ts'
import {depsOn} from '../support/app.ts'
import {argumentsOn, definedBy, read, seeker, shown} from './calls.ts'
import {anyOf, type Schema, schemasBy} from './schemas.ts'

const db = openDatabase('sqlite::memory:')
const declared = new Set<string>()
const stacks = await definedBy(async () => {
  for (const {path, form} of await allRoutes(depsOn(db))) if (form?.takes) declared.add(`POST ${path}`)
})
await db.destroy()

const api = new API({cwd: process.cwd()})
const [project] = api.updateSnapshot({openProjects: [resolve('tsconfig.json')]}).getProjects()
if (!project) throw new Error('no project')
const {schemaOf, formOf} = schemasBy(project.checker)
const pages = seeker(project, shown)
const forms = seeker(project, read)
const typesAt = (nodes: Node[]) => project.checker.getTypeAtLocation(nodes).filter((type) => type !== undefined)
const saysSomething = (schema: Schema) => Object.keys(schema).length > 0

function fieldsTaken({found, handed}: ReturnType<typeof forms>): Schema[] {
  const direct = typesAt(found).map(formOf)
  // a function that serves several forms is handed the schema
  return [...direct, ...(direct.every(saysSomething) ? [] : typesAt(handed()).map(formOf))].filter(saysSomething)
}

const routes: [string, Schema][] = []
for (const address of [...stacks.keys()].filter((each) => !declared.has(each)).sort()) {
  const roots = argumentsOn(project, stacks.get(address) ?? [])
  const all = address.startsWith('GET') ? typesAt(pages(roots).found).map(schemaOf) : fieldsTaken(forms(roots))
  if (all.length > 0) routes.push([address, anyOf(all)])
}
api.close()

const isObject = (value: Schema | null) => value?.type === 'object' && value.properties !== undefined

/** Objects that occur more than once, with the name of the first field that holds them. */
const met = new Map<string, {name: string; times: number}>()
function count(schema: Schema, field: string): void {
  if (isObject(schema)) {
    const text = JSON.stringify(schema)
    const it = met.get(text) ?? {name: `${field}-${hash('sha256', text).slice(0, 6)}`, times: 0}
    met.set(text, it)
    if (it.times++ > 0) return
  }
  for (const [name, each] of Object.entries(schema.properties ?? {})) count(each, name.replace(/\W/g, ''))
  for (const each of [schema.items, schema.additionalProperties, ...(schema.anyOf ?? [])]) if (each) count(each, field)
}
for (const [address, schema] of routes) if (address.startsWith('GET')) count(schema, 'page')

const line = (name: string, schema: Schema) =>
  JSON.stringify([name, schema], (_key, value) => {
    const it = isObject(value) && (value !== schema || name.includes(' ')) && met.get(JSON.stringify(value))
    return it && it.times > 1 ? {$ref: `#/components/schemas/${it.name}`} : value
  })

const shared = [...met].flatMap(([text, {name, times}]) => (times > 1 ? line(name, JSON.parse(text)) : []))
const made = `${[...routes.map(([address, schema]) => line(address, schema)), ...shared.sort()].join('\n')}\n`
if (made !== readFileSync(typedFile, 'utf8')) {
  if (!process.env.CI) writeFileSync(typedFile, made)
  if (process.argv.includes('--check')) throw new Error('src/services/api/typed.jsonl was written anew: commit it')
}
