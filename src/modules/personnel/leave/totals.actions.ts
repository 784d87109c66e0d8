import {type Caller, can, type Deps, differs, type Tx} from '#core'
import {forbidden, invalidField, notFound} from '#lib'
import {type About, type Intake, wholeTable} from '#services/imports'
import type {Day} from '#thai'
import {parseFields} from '#web'
import {lockVisibleOfficial, visibleOfficial} from '../official/official-file.store.ts'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {directoryFor, directoryOn} from '../unit/unit-directory.ts'
import {officialFinder} from '../workbook/official-finder.ts'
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

/** The sender himself counts too, so that he is told why his row is refused. */
async function isInReach({db, ability, actor}: Tx, id: string): Promise<boolean> {
  const row = await visibleOfficial(db, ability, id)
  return id === actor.officialId || (row !== undefined && can(ability, 'record', 'OfficialLeave', row))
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
      const find = await officialFinder(tx.db, deps.keys, table.rows, {
        provinceId: unit.provinceId,
        includes: (id) => isInReach(tx, id),
        unknown: 'leaveTotal.problem.unknown',
      })
      await wholeTable(table, form.columns, async (values) => {
        const sent = Object.entries(parseFields(totalFields, values)).filter(([name]) => name in values)
        if (sent.length === 0) throw invalidField('name', 'leaveTotal.problem.noFigures')
        const officialId = await find(values)
        if (typeof officialId !== 'string') return {problems: [officialId]}
        if (officialId === tx.actor.officialId) throw invalidField('name', 'leaveTotal.problem.own')
        if (seen.has(officialId)) throw invalidField('name', 'personnel.row.twice')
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
