// Checks every list that the description holds, so that a new list needs no test of its own for these.
import test, {type ExecutionContext} from 'ava'
import {pluckIds} from '#lib'
import {decryptPetitionerIdentity} from '#modules/damrongtham/matter/petitioner.ts'
import {tryDecryptNationalId} from '#modules/personnel'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {createApiClient, readAllPages} from '../../support/services/tokens.ts'

const once = onceOf(test)

type Parameter = {name?: string; required?: boolean; schema?: {enum?: string[]; items?: {enum?: string[]}}}
type Described = {get?: {tags: string[]; parameters: Parameter[]; responses: object}}

const readers = {
  personnel: 'hr-head',
  compliance: 'hr-head',
  audit: 'chief-auditor',
  committee: 'secretary',
  performance: 'hr-head',
  damrongtham: 'centre-head',
  duties: 'hr-head',
} as const

async function openProvince(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const paths: Record<string, Described> = (await nobody.get('/api/openapi.json')).json().paths
  const as = async (account: Parameters<typeof signedInClient>[2]) =>
    createApiClient(await signedInClient(deps, nobody, account), {access: 'read'})
  const lists = Object.entries(paths).flatMap(([path, {get}]) =>
    get && !path.includes('{') && get.parameters.some(({name}) => name === 'skip')
      ? {path, parameters: get.parameters, reader: readers[get.tags[0] as keyof typeof readers]}
      : [],
  )
  t.true(lists.length > 0)
  return {deps, nobody, paths, lists, as}
}

const idsOf = (pages: {items: {id: string}[]}[]) => pages.flatMap(({items}) => pluckIds(items))

once('every list gives each record once over its pages, in any order, and counts what it lists', async (t) => {
  const {lists, as} = await openProvince(t)
  for (const {path, parameters, reader} of lists) {
    const program = await as(reader)
    const pages = await readAllPages(program, path)
    const ids = idsOf(pages)
    t.true(ids.length > 0, path)
    t.deepEqual([new Set(ids).size, pages[0].total ?? ids.length], [ids.length, ids.length], path)
    const {sort, countBy} = Object.fromEntries(parameters.map(({name, schema}) => [name, schema]))
    if (sort) t.deepEqual(idsOf(await readAllPages(program, `${path}?sort=${sort.enum[1]}`)).sort(), ids.sort(), path)
    for (const name of sort?.enum.filter((each: string) => each.startsWith('-')) ?? [])
      t.is((await program.get(`${path}?sort=${name}`)).json().total, ids.length, `${path} sorted by ${name}`)
    for (const name of countBy?.items.enum ?? []) {
      const {lines, total} = (await program.get(`${path}?countBy=${name}`)).json().counts
      const {total: selected} = (await program.get(lines[0].href)).json()
      t.deepEqual([total.count, selected], [ids.length, lines[0].count], `${path} counted by ${name}`)
    }
  }
})

const listCellNames = (parameters: Parameter[]) => parameters.find(({name}) => name === 'columns')?.schema?.items?.enum

once('the cells of every list hold what its page shows in the same columns', async (t) => {
  const {deps, nobody, lists, as} = await openProvince(t)
  const withCells = lists.filter(({parameters}) => listCellNames(parameters))
  t.true(withCells.length >= 10)
  for (const {path, parameters, reader} of withCells) {
    const program = await as(reader)
    const person = await signedInClient(deps, nobody, reader)
    t.like((await program.get(path)).json(), {columns: {length: 0}, items: {0: {cells: {length: 0}}}}, path)
    for (const name of listCellNames(parameters) ?? []) {
      const address = `${path}?columns=${name}`
      const items = (await readAllPages(program, address)).flatMap((page) => page.items)
      const cells = new Map(items.map(({id, cells: [cell]}) => [id, cell]))
      const rows = (await person.getJson(address)).json().items.filter(({id}: {id: string}) => cells.has(id))
      t.true(rows.length > 0, address)
      for (const row of rows) {
        const {value, text} = cells.get(row.id)
        const onPage = row[name]
        const inApi = typeof onPage === 'number' && name === 'salary' ? value * 100 : value
        // The page names a work group together with its office.
        t.true(
          onPage === inApi || onPage === text || (name === 'unit' && onPage.includes(text)),
          `${address}: ${onPage}, ${text}`,
        )
      }
    }
  }
})

once(
  'every list refuses an unknown or repeated parameter and an unknown value, and takes each described value',
  async (t) => {
    const {lists, as} = await openProvince(t)
    for (const {path, parameters, reader} of lists) {
      const program = await as(reader)
      const refused = async (query: string) => (await program.get(`${path}?lang=en&${query}`)).json().error?.fields
      t.deepEqual(await refused('skipp=1'), {skipp: 'This name is unknown. Did you mean “skip”?'}, path)
      t.deepEqual(await refused('skip=0&skip=1'), {skip: 'Send this parameter only once.'}, path)
      for (const {name = '', schema} of parameters) {
        if (['after', 'before', 'afterChange'].includes(name))
          t.deepEqual(Object.keys((await refused(`${name}=${'x'.repeat(60)}`)) ?? {}), [name], path)
        if (name.startsWith('from.')) t.is(await refused(`${name}=2026-10-01`), undefined, `${path} ${name}`)
        if (!schema?.enum || name === 'sort') continue
        t.deepEqual(Object.keys((await refused(`${name}=no-such-value`)) ?? {}), [name], path)
        for (const value of schema.enum.slice(0, 6))
          t.is(await refused(`${name}=${encodeURIComponent(value)}`), undefined, `${path} ${name}=${value}`)
      }
    }
  },
)

once('with an early `changedSince`, a list gives all its records, and with a later one none', async (t) => {
  const {deps, lists, as} = await openProvince(t)
  const changing = lists.filter(({parameters}) => parameters.some(({name}) => name === 'changedSince'))
  t.true(changing.length > 0)
  for (const {path, reader} of changing) {
    const program = await as(reader)
    const copy = await readAllPages(program, `${path}?changedSince=2000-01-01`)
    const copied = new Set(idsOf(copy))
    const missing = idsOf(await readAllPages(program, path)).filter((id) => !copied.has(id))
    t.deepEqual(missing, [], path)
    t.true(copy.every(({nextChangedSince}) => nextChangedSince === copy[0].nextChangedSince))
    t.true(copy[0].nextChangedSince < deps.clock.now())
    t.false((await program.get(`${path}?changedSince=${copy[0].nextChangedSince}`)).json().isFullCopy, path)
    t.like((await program.get(`${path}?changedSince=2099-01-01T07:00:00+07:00`)).json(), {items: [], removed: []})
    for (const wrong of ['yesterday', '2027-01-01T10:00', '2570-01-01', '2027-02-30'])
      t.deepEqual(Object.keys((await program.get(`${path}?changedSince=${wrong}`)).json().error.fields), [
        'changedSince',
      ])
  }
})

once(
  'no list, and no record that it leads to, shows a disciplinary case, a national ID or a petitioner’s name',
  async (t) => {
    const {deps, nobody, paths, lists, as} = await openProvince(t)
    const {db, keys} = deps
    const secrets = [
      ...pluckIds(await db.selectFrom('docket').select('id').execute()),
      ...pluckIds(await db.selectFrom('docketStep').select('id').execute()),
      ...(await db.selectFrom('official').selectAll().execute()).map((row) => tryDecryptNationalId(keys, row)),
      ...(await db.selectFrom('petitioner').selectAll().execute()).map(
        (row) => decryptPetitionerIdentity(keys, row)?.name,
      ),
    ]
    const secret = new RegExp(secrets.filter(Boolean).join('|'))
    t.regex((await (await signedInClient(deps, nobody, 'hr-head')).getJson('/integrity/cases')).text, secret)
    for (const account of ['hr-head', 'governor', 'secretary', 'centre-head', 'chief-auditor', 'member'] as const) {
      const program = await as(account)
      let opened = 0
      for (const {path, parameters} of lists) {
        const {status} = await program.get(path)
        t.true([200, 403, 404].includes(status), `${path} for ${account}`)
        if (status !== 200) continue
        const pages = await readAllPages(program, path)
        t.notRegex(JSON.stringify(pages), secret, path)
        t.notRegex((await program.get(`${path}?columns=${listCellNames(parameters) ?? ''}`)).text, secret, path)
        for (const id of paths[`${path}/{id}`]?.get ? idsOf(pages).slice(0, 12) : []) {
          const record = await program.get(`${path}/${id}`)
          t.deepEqual([record.status, secret.exec(record.text)?.[0]], [200, undefined], `${path}/${id} for ${account}`)
          opened++
        }
      }
      t.true(opened > 0, account)
    }
  },
)
