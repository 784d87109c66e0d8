// Exports a tick sheet as a workbook and imports it again. The workbook is always in Thai, so that any user can upload
// a file that another user exported.
import {hash} from 'node:crypto'
import {type Caller, can, type Deps, translator} from '#core'
import {forbidden, invalidField, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import type {Column, TableRow} from '#lib/tables'
import {type ImportHandler, type ImportParameters, readAllRowsOrReject} from '#services/imports'
import {field, parseFields} from '#web'
import {optionalText} from '#web/fields'
import {maxSampleItems} from '../../fieldwork/paper/sample.ts'
import {visibleWorkingPaper} from '../../fieldwork/paper/working-paper.store.ts'
import {tickSheetPath} from '../../fieldwork/paper/working-paper.ts'
import {lockTickSheet, saveSampleItemResults} from './tick-sheet.actions.ts'
import {buildSampleItemFields, formatCheckFieldName, getSampleItemFormValues} from './tick-sheet.fields.ts'
import {
  findTickSheet,
  getItemBookValue,
  getSampleItemResult,
  type SampleExamination,
  type TickMark,
  type TickSheet,
  type TickSheetItem,
  tickMarks,
} from './tick-sheet.ts'

const t = translator('th')

const spellings: Record<TickMark, RegExp> = {
  pass: /^(ผ่าน|ถูก|ถูกต้อง|ใช่|[✓✔√/]|pass|yes|y|ok)$/i,
  fail: /^(ไม่ ?(ผ่าน|ถูก|ถูกต้อง|ใช่)|ผิด|[✗✘×x]|fail|no|n)$/i,
  na: /^(ไม่ ?เกี่ยวข้อง|n\/?a)$/i,
}

const markInCell = field.hidden(
  optionalText(500)
    .transform((text) => text && tickMarks.find((mark) => spellings[mark].test(text)))
    .refine((mark) => mark !== undefined, 'sampling.problem.mark'),
)

const column = (name: string, kind: Column['kind']): Column => ({
  field: name,
  heading: t(`sampling.field.${name}`),
  kind,
})

const inputColumns = ({checks, measure}: TickSheet): Column[] => [
  ...checks.map((check, at): Column => {
    const heading = `${t('sampling.check', {number: at + 1})} ${check}`
    return {field: formatCheckFieldName(at), heading, kind: 'any'}
  }),
  ...(measure === 'monetary' ? [column('book', 'money'), column('audited', 'money')] : []),
  column('note', 'any'),
]

const codeColumn: Column = {...column('code', 'text'), needed: true, key: true}

const digest = (value: unknown) => hash('sha256', JSON.stringify(value)).slice(0, 8)

/**
 * Builds the code that identifies a sampled item's row in an exported workbook, so that users can reorder the rows
 * before importing it again. The code includes a hash of the working paper's ID and the sheet's checks. A workbook
 * exported from a different sheet is therefore rejected.
 */
const itemCode = (paperId: string, {key, checks}: TickSheet, {number, cells}: TickSheetItem) =>
  `R${number}x${digest([paperId, key, checks, cells])}`

const omitEmptyValues = (values: object) =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== null && value !== false))

/** Writes a tick sheet as a workbook. The sample must have been loaded in Thai. */
export function writeTickSheetWorkbook(paperId: string, {sample, sheet}: SampleExamination): Promise<Uint8Array> {
  const inputs = inputColumns(sheet).map(({heading}) => heading)
  const rows = sample.items.map((item) => {
    const tick = getSampleItemResult(sheet, item)
    const amounts = sheet.measure === 'monetary' ? [getItemBookValue(sheet, item), tick.audited] : []
    return [
      item.place,
      ...item.cells,
      ...tick.marks.map((mark) => mark && t(`sampling.mark.${mark}`)),
      ...amounts.map((satang) => satang && satang / 100),
      tick.note,
      `${itemCode(paperId, sheet, item)}v${digest(tick)}`,
      item.place === 1 ? t('sampling.workbook.how') : null,
    ]
  })
  const headings = [
    t('paper.sample.heading.order'),
    ...sample.headings,
    ...inputs,
    codeColumn.heading,
    t('sampling.workbook.howHeading'),
  ]
  const widths = [
    6,
    ...sample.headings.map((_, at) =>
      Math.min(45, Math.max(16, ...sample.items.map(({cells}) => cells[at]?.length ?? 0))),
    ),
  ]
  return writeWorkbook({sheet: t('sampling.sheet'), headings, widths, rows})
}

/**
 * Parses the non-empty cells of a workbook row as values of the item's fields.
 * @throws Refusal invalid
 */
function readRow(sheet: TickSheet, item: TickSheetItem, values: TableRow['values']) {
  const checks = Object.fromEntries(sheet.checks.map((_, at) => [formatCheckFieldName(at), markInCell]))
  return omitEmptyValues(parseFields({...buildSampleItemFields(sheet, item), ...checks}, values))
}

/**
 * Defines the import of a filled-in tick sheet workbook. Either all rows are imported or none, and an empty cell keeps
 * the stored value.
 * @throws Refusal not-found, forbidden
 */
export async function createTickSheetImportHandler(
  {db}: Deps,
  {ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler> {
  const {engagementId = '', paperId = '', key = ''} = about
  const paper = await visibleWorkingPaper(db, ability, engagementId, paperId)
  const current = paper && findTickSheet(paper, key)
  if (!paper || !current) throw notFound()
  if (!can(ability, 'work', 'WorkingPaper', paper)) throw forbidden()
  const columns = [codeColumn, ...inputColumns(current)]
  return {
    office: {area: 'audit', unitId: paper.unitId},
    from: {label: 'sampling.form.import.title', href: `${tickSheetPath(paper, key)}/import`},
    form: {name: `ticks:${digest(current.checks)}`, columns, maxRows: maxSampleItems},
    atOnce: true,
    async take(tx, _, table) {
      const locked = await lockTickSheet(tx, {engagementId, paperId, key}, null)
      const {sample, sheet} = locked
      const unseen = new Map(sample.items.map((item) => [itemCode(paperId, sheet, item), item]))
      if (!table.rows.some(({values}) => unseen.has(values.code?.split('v')[0] ?? '')))
        throw invalidField('file', 'sampling.problem.otherFile')
      const rows = await readAllRowsOrReject(table, columns, (values) => {
        const [code = '', exported] = (values.code ?? '').split('v')
        const item = unseen.get(code)
        if (!item) throw invalidField('code', 'sampling.problem.otherRow')
        unseen.delete(code)
        const input = readRow(sheet, item, values)
        const stored = omitEmptyValues(getSampleItemFormValues(sheet, item))
        const overwrites = Object.keys(input).find((name) => name in stored && stored[name] !== input[name])
        // An old file must not overwrite results that were recorded after it was exported.
        if (overwrites && exported !== digest(getSampleItemResult(sheet, item)))
          throw invalidField(overwrites, 'sampling.problem.changedSince')
        if (Object.keys(input).every((name) => stored[name] === input[name])) return {known: true}
        return {data: {...input, key: String(item.number)}}
      })
      const changed = await saveSampleItemResults(tx, locked, rows)
      return {location: tickSheetPath(paper, key), flash: {key: 'sampling.saved', values: {changed}}}
    },
  }
}
