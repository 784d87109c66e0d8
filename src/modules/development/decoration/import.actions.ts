// Imports the decorations that officials received earlier. Each row of the table is one decoration.

import {type Caller, can, type Deps} from '#core'
import {forbidden} from '#lib'
import {buildAllowedValuesMatcher, type ImportTableDefinition} from '#lib/tables'
import {
  createImportRowOfficialFinder,
  decorationNames,
  isOwnPersonnelFile,
  lockDecorations,
  officialIdentityColumns,
  unitDirectory,
} from '#modules/personnel'
import {type ImportHandler, listDifferingFields, readAllRowsOrReject} from '#services/imports'
import {addYears, type Day} from '#thai'
import {field, parseFields} from '#web'
import {buildFieldError} from '#web/fields'
import {loadOfficialSummaries} from '../names.store.ts'
import {loadFirstAppointmentDate} from './decoration.store.ts'
import {decorationsPath} from './decoration.ts'
import {normaliseDecorationName} from './eligibility.ts'

export const decorationImportPath = `${decorationsPath}/import`
export const maxDecorationImportRows = 5000
/** A two-digit year is interpreted as falling within this many years before today. */
const maxCareerYears = 50

const commonSpellings = [
  ['มงกุฎ', 'มงกุฏ'],
  ['จัตุร', 'จตุร'],
  ['ทวีติ', 'ทวิติ'],
  ['ตริตา', 'ตริยา'],
  ['จักรพรรดิ', 'จักรพรรดิ์'],
  ['เหรียญจักร', 'จักร'],
] as const

/** Lists the accepted spellings of a decoration class: its name, its abbreviation, or both in either order. */
function listSpellings(decoration: string): string[] {
  const [name = '', abbreviation = ''] = decoration.split(' ')
  const names = new Set([name])
  for (const [usual, other] of commonSpellings) for (const each of [...names]) names.add(each.replace(usual, other))
  return [abbreviation, ...[...names].flatMap((each) => [each, each + abbreviation, abbreviation + each])].flatMap(
    (each) => [each, `ชั้น${each}`],
  )
}

const tableForm = (today: Day): ImportTableDefinition => ({
  name: 'decorations',
  people: true,
  carriesKeys: true,
  maxRows: maxDecorationImportRows,
  columns: [
    ...officialIdentityColumns,
    {
      field: 'decoration',
      heading: 'ชั้นตรา',
      also: [/^(ชั้น(ตรา)?|(ชื่อ|ชั้น(ตรา)?)?เครื่องราช(อิสริยาภรณ์)?)(ที่ได้รับ)?(พระราชทาน)?(ล่าสุด|สูงสุด)?$/],
      kind: buildAllowedValuesMatcher(
        'decoration',
        decorationNames.map((name) => ({value: name, label: name, also: listSpellings(name)})),
      ),
      needed: true,
    },
    {
      field: 'validFrom',
      heading: 'วันที่ได้รับพระราชทาน',
      also: [/^(วัน(เดือนปี)?|วดป)(ที่)?(ได้รับ)?(พระราชทาน)?$/, 'ได้รับเมื่อ'],
      kind: 'day',
      needed: true,
      fits: (day) => addYears(today, -maxCareerYears) <= day && day <= today,
    },
    {field: 'gazette', heading: 'ราชกิจจานุเบกษา', also: ['ราชกิจจา', 'เล่ม/ตอน'], kind: 'any'},
  ],
})

const rowFields = {decoration: field.text(255), validFrom: field.date(), gazette: field.text(255, {optional: true})}

/**
 * Builds the workbook import of past decorations. A class is granted only once, so a row is a duplicate if the
 * official's file already has that class.
 * @throws Refusal forbidden
 */
export async function buildDecorationsImport(
  {db, keys, clock}: Deps,
  {ability}: Caller,
): Promise<ImportHandler & {form: ImportTableDefinition}> {
  const mayEdit = (unitId = '') => can(ability, 'edit', 'DecorationProposal', {unitId})
  const unit = [...(await unitDirectory(db)).values()].find(({id}) => mayEdit(id))
  if (!unit) throw forbidden()
  const form = tableForm(clock.today())
  return {
    office: {area: 'personnel', unitId: unit.id},
    from: {label: 'decoration.form.import.title', href: decorationImportPath},
    form,
    atOnce: true,
    async take(tx, _, table) {
      const findOfficial = await createImportRowOfficialFinder(tx.db, keys, table.rows, {
        provinceId: unit.provinceId,
        includes: async (id) => mayEdit((await loadOfficialSummaries(tx.db, [id])).get(id)?.unitId),
        unknown: 'decoration.problem.unknown',
      })
      const added = await readAllRowsOrReject(table, form.columns, async (values) => {
        if (!values.decoration && !values.validFrom && !values.gazette)
          return {skipped: buildFieldError('decoration', 'decoration.problem.none')}
        const {decoration, validFrom, gazette} = parseFields(rowFields, values)
        const officialId = await findOfficial(values)
        if (typeof officialId !== 'string') return {unmatched: officialId}
        if (await isOwnPersonnelFile(tx, officialId))
          return {skipped: buildFieldError('name', 'decoration.problem.own')}
        const {entries, addDecoration} = await lockDecorations(tx, keys, officialId)
        const entry = entries.find(({details}) => normaliseDecorationName(String(details.decoration)) === decoration)
        if (entry) return {known: listDifferingFields({validFrom, gazette}, {...entry, ...entry.details})}
        await addDecoration({decoration, validFrom, gazette})
        const enteredOn = await loadFirstAppointmentDate(tx.db, officialId)
        // A decoration dated before the first appointment is imported with a warning, because earlier service elsewhere
        // may explain it.
        const note = {key: 'decoration.note.beforeService', values: {day: enteredOn}}
        return {data: officialId, noted: validFrom < enteredOn ? note : undefined}
      })
      return {location: decorationsPath, flash: {key: 'decoration.form.import.said', values: {count: added.length}}}
    },
  }
}
