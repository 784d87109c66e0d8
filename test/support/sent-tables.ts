// An office that sends tables through their pages, and answers what it is asked.
import type {ExecutionContext} from 'ava'
import fc from 'fast-check'
import type {Role} from '#core'
import {openQuestions, readTable, type TableForm} from '#lib/tables'
import {serve, testDeps} from './app.ts'
import {person} from './people.ts'
import {province} from './province.ts'
import {type CleanTable, cleanTable, type Layout, laidOut, layouts, workbookOf} from './table-forms.ts'

type SentTablesQuery = {column: string; value: string | null; field: {name: string}}
type Seen = {reading: {action: string; form: {version: number}; questions: SentTablesQuery[]}}

export const askedOn = ({reading}: Seen): string[] => reading.questions.map(({column, value}) => value ?? column)

export const fileIn = (table: CleanTable, ...forms: Layout[]): Buffer => workbookOf(laidOut(table, forms))

/** With other words in its headings and cells. */
export const reworded = ({headings, rows}: CleanTable, labels: Record<string, string>): CleanTable => ({
  headings: headings.map((each) => labels[each] ?? each),
  rows: rows.map((cells) => cells.map((each) => labels[String(each)] ?? each)),
})

export async function sendingOffice(t: ExecutionContext, role: Role) {
  const deps = await testDeps(t)
  const {id, units} = await province(deps)
  const {cookie} = await person(deps, {roles: [role], unitId: id('จังหวัดมุกดาหาร')})
  const client = (await serve(t, deps)).as(cookie)
  const page = async (at: string | null) => ({...(await client.getJson(at ?? '')).json(), at})
  const upload = (to: string, bytes: Uint8Array) => client.upload(to, {}, {field: 'file', name: 'ก.xlsx', bytes})
  const send = async (to: string, bytes: Uint8Array) => page((await upload(to, bytes)).location)
  const download = async (path: string) =>
    cleanTable(new Uint8Array(await (await fetch(client.url + path, {headers: {cookie}})).arrayBuffer()))
  /** Answers the first open question. */
  const answer = ({reading: {action, form, questions}}: Seen, value: string) =>
    client.post(action, {version: String(form.version), [questions[0]?.field.name ?? '']: value})
  const answered = async (seen: Seen, value: string) => page((await answer(seen, value)).location)
  return {deps, id, units, client, page, upload, send, download, answer, answered}
}

export function readsAlikeInMixtures<F extends string>(t: ExecutionContext, clean: CleanTable, form: TableForm<F>) {
  function read(forms: Layout[]) {
    const {rows, reading} = readTable(laidOut(clean, forms), form, {today: '2027-01-15'})
    return {rows: rows.map(({values, problems}) => ({values, problems})), asked: openQuestions(reading)}
  }
  const expected = read([])
  for (const forms of fc.sample(fc.subarray([...layouts]), {seed: 2570, numRuns: 60}))
    t.deepEqual(read(forms), expected, forms.join())
}
