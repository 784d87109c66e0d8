// Uploads tables through the import pages and answers the imports' questions.
import type {ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import type {Role} from '#core'
import {type ImportTableDefinition, listUnansweredImportQuestions, readTable} from '#lib/tables'
import {type Client, serve, testDeps} from '../app.ts'
import {
  applyTableLayouts,
  type Layout,
  readCleanTable,
  type TableHeadingsAndRows,
  tableLayouts,
  writeThirdPartyWorkbook,
} from '../formats/table-forms.ts'
import {insertExampleUnits} from '../modules/personnel/province.ts'
import {createTestPerson} from '../people.ts'
import {getPropertyTestRunCount} from '../property-runs.ts'
import {confirmImportPreview, importTable} from './import-table.ts'

type SentTablesQuery = {column: string; value: string | null; field: {name: string}}
type Seen = {reading: {action: string; form: {version: number}; questions: SentTablesQuery[]}}

export const listImportQuestions = ({reading}: Seen): string[] =>
  reading.questions.map(({column, value}) => value ?? column)

export const workbookWithLayouts = (table: TableHeadingsAndRows, ...forms: Layout[]): Buffer =>
  writeThirdPartyWorkbook(applyTableLayouts(table, forms))

/** Returns the table with its headings and cell values replaced according to `labels`. */
export const replaceTableTexts = (
  {headings, rows}: TableHeadingsAndRows,
  labels: Record<string, string>,
): TableHeadingsAndRows => ({
  headings: headings.map((each) => labels[each] ?? each),
  rows: rows.map((cells) => cells.map((each) => labels[String(each)] ?? each)),
})

export async function setUpTableImportOffice(t: ExecutionContext, role: Role) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const {cookie} = await createTestPerson(deps, {roles: [role], unitId: id('จังหวัดมุกดาหาร')})
  const client = (await serve(t, deps)).as(cookie)
  const page = async (at: string | null) => ({...(await client.getJson(at ?? '')).json(), at})
  const upload = (to: string, bytes: Uint8Array) => importTable(client, to, {}, {field: 'file', name: 'ก.xlsx', bytes})
  const send = async (to: string, bytes: Uint8Array) => page((await upload(to, bytes)).location)
  const download = async (path: string) =>
    readCleanTable(new Uint8Array(await (await fetch(client.url + path, {headers: {cookie}})).arrayBuffer()))
  /** Answers the first open question. */
  const answer = ({reading: {action, form, questions}}: Seen, value: string) =>
    client.post(action, {version: String(form.version), [questions[0]?.field.name ?? '']: value})
  const answered = async (seen: Seen, value: string) =>
    page((await confirmImportPreview(client, await answer(seen, value))).location)
  return {deps, id, units, client, page, upload, send, download, answer, answered}
}

export async function assertSameAcrossLayouts<F extends string>(
  t: ExecutionContext,
  clean: TableHeadingsAndRows,
  form: ImportTableDefinition<F>,
) {
  function read(forms: Layout[]) {
    const {rows, reading} = readTable(applyTableLayouts(clean, forms), form, {today: '2027-01-15'})
    return {rows: rows.map(({values, problems}) => ({values, problems})), asked: listUnansweredImportQuestions(reading)}
  }
  const expected = read([])
  for (const forms of await fc.sample(fc.subarray([...tableLayouts]), {
    seed: 2570,
    numRuns: getPropertyTestRunCount(60),
  }))
    t.deepEqual(read(forms), expected, forms.join())
}

/** Sends lines of CSV as a person does, with the hidden fields of the rendered form. */
export async function uploadCsvLines(
  client: Client,
  path: string,
  lines: string[],
  fields: Record<string, string> = {},
) {
  const inputs = (await client.get(path)).text.matchAll(/name="(submission|version|confirmed)" value="(\w+)"/g)
  const hidden = Object.fromEntries(inputs.map(([, name, value]) => [name, value]))
  return client.upload(
    path,
    {...hidden, ...fields},
    {field: 'file', name: 'ก.csv', bytes: Buffer.from(lines.join('\n'))},
  )
}

/**
 * Loads the import preview to which a response redirects. `rows` has the row numbers that the preview mentions, by type
 * of note.
 */
export async function followToImportPreview(
  client: Client,
  {location, status, text}: Awaited<ReturnType<Client['get']>>,
) {
  if (!location) throw new Error(`no preview: ${status} ${text.split('<main')[1]?.replace(/<[^>]*>/g, '')}`)
  const {reading} = (await client.getJson(location)).json()
  const notes: {kind: string; rows: {row: string}[]}[] = reading.notes
  return {
    ...reading,
    html: (await client.get(location)).text,
    rows: Object.fromEntries(notes.map(({kind, rows}) => [kind, rows.map(({row}) => Number(row))])),
    confirm: (answers = {}) => client.post(reading.action, {version: String(reading.form.version), ...answers}),
  }
}

export const uploadAndPreview = async (...sent: Parameters<typeof uploadCsvLines>) =>
  followToImportPreview(sent[0], await uploadCsvLines(...sent))
