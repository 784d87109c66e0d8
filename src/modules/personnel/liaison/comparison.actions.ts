import {type Caller, can, canSome, type Deps, insertMany, type Reasoned, type Tx} from '#core'
import {conflict, forbidden, type Keys, newId, seal} from '#lib'
import {rowsNamed, type Table} from '#lib/tables'
import {type About, dropTable, type Intake, type Taken} from '#services/imports'
import {fullName} from '#thai'
import {withEducation} from '../entry/education.ts'
import {nationalIdIndex, type OfficialRow} from '../official/official-row.ts'
import {isGone, leftService} from '../official/official-status.ts'
import {allUnits} from '../unit/unit.store.ts'
import {type Directory, directoryOn} from '../unit/unit-directory.ts'
import {officeOfSender} from '../workbook/office.ts'
import type {TableField} from '../workbook/officials-form.ts'
import {unitsFor} from '../workbook/unit-words.ts'
import {dropDifferences, editableOfficials, isBegun} from './comparison.store.ts'
import {comparedFields, differencesOf, exportForm, readTheirs, type Theirs} from './comparison.ts'
import {comparisonPath, comparisons, comparisonsPath} from './liaison.ts'
import type {Difference} from './tables.ts'

export const sealedPerson = 'difference.person'

/**
 * Builds the upload handler that compares a DPIS or SEIS export with the register. It changes no personnel file.
 * @throws Refusal `forbidden`
 */
export async function exportIntake(deps: Deps, {actor, ability}: Caller, about: About): Promise<Intake<TableField>> {
  if (!canSome(ability, 'edit', 'Comparison')) throw forbidden()
  const office = await officeOfSender(deps.db, actor)
  const units = unitsFor(await allUnits(deps.db), (unitId) => can(ability, 'edit', 'Comparison', {unitId}))
  const head = {unitId: office.unitId ?? '', system: about.system ?? '', covers: about.covers ?? ''}
  return {
    office,
    from: {label: 'comparison.add', href: `${comparisonsPath}/new`},
    form: exportForm(units, deps.clock.today()),
    async take(tx, taken, table) {
      await compare(tx, deps.keys, head, taken, table)
      return {location: comparisonPath(taken.id), flash: {key: 'comparison.said.made'}}
    },
  }
}

type Head = {unitId: string; system: string; covers: string}
type Found = Pick<Difference, 'name' | 'about'> & Partial<Difference>

const whoIs = (row: OfficialRow) => ({officialId: row.id, unitId: row.unitId, name: fullName(row)})
const nameIn = ({values: {title = '', firstName = '', surname = ''}}: Theirs) => fullName({title, firstName, surname})

async function compare(tx: Tx, keys: Keys, head: Head, {id, name, again}: Taken, table: Table<TableField>) {
  const before = again ? await untouched(tx, id) : null
  const directory = await directoryOn(tx.db)
  const registered = await withEducation(tx.db, await editableOfficials(tx.db, tx.ability))
  const byIndex = new Map(registered.map((row) => [row.nationalIdIndex, row]))
  const read = table.rows.map(readTheirs).map((theirs) => ({
    theirs,
    ours: theirs.nationalId === null ? undefined : byIndex.get(nationalIdIndex(keys, theirs.nationalId)),
  }))
  const byRow = read.map(({theirs, ours}): Found[] => {
    const {place, problems, values, nationalId} = theirs
    const who = ours ? whoIs(ours) : {name: nameIn(theirs)}
    const messages = problems.map(({column, problem, hint}) => ({column, message: problem, hint}))
    const unread: Found = {...who, about: 'unread', ours: rowsNamed([place], table.reading.sheets), state: 'unread'}
    const found = messages.length > 0 ? [{...unread, theirs: JSON.stringify(messages)}] : []
    if (!theirs.sound) return found
    if (ours) return [...found, ...differencesOf(ours, values, directory).map((each) => ({...who, ...each}))]
    if (isGone(values.status)) return found
    const personSealed = seal(keys, sealedPerson, JSON.stringify({...values, nationalId}))
    const there = {theirs: values.positionTitle ?? null, unitId: values.unitId ?? head.unitId}
    return [...found, {...who, ...there, about: 'onlyThere', personSealed}]
  })
  const here = onlyHere(registered, read, head.covers, directory)
  const found = [...byRow.flat(), ...here.map((row) => ({...whoIs(row), about: 'onlyHere', ours: row.positionTitle}))]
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

/** Lists the serving officials whom the export should contain but does not. */
function onlyHere(
  registered: OfficialRow[],
  read: {ours: OfficialRow | undefined}[],
  covers: string,
  units: Directory,
) {
  const met = new Set(read.flatMap(({ours}) => ours ?? []))
  const officeOf = ({unitId}: OfficialRow) => units.get(unitId)?.officeId
  const offices = new Set([...met].map(officeOf))
  const kinds = new Set([...met].map((row) => row.personnelType))
  const isCovered = (row: OfficialRow) =>
    covers === 'all' || (offices.has(officeOf(row)) && kinds.has(row.personnelType))
  return registered.filter((row) => !met.has(row) && row.status !== leftService && isCovered(row))
}

/**
 * Locks a comparison and deletes its differences.
 * @throws Refusal `not-found`, or `conflict` if any difference is already decided
 */
async function untouched(tx: Tx, id: string) {
  const row = await comparisons.lockForUpdate(tx, id, 'edit', null)
  if (await isBegun(tx.db, id)) throw conflict('comparison.problem.begun')
  await dropDifferences(tx.db, id)
  return row
}

/** Deletes a comparison whose file was uploaded by mistake. None of its differences may be decided yet. */
export async function removeComparison(tx: Tx, id: string): Promise<void> {
  await comparisons.remove(tx, await untouched(tx, id))
  await dropTable(tx, id)
}

/**
 * Withdraws a comparison whose differences were decided wrongly, so that it can be repeated. Corrections already made
 * to personnel files remain.
 */
export const comparisonWithdrawal = comparisons.withdrawal({
  action: 'edit',
  version: 'none',
  async apply(tx, row, {reason}: Reasoned) {
    await dropDifferences(tx.db, row.id)
    await comparisons.remove(tx, row, 'removed', {reason})
    await dropTable(tx, row.id)
  },
})
