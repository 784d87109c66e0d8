import {type Caller, can, type Deps, differs, type Tx} from '#core'
import {forbidden, invalidField, notFound} from '#lib'
import {cleanCell, type TableRow} from '#lib/tables'
import {type About, type Intake, wholeTable} from '#services/imports'
import type {Day} from '#thai'
import {parseFields} from '#web'
import {problemAt} from '#web/fields'
import {lockVisibleOfficial, visibleOfficial} from '../official/official-file.store.ts'
import {isOwnFile} from '../official/signers.ts'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {directoryFor, directoryOn} from '../unit/unit-directory.ts'
import {officialFinder} from '../workbook/official-finder.ts'
import {statementsOf} from './half-year.store.ts'
import {statements, totalOf, totals, undecidedLeave} from './leave.store.ts'
import {halfYearOf, leaveTotalsPath} from './leave.ts'
import {endsYear, partsOfTotals, type TotalInput, totalFields, totalsForm} from './totals.fields.ts'

/**
 * Replaces the figures that `input` has; null takes one back. `version` is null for a workbook, which shows none.
 * @throws Refusal not-found, forbidden, conflict
 */
export async function putTotal(
  tx: Tx,
  {officialId, halfYearFrom}: {officialId: string; halfYearFrom: Day},
  input: Partial<TotalInput>,
  version: number | null,
): Promise<'same' | 'added' | 'replaced'> {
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
  if (!isNews) return 'same'
  await totals.put(tx, there, row, 'totals-recorded', {unitId: official.unitId})
  return there && figures.some(([name, value]) => (Reflect.get(there, name) ?? value) !== value) ? 'replaced' : 'added'
}

/** The sender himself counts too, so that he is told why his row is refused. */
async function isInReach({db, ability, actor}: Tx, id: string): Promise<boolean> {
  const row = await visibleOfficial(db, ability, id)
  return id === actor.officialId || (row !== undefined && can(ability, 'record', 'OfficialLeave', row))
}

/** The figures that a row has columns for. `hasGap`: one part of a sum is an empty cell. @throws Refusal invalid */
function figuresIn({values, written}: TableRow) {
  const texts = {...values}
  let hasGap = false
  for (const [total, fields] of Object.entries(partsOfTotals)) {
    const parts = Object.entries(parseFields(fields, values)) as [string, number | null][]
    const lacking = parts.find(([name]) => !(name in values))
    if (parts.every(([, count]) => count === null)) {
      if (!lacking) texts[total] ??= ''
      continue
    }
    const sum = parts.reduce((all, [, count]) => all + (count ?? 0), 0) / (total === 'leaveDays' ? 2 : 1)
    if (values[total]) {
      const stated = Number(values[total])
      if (lacking ? stated < sum : stated !== sum) throw invalidField(total, 'leaveTotal.problem.otherSum', {sum})
      continue
    }
    // only the sum is stored, so a kind that the table lacks would count as none
    if (lacking) throw invalidField(lacking[0], 'leaveTotal.problem.bothKinds')
    hasGap ||= parts.some(([name]) => cleanCell(written[name]) === '')
    texts[total] = String(sum)
  }
  const figures = Object.entries(parseFields(totalFields, texts)).filter(([name]) => name in texts)
  if (figures.length === 0) throw invalidField('name', 'leaveTotal.problem.noFigures')
  return {figures: Object.fromEntries(figures), hasGap}
}

/** Nothing is taken while a cell is wrong. A missing column stays as it is. @throws Refusal forbidden */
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
      await wholeTable(table, form.columns, async (values, row) => {
        const {figures, hasGap} = figuresIn(row)
        const officialId = await find(values)
        if (typeof officialId !== 'string') return {unmatched: officialId}
        if (await isOwnFile(tx, officialId)) return {skipped: problemAt('name', 'leaveTotal.problem.own')}
        if (seen.has(officialId)) throw invalidField('name', 'personnel.row.twice')
        seen.add(officialId)
        const outcome = await putTotal(tx, {officialId, halfYearFrom}, figures, null)
        if (outcome === 'replaced') return {noted: {key: 'leaveTotal.note.replaces'}}
        if (Object.values(figures).every((figure) => figure === null)) return {noted: {key: 'leaveTotal.note.empty'}}
        return outcome === 'same' ? {known: true} : {noted: hasGap ? {key: 'leaveTotal.note.gap'} : undefined}
      })
      return {location, flash: {key: 'leaveTotal.form.import.said', values: {people: seen.size}}}
    },
  }
}

/** In place of an agency's id: all whose leave the caller records. */
export const everyOffice = 'all'

/** States that an agency's record of a half-year is complete, or takes that back. @throws Refusal invalid */
export async function stateComplete(tx: Tx, halfYearFrom: Day, input: {unitId: string; withdraw: boolean}) {
  const directory = await directoryOn(tx.db)
  const offices = [...directory.values()]
    .filter(({id, closedOn}) => id === input.unitId || (input.unitId === everyOffice && closedOn === null))
    .filter(({id, officeId}) => id === officeId && can(tx.ability, 'record', 'OfficialLeave', {unitId: id}))
    .map(({id}) => id)
  if (!offices[0]) throw invalidField('unitId', 'form.choiceUnknown')
  await lockProvince(tx.db, await provinceOfUnit(tx.db, offices[0]))
  const stated = (await statementsOf(tx.db, halfYearFrom)).filter(({unitId}) => offices.includes(unitId))
  if (input.withdraw) {
    if (stated.length === 0) throw invalidField('unitId', 'leaveTotal.problem.notStated')
    for (const row of stated) await statements.remove(tx, row, 'statement-withdrawn', {unitId: row.unitId})
    return
  }
  const open = offices.filter((id) => !stated.some(({unitId}) => unitId === id))
  if (open.length === 0) throw invalidField('unitId', 'leaveTotal.problem.stated')
  if (halfYearFrom > tx.today) throw invalidField('unitId', 'leaveTotal.problem.notBegun')
  const {from, to} = halfYearOf(halfYearFrom)
  const waiting = (await undecidedLeave(tx.db, tx.ability)).filter(
    (row) => open.includes(directory.get(row.unitId)?.officeId ?? '') && row.fromDay <= to && row.toDay >= from,
  )
  if (waiting.length > 0) throw invalidField('unitId', 'leaveTotal.problem.waiting', {waiting: waiting.length})
  for (const unitId of open) await statements.add(tx, {unitId, halfYearFrom}, 'stated', {unitId})
}
