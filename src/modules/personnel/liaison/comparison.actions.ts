import {type Caller, can, canSome, type Deps, insertMany, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, encryptFieldText, forbidden, type Keys, newId} from '#lib'
import {formatRowPositions, type ParsedTable} from '#lib/tables'
import {deleteUploadedFile, type ImportHandler, type ImportParameters, type UploadReference} from '#services/imports'
import {fullName} from '#thai'
import {withDerivedEducationLabel} from '../entry/education.ts'
import {nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {isDepartedStatus, leftServiceStatus} from '../official/official-status.ts'
import {loadUnitDirectoryOnDate, type UnitDirectory} from '../unit/unit-directory.ts'
import {loadImportUnits} from '../workbook/import-units.store.ts'
import {findUploaderOffice} from '../workbook/office.ts'
import type {PersonnelImportField} from '../workbook/officials-form.ts'
import {deleteComparisonDifferences, hasDecidedDifferences, listOfficialsToCompare} from './comparison.store.ts'
import {
  buildComparisonImportFormat,
  comparedFields,
  type ExternalOfficialRow,
  listExportDifferences,
  parseExternalOfficialRow,
} from './comparison.ts'
import {comparisonPath, comparisons, comparisonsPath} from './liaison.ts'
import type {ComparisonDifference} from './tables.ts'

export const differenceEncryptionPurpose = 'difference.person'

/**
 * Builds the upload handler that compares the personnel register with an export from a central government HR system
 * (DPIS or SEIS). It changes no personnel file.
 * @throws Refusal `forbidden`
 */
export async function createComparisonUploadHandler(
  deps: Deps,
  {actor, ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler<PersonnelImportField>> {
  if (!canSome(ability, 'edit', 'Comparison')) throw forbidden()
  const office = await findUploaderOffice(deps.db, actor)
  const units = await loadImportUnits(deps.db, (unitId) => can(ability, 'edit', 'Comparison', {unitId}))
  const head = {unitId: office.unitId ?? '', system: about.system ?? '', covers: about.covers ?? ''}
  return {
    office,
    from: {label: 'comparison.add', href: `${comparisonsPath}/new`},
    form: buildComparisonImportFormat(units, deps.clock.today()),
    async take(tx, taken, table) {
      await compare(tx, deps.keys, head, taken, table)
      return {location: comparisonPath(taken.id), flash: {key: 'comparison.said.made'}}
    },
  }
}

type ComparisonHeader = {unitId: string; system: string; covers: string}
type NewDifference = Pick<ComparisonDifference, 'name' | 'about'> & Partial<ComparisonDifference>

const identifyOfficial = (row: OfficialRow) => ({officialId: row.id, unitId: row.unitId, name: fullName(row)})
const formatExportedName = ({values: {title = '', firstName = '', surname = ''}}: ExternalOfficialRow) =>
  fullName({title, firstName, surname})

async function compare(
  tx: Tx,
  keys: Keys,
  head: ComparisonHeader,
  {id, name, again}: UploadReference,
  table: ParsedTable<PersonnelImportField>,
) {
  const before = again ? await clearUndecidedComparison(tx, id) : null
  const directory = await loadUnitDirectoryOnDate(tx.db)
  const registered = await withDerivedEducationLabel(tx.db, await listOfficialsToCompare(tx.db, tx.ability))
  const byIndex = new Map(registered.map((row) => [row.nationalIdIndex, row]))
  const read = table.rows.map(parseExternalOfficialRow).map((theirs) => ({
    theirs,
    ours: theirs.nationalId === null ? undefined : byIndex.get(nationalIdIndex(keys, theirs.nationalId)),
  }))
  const byRow = read.map(({theirs, ours}): NewDifference[] => {
    const {place, problems, values, nationalId} = theirs
    const who = ours ? identifyOfficial(ours) : {name: formatExportedName(theirs)}
    const messages = problems.map(({column, problem, hint}) => ({column, message: problem, hint}))
    const unread: NewDifference = {
      ...who,
      about: 'unread',
      ours: formatRowPositions([place], table.reading.sheets),
      state: 'unread',
    }
    const found = messages.length > 0 ? [{...unread, theirs: JSON.stringify(messages)}] : []
    if (!theirs.sound) return found
    if (ours) return [...found, ...listExportDifferences(ours, values, directory).map((each) => ({...who, ...each}))]
    if (isDepartedStatus(values.status)) return found
    const personSealed = encryptFieldText(keys, differenceEncryptionPurpose, JSON.stringify({...values, nationalId}))
    const there = {theirs: values.positionTitle ?? null, unitId: values.unitId ?? head.unitId}
    return [...found, {...who, ...there, about: 'onlyThere', personSealed}]
  })
  const here = listMissingFromExport(registered, read, head.covers, directory)
  const found = [
    ...byRow.flat(),
    ...here.map((row) => ({...identifyOfficial(row), about: 'onlyHere', ours: row.positionTitle})),
  ]
  const counted = {
    people: read.length,
    alike: byRow.filter((some, at) => some.length === 0 && read[at]?.ours).length,
    compared: JSON.stringify(comparedFields.filter((field) => read.some(({theirs}) => field in theirs.values))),
  }
  if (before) await comparisons.change(tx, before, counted, 'read-again')
  else {
    const {payload} = await comparisons.insert(tx, {...head, ...counted, fileName: name.slice(0, 240)}, id)
    comparisons.tell(tx, {id, ...head}, 'made', payload)
  }
  const blank = {officialId: null, ours: null, theirs: null, personSealed: null, settledOn: null, settledByName: null}
  const usual = {...blank, comparisonId: id, unitId: head.unitId, state: 'open' as const, name: '', about: ''}
  await insertMany(
    tx.db,
    'difference',
    found.map((each, place) => ({...usual, ...each, id: newId(), place})),
  )
}

/**
 * Lists the serving officials who are in Mukda's register but missing from the exported staff list that it is being
 * compared with. Unless `covers` is 'all', only offices and staff categories that appear in that list are checked.
 */
function listMissingFromExport(
  registered: OfficialRow[],
  read: {ours: OfficialRow | undefined}[],
  covers: string,
  units: UnitDirectory,
) {
  const met = new Set(read.flatMap(({ours}) => ours ?? []))
  const officeOf = ({unitId}: OfficialRow) => units.get(unitId)?.officeId
  const offices = new Set([...met].map(officeOf))
  const kinds = new Set([...met].map((row) => row.personnelType))
  const isCovered = (row: OfficialRow) =>
    covers === 'all' || (offices.has(officeOf(row)) && kinds.has(row.personnelType))
  return registered.filter((row) => !met.has(row) && row.status !== leftServiceStatus && isCovered(row))
}

/**
 * Locks a comparison and deletes its differences.
 * @throws Refusal `not-found`, or `conflict` if any difference is already decided
 */
async function clearUndecidedComparison(tx: Tx, id: string) {
  const row = await comparisons.lockForUpdate(tx, id, 'edit', null)
  if (await hasDecidedDifferences(tx.db, id)) throw conflict('comparison.problem.begun')
  await deleteComparisonDifferences(tx.db, id)
  return row
}

/** Deletes a comparison whose file was uploaded by mistake. None of its differences may be decided yet. */
export async function removeComparison(tx: Tx, id: string): Promise<void> {
  await comparisons.remove(tx, await clearUndecidedComparison(tx, id))
  await deleteUploadedFile(tx, id)
}

/**
 * Deletes a comparison of the personnel register with an uploaded file, so that it can be run again. Used when its
 * differences were resolved wrongly. Corrections already made to personnel files remain.
 */
export const comparisonWithdrawal = comparisons.withdrawal({
  action: 'edit',
  version: 'none',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    await deleteComparisonDifferences(tx.db, row.id)
    await comparisons.remove(tx, row, 'removed', {reason})
    await deleteUploadedFile(tx, row.id)
  },
})
