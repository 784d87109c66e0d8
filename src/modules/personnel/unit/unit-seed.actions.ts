import {type Caller, canSome, type Deps, type Translate, type Tx, transact} from '#core'
import {forbidden, invalid, newId, type Problem} from '#lib'
import type {ImportAnswers, ParsedTable} from '#lib/tables'
import {invalidateAllAbilities} from '#services/accounts'
import {
  addAlreadyExistsRowNote,
  assertTableHasRows,
  buildQuestionViews,
  type ImportHandler,
  listDifferingFields,
  loadSavedImportAnswers,
  matchAnswersToQuestions,
  parseTableFile,
  saveImportAnswers,
} from '#services/imports'
import {createUnitLookup} from '../workbook/unit-lookup.ts'
import {rejectDuplicateAbbreviation} from './unit.actions.ts'
import {allUnits, insertUnits, listChangedUnitStates, unitRows} from './unit.store.ts'
import {type Unit, unitsPath, validateUnitPlacement} from './unit.ts'
import {createRegisteredUnitFinder, normaliseUnitName, parseUnitImportRows, type UnitImportRow} from './unit-table.ts'
import {type UnitImportField, unitImportFormat} from './unit-table-form.ts'

type SeedCounts = {added: number; known: number}

/**
 * Builds the upload handler for a table of units, which is imported completely or not at all.
 * @throws Refusal `forbidden`
 */
export async function createUnitImportHandler(_deps: Deps, {ability}: Caller): Promise<ImportHandler<UnitImportField>> {
  if (!canSome(ability, 'import', 'Unit')) throw forbidden()
  return {
    // The user's answers to import questions are saved for the whole installation (`unitId: null`), because no province
    // exists until units have been imported.
    office: {area: 'personnel', unitId: null},
    from: {label: 'personnel.unit.import.title', href: `${unitsPath}/import`},
    form: unitImportFormat,
    atOnce: true,
    take: async (tx, _, table) => ({
      location: unitsPath,
      flash: {key: 'personnel.unit.said.imported', values: await seedTable(tx, table)},
    }),
  }
}

/**
 * Imports organisational units from a spreadsheet for the command line. If the file needs clarification, such as what a
 * column means, it adds nothing and returns the questions.
 */
export async function importUnits(
  deps: Deps,
  caller: Caller,
  file: {bytes: Uint8Array; answers: ImportAnswers},
  t: Translate,
) {
  const {office} = await createUnitImportHandler(deps, caller)
  const table = await parseTableFile(deps, file.bytes, unitImportFormat, {
    ...(await loadSavedImportAnswers(deps.db, office)),
    ...file.answers,
  })
  const answered = matchAnswersToQuestions(file.answers, table.reading)
  const questions = buildQuestionViews(table.reading, t)
  const warnings = table.reading.remarks.map(({problem}) => ({problem: t(problem.key, problem.values)}))
  if (questions.length > 0) return {added: 0, known: 0, questions, warnings}
  assertTableHasRows(table)
  return transact(deps, caller, async (tx) => {
    await saveImportAnswers(tx, office, answered)
    return {...(await seedTable(tx, table)), questions, warnings}
  })
}

type OnKnown = (row: UnitImportRow, differing: string[]) => void

const seedTable = async (tx: Tx, table: ParsedTable<UnitImportField>): Promise<SeedCounts> =>
  seedUnits(tx, parseUnitImportRows(table, await allUnits(tx.db)), ({name, parent}, differing) => {
    const row = table.rows.find(({values}) => values.name === name && (values.parent || null) === parent)
    addAlreadyExistsRowNote(table.reading, {place: row?.place ?? 0, name}, unitImportFormat.columns, differing)
  })

/**
 * Creates the units of an imported table that do not exist yet, with no start date. Existing units are unchanged, so
 * importing the same table again changes nothing.
 * @throws Refusal forbidden; invalid with all validation errors.
 */
export async function seedUnits(tx: Tx, rows: readonly UnitImportRow[], onKnown?: OnKnown): Promise<SeedCounts> {
  tx.require('import', 'Unit', {})
  const known = await allUnits(tx.db)
  const {added, problems} = planUnits(known, await listChangedUnitStates(tx.db), rows, onKnown)
  if (problems.length > 0) throw invalid(problems)
  if (added.length === 0) return {added: 0, known: rows.length}
  await rejectDuplicateAbbreviation(insertUnits(tx.db, added, tx.now))
  await invalidateAllAbilities(tx)
  for (const unit of added) unitRows.tell(tx, unit, 'opened', {unitId: unit.id, after: unitRows.fieldsOf(unit)})
  return {added: added.length, known: rows.length - added.length}
}

/**
 * Matches each imported row to an existing unit by its parent unit and its name, ignoring differences in formatting.
 * Unit names are unique only within one parent. A former name or parent matches too, so that a table from before a renaming, move or merger opens no unit twice.
 */
function planUnits(
  known: readonly Unit[],
  history: readonly (Pick<Unit, 'name' | 'parentId'> & {unitId: string})[],
  rows: readonly UnitImportRow[],
  onKnown?: OnKnown,
) {
  const byId = new Map(known.map((unit) => [unit.id, unit]))
  const places = [...history, ...known.map((unit) => ({...unit, unitId: unit.id}))]
  const byPlace = new Map(
    places.map(({unitId, parentId, name}) => [`${parentId} ${normaliseUnitName(name)}`, byId.get(unitId)]),
  )
  // Units can be keyed by name here, because a name that another row refers to has been validated as unique in the
  // table.
  const named = new Map<string, Unit>()
  const lookup = createUnitLookup(known.filter(({closedOn}) => closedOn === null))
  const inRegister = createRegisteredUnitFinder(known)
  const unitCalled = (name: string) => named.get(normaliseUnitName(name)) ?? inRegister(name)[0]
  const added: {line: UnitImportRow; unit: Unit}[] = []
  for (const row of rows) {
    const parent = row.parent === null ? null : (unitCalled(row.parent) ?? null)
    const called = lookup.named(row.name).find(({parentId, kind}) => parentId === parent?.id && kind === row.kind)
    const found =
      byPlace.get(`${parent?.id ?? null} ${normaliseUnitName(row.name)}`) ?? known.find(({id}) => id === called?.id)
    const unit = found ?? newUnit(row, parent)
    named.set(normaliseUnitName(row.name), unit)
    const cells = {...row, name: null, reports_to: row.reportsTo && (unitCalled(row.reportsTo)?.id ?? row.reportsTo)}
    if (found) onKnown?.(row, listDifferingFields(cells, {...found, reports_to: found.reportsToId}))
    else added.push({line: row, unit})
  }
  for (const {line, unit} of added)
    if (line.reportsTo !== null) unit.reportsToId = unitCalled(line.reportsTo)?.id ?? unit.reportsToId
  const units = added.map(({unit}) => unit)
  return {added: units, problems: validateNewUnits(known, units)}
}

function newUnit({name, abbreviation, ministry, kind}: UnitImportRow, parent: Unit | null): Unit {
  const id = newId()
  return {
    id,
    name,
    abbreviation,
    parentId: parent?.id ?? null,
    reportsToId: parent?.id ?? null,
    provinceId: parent?.provinceId ?? id,
    ministry,
    kind,
    openedOn: null,
    closedOn: null,
    version: 1,
  }
}

/**
 * Validates imported units. A province must have no parent, and every other unit must have a valid one. Abbreviations
 * must not already be in use.
 */
function validateNewUnits(known: readonly Unit[], added: readonly Unit[]): Problem[] {
  const all = [...known, ...added]
  const taken = new Map(
    known.flatMap(({abbreviation, id}) => (abbreviation ? [[normaliseUnitName(abbreviation), id]] : [])),
  )
  return added.flatMap((unit) => {
    const {name, abbreviation} = unit
    const wrong = (reason: string): Problem => ({
      field: '',
      message: {key: `personnel.unit.import.${reason}`, values: {name, abbreviation: abbreviation ?? ''}},
    })
    if ((unit.parentId === null) !== (unit.kind === 'province')) return [wrong('rootIsProvince')]
    if (abbreviation && taken.has(normaliseUnitName(abbreviation))) return [wrong('abbreviationTaken')]
    if (unit.parentId === null) return []
    const here = validateUnitPlacement(
      all.filter((each) => each.id !== unit.id),
      unit,
      unit,
    )
    return here.some(({message}) => message.key === 'personnel.unit.auditReportsToGovernor')
      ? [wrong('auditReportsToGovernor')]
      : here.map(() => wrong('placeUnknown'))
  })
}
