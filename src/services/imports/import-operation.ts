// The operations with which programs import tables. They submit the upload forms, so a table is read in the same way
// whoever sends it.
import {z} from 'zod'
import type {Translate} from '#core'
import {importRowNoteKinds, type TableReadReport} from '#lib/tables'
import {type ApiRequest, formOperation, input, type Operation, output, readOperation} from '#services/api'
import {type ImportConfirmation, listConfirmationRefusals} from './confirmation-check.ts'
import {buildRowNoteViews, countImportedRows, listIgnoredImportColumns} from './row-notes.ts'
import type {TableUploadResult} from './upload/upload.actions.ts'
import {findUploadedTable} from './upload/upload.ts'

const {text} = output

const rowNotes = z
  .object({
    kind: z
      .enum(importRowNoteKinds)
      .describe(
        'Skipped rows: `known` is stored already, `differs` is stored with other values, `unmatched` fits no person or several, `skipped` has another reason. Imported rows: `outside` has a name that is kept as text, `noted` has something to check, `added` lists a new record.',
      ),
    count: z.int().describe('How many rows have this kind of note.'),
    title: text.describe('The kind and the count, in words.'),
    rows: z
      .array(
        z.object({
          row: text.describe('Its number, followed by its sheet if several sheets were read.'),
          name: text.describe('What the row is about.'),
          text: text.nullable().describe('The note, such as the columns that differ.'),
        }),
      )
      .describe('The first 200 rows.'),
    more: z.int().describe('How many rows are not listed.'),
  })
  .meta({id: 'ImportRowNotes'})

const readingFields = {
  unreadColumns: z.array(text).describe('The headings of the columns that were not read.'),
  remarks: z.array(text).describe('How the file was read, such as the rows that were skipped as totals.'),
  notes: z.array(rowNotes).describe('The rows that are skipped or should be checked, by kind.'),
}

const presentReading = (reading: TableReadReport, t: Translate) => ({
  unreadColumns: listIgnoredImportColumns(reading),
  remarks: reading.remarks.map(({problem}) => t(problem.key, problem.values)),
  notes: buildRowNoteViews(reading, t).map(({kind, count, title, rows, more}) => ({kind, count, title, rows, more})),
})

const importResult = z
  .object({
    href: text.describe('The path of the page that shows the records.'),
    imported: z
      .object({
        rowsRead: z.int().describe('How many rows of records the file has.'),
        rowsImported: z.int().describe('How many of them were not skipped.'),
        ...readingFields,
      })
      .nullable()
      .describe('What was imported; null if this `submission` was imported before.'),
  })
  .meta({id: 'ImportResult'})

type Shape = Record<string, z.ZodType>

/** `body` has the upload form's fields other than `file`. The query is passed on to the form. */
type Upload = Pick<Operation, 'path' | 'summary' | 'params'> & {query?: Shape; body?: Shape}

const declareUpload = ({body, ...head}: Upload) => ({
  ...head,
  body: {file: input.file.describe('The table, as a workbook or a text file.'), ...body},
  form: ({ctx}: ApiRequest<Shape>) => ctx.url,
  locate: ({location}: TableUploadResult) => location,
})

/** Declares the POST of an import that has no preview of its own. The table is imported whole or not at all. */
export const importOperation = (upload: Upload): Operation =>
  formOperation({
    ...declareUpload(upload),
    answer: importResult,
    async present({t}, {location, result}) {
      const table = (result as TableUploadResult | undefined)?.imported
      if (!table) return {href: location, imported: null}
      const counts = {rowsRead: table.rows.length, rowsImported: countImportedRows(table)}
      return {href: location, imported: {...counts, ...presentReading(table.reading, t)}}
    },
  })

const rowMessages = z
  .object({
    row: z.int().describe('The number of the row in its sheet.'),
    sheet: text.nullable().describe('Its sheet; null unless several sheets were read.'),
    name: text.describe('What the row is about.'),
    messages: z.array(text).describe('What was found, in words.'),
  })
  .meta({id: 'ImportRowMessages'})

const importPreview = z
  .object({
    id: output.id,
    href: output.href,
    fileName: text.describe('The name of the file.'),
    state: z
      .enum(['previewed', 'applying', 'applied'])
      .describe('No record is changed until it is `applied`. While it is `applying`, read it again later.'),
    version: output.version,
    counts: z
      .object({
        new: z.int().describe('Rows that add a record.'),
        changed: z.int().describe('Rows that change a record.'),
        same: z.int().describe('Rows that change nothing.'),
        refused: z.int().describe('Rows that are left out because of their problems.'),
      })
      .describe('What applying does with the rows.'),
    problems: z.array(rowMessages).describe('The refused rows.'),
    warnings: z.array(rowMessages).describe('The rows to check before applying, such as those that erase a value.'),
    blocked: z.array(text).describe('Why it cannot be applied now, or why applying failed.'),
    ...readingFields,
  })
  .meta({id: 'ImportPreview'})

type Preview = z.output<typeof importPreview>

type RowMessages = {row: number; sheet?: string | undefined; name: string; messages: string[]}

/** What a module knows about one of its previews. `failure` says why the last attempt to apply it failed. */
type LoadedPreview = Pick<Preview, 'href' | 'fileName' | 'state' | 'version' | 'counts'> & {
  problems: RowMessages[]
  warnings?: RowMessages[]
  failure?: string | null
  confirm: ImportConfirmation
}

type PreviewedImport = Upload & {
  /** The path of the preview, which ends in the parameter for its id. */
  previewPath: string
  /** Names the table in the summaries of the other two operations, such as 'positions'. */
  subject: string
  /** @throws Refusal not-found unless the caller may see the preview */
  load(request: ApiRequest, id: string): Promise<LoadedPreview>
}

const presentRows = (rows: readonly RowMessages[]) =>
  rows.flatMap(({row, sheet = null, name, messages}) => (messages.length > 0 ? {row, sheet, name, messages} : []))

/** Declares the three operations of an import with a preview of its own: upload, read the preview, and apply it. */
export function previewedImportOperations({previewPath, subject, load, ...upload}: PreviewedImport): Operation[] {
  const idParameter = String(previewPath.split(':').at(-1))
  const params = upload.params ?? {}

  async function present(request: ApiRequest, id = request.param(idParameter)): Promise<Preview> {
    const {ctx, deps, t} = request
    const {href, fileName, state, version, counts, problems, warnings = [], failure, confirm} = await load(request, id)
    const refusals = state === 'previewed' ? await listConfirmationRefusals(ctx, deps, confirm) : []
    const reading = (await findUploadedTable(deps, id))?.reading
    return {
      ...{id, href, fileName, state, version, counts},
      problems: presentRows(problems),
      warnings: presentRows(warnings),
      blocked: [...new Set([...refusals, ...(failure ? [failure] : [])])],
      // The report is deleted with the uploaded file, after some days.
      ...(reading ? presentReading(reading, t) : {unreadColumns: [], remarks: [], notes: []}),
    }
  }

  return [
    formOperation({
      ...declareUpload(upload),
      answer: importPreview,
      creates: true,
      present: (request, {id}) => present(request, id),
    }),
    readOperation({
      path: previewPath,
      params,
      summary: `Read the preview of an import of ${subject}`,
      answer: importPreview,
      read: (request) => present(request),
    }),
    formOperation({
      path: `${previewPath}/application`,
      params,
      summary: `Apply the preview of an import of ${subject}, without its refused rows`,
      body: {},
      comparesVersion: true,
      answer: importPreview,
      // The answer is the preview, so a path that does not lead to it must be refused before anything is saved.
      form: async (request) => `${(await load(request, request.param(idParameter))).href}/application`,
      locate: (_, {ctx}) => ctx.path.replace(/\/application\/?$/, ''),
      present: (request) => present(request),
    }),
  ]
}
