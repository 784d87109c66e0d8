import {type Caller, can, type Deps, differs, type Tx} from '#core'
import {forbidden, invalidField, notFound} from '#lib'
import type {TableRow} from '#lib/tables'
import {type About, type Intake, wholeTable} from '#services/imports'
import type {Day} from '#thai'
import {parseFields} from '#web'
import {officialOf} from '../official/official-batch.store.ts'
import {lockVisibleOfficial, visibleOfficial} from '../official/official-file.store.ts'
import {officialsCalled} from '../official/official-records.store.ts'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {directoryFor, directoryOn} from '../unit/unit-directory.ts'
import {statementsOf} from './half-year.store.ts'
import {statements, totalOf, totals, undecidedLeave} from './leave.store.ts'
import {halfYearOf, leaveTotalsPath} from './leave.ts'
import {endsYear, type TotalInput, totalFields, totalsForm} from './totals.fields.ts'

/**
 * Replaces the figures that `input` has; null takes one back. `version` is null for a workbook, which shows none.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function putTotal(
  tx: Tx,
  {officialId, halfYearFrom}: {officialId: string; halfYearFrom: Day},
  input: Partial<TotalInput>,
  version: number | null,
): Promise<void> {
  const official = await lockVisibleOfficial(tx.db, tx.ability, officialId)
  if (!official) throw notFound()
  tx.require('record', 'OfficialLeave', official)
  const found = await totalOf(tx.db, officialId, halfYearFrom)
  const there = found && (await totals.locked(tx, found.id, version))
  const {leaveDays, unexcusedDays, vacationLeft, leaveTimes, lateTimes, daysAway} = input
  const figures = Object.entries({
    ...{leaveHalves: leaveDays, leaveTimes, lateTimes, unexcusedHalves: unexcusedDays, daysAway},
    vacationLeftHalves: endsYear(halfYearFrom) ? vacationLeft : null,
  }).filter(([, value]) => value !== undefined)
  const row = {officialId, halfYearFrom, ...Object.fromEntries(figures)}
  const isNews = there ? differs(there, row) : figures.some(([, value]) => value !== null)
  if (isNews) await totals.put(tx, there, row, 'totals-recorded', {unitId: official.unitId})
}

/** Somebody whom the sender may not record gets the same answer as somebody unknown. */
async function whoIn(tx: Tx, {keys}: Deps, provinceId: string, values: TableRow['values']): Promise<string> {
  const name = [values.name, values.surname].filter(Boolean).join(' ')
  const found = values.nationalId
    ? [(await officialOf(tx.db, keys, values.nationalId)) ?? []].flat()
    : ((await officialsCalled(tx.db, provinceId, [name])).get(name) ?? [])
  const at = values.nationalId ? 'nationalId' : 'name'
  const his: string[] = []
  for (const {id} of found) {
    if (id === tx.actor.officialId) throw invalidField(at, 'leaveTotal.problem.own')
    const row = await visibleOfficial(tx.db, tx.ability, id)
    if (row && can(tx.ability, 'record', 'OfficialLeave', row)) his.push(id)
  }
  if (his.length !== 1) throw invalidField(at, `leaveTotal.problem.${his.length > 1 ? 'namesakes' : 'unknown'}`)
  return his[0]!
}

/** The workbook is taken whole or not at all. A column that it lacks stays as it is. @throws Refusal forbidden */
export async function totalsIntake(deps: Deps, {ability}: Caller, about: About): Promise<Intake> {
  const directory = await directoryFor(deps.db, ability)
  const unit = [...directory.values()].find(({id}) => can(ability, 'record', 'OfficialLeave', {unitId: id}))
  if (!unit) throw forbidden()
  const halfYearFrom = String(about.halfYear)
  const form = totalsForm(halfYearFrom)
  const location = leaveTotalsPath(halfYearFrom)
  return {
    office: {area: 'personnel', unitId: unit.id},
    from: {label: 'leaveTotal.form.import.title', href: `${location}/import`},
    form,
    atOnce: true,
    async take(tx, _, table) {
      const seen = new Set<string>()
      await wholeTable(table, form.columns, async (values) => {
        const sent = Object.entries(parseFields(totalFields, values)).filter(([name]) => name in values)
        if (sent.length === 0) throw invalidField('name', 'leaveTotal.problem.noFigures')
        const officialId = await whoIn(tx, deps, unit.provinceId, values)
        if (seen.has(officialId)) throw invalidField('name', 'leaveTotal.problem.twice')
        seen.add(officialId)
        await putTotal(tx, {officialId, halfYearFrom}, Object.fromEntries(sent), null)
        return {}
      })
      return {location, flash: {key: 'leaveTotal.form.import.said', values: {people: seen.size}}}
    },
  }
}

/** States that an agency's record of a half-year is complete, or takes that back. @throws Refusal invalid */
export async function stateComplete(tx: Tx, halfYearFrom: Day, input: {unitId: string; withdraw: boolean}) {
  const {unitId, withdraw} = input
  const directory = await directoryOn(tx.db)
  if (directory.get(unitId)?.officeId !== unitId || !can(tx.ability, 'record', 'OfficialLeave', {unitId}))
    throw invalidField('unitId', 'form.choiceUnknown')
  await lockProvince(tx.db, await provinceOfUnit(tx.db, unitId))
  const there = (await statementsOf(tx.db, halfYearFrom)).find((row) => row.unitId === unitId)
  if (there && withdraw) return statements.remove(tx, there, 'statement-withdrawn', {unitId})
  if (there || withdraw) throw invalidField('unitId', `leaveTotal.problem.${there ? 'stated' : 'notStated'}`)
  if (halfYearFrom > tx.today) throw invalidField('unitId', 'leaveTotal.problem.notBegun')
  const {from, to} = halfYearOf(halfYearFrom)
  const waiting = (await undecidedLeave(tx.db, tx.ability)).filter(
    (row) => directory.get(row.unitId)?.officeId === unitId && row.fromDay <= to && row.toDay >= from,
  )
  if (waiting.length > 0) throw invalidField('unitId', 'leaveTotal.problem.waiting', {waiting: waiting.length})
  await statements.add(tx, {unitId, halfYearFrom}, 'stated', {unitId})
}
