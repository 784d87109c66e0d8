// Records the totals of leave that agencies report.

import {z} from 'zod'
import {type Caller, can, type Deps, hasChangedFields, type Tx} from '#core'
import {forbidden, invalidField, type Message, notFound, pluckIds} from '#lib'
import {type Column, cleanCell, type ImportTableDefinition, type TableRow} from '#lib/tables'
import {findOfficialsByName} from '#services/accounts'
import {type ImportHandler, type ImportParameters, readAllRowsOrReject} from '#services/imports'
import {holidayCalendar} from '#services/settings'
import {arabicDigits, type Calendar, type Day, monthOf} from '#thai'
import {field, type Input, parseFields} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {isOwnPersonnelFile} from '../official/signers.ts'
import {lockProvince, provinceOfUnit} from '../unit/unit.store.ts'
import {loadUnitDirectoryOnDate, unitDirectory} from '../unit/unit-directory.ts'
import {loadExpectedImportAgency} from '../workbook/agency-target.ts'
import {createImportRowOfficialFinder} from '../workbook/official-finder.ts'
import {officialIdentityColumns} from '../workbook/person-columns.ts'
import {countLeaveDays} from './days.ts'
import {
  calculateHalfYearLeave,
  halfDaysToDays,
  listLeaveCompletenessDeclarations,
  parseLeaveStatementAuthorIds,
  readLeaveIncludedInAgencyTotal,
  sumLeaveFormFigures,
} from './half-year.store.ts'
import {
  findLeaveTotal,
  leaveCompletenessStatements,
  leaveTotals,
  listActiveLeave,
  listUndecidedLeave,
} from './leave.store.ts'
import {findFiscalHalfYear, leaveTotalsPath} from './leave.ts'
import {loadOfficialLeaveProfiles, lockOfficial} from './person.store.ts'
import {findHalfYearPosting} from './person.ts'
import type {LeaveTable, LeaveTotalTable} from './tables.ts'

const maxDaysInHalfYear = 183

/** A form field for a number of days in steps of 0.5. The parsed value is in half days. */
const halfDayField = (help = false) =>
  field.custom(
    {kind: 'number', optional: true, ...(help && {help})},
    z
      .preprocess((value) => (typeof value === 'number' ? String(value) : value), optionalText(20))
      .transform((text) => text && arabicDigits(text))
      .refine((text) => text === null || /^\d+(\.[05]0*)?$/.test(text), 'leaveTotal.problem.halves')
      .transform((text) => (text === null ? null : Number(text) * 2))
      .refine((count) => (count ?? 0) <= maxDaysInHalfYear * 2, 'leaveTotal.problem.tooMany'),
  )

export const leaveTotalFields = {
  leaveDays: halfDayField(true),
  leaveTimes: field.integer(0, maxDaysInHalfYear, {optional: true}),
  lateTimes: field.integer(0, maxDaysInHalfYear, {optional: true}),
  unexcusedDays: halfDayField(),
  daysAway: field.integer(0, maxDaysInHalfYear, {optional: true, help: true}),
  vacationDays: halfDayField(true),
  vacationLeft: halfDayField(true),
}

type TotalInput = Input<typeof leaveTotalFields>

export const isSecondFiscalHalf = (halfYearFrom: Day) => monthOf(halfYearFrom) === 4

export const toLeaveTotalFormValues = (row: LeaveTotalTable) => ({
  ...row,
  leaveDays: halfDaysToDays(row.leaveHalves),
  unexcusedDays: halfDaysToDays(row.unexcusedHalves),
  vacationDays: halfDaysToDays(row.vacationHalves),
  vacationLeft: halfDaysToDays(row.vacationLeftHalves),
})

/**
 * The separate sick and personal leave columns that a workbook may have instead of their sum, because most offices
 * count them separately.
 */
const partsOfTotals = {
  leaveDays: {sickDays: leaveTotalFields.leaveDays, personalDays: leaveTotalFields.leaveDays},
  leaveTimes: {sickTimes: leaveTotalFields.leaveTimes, personalTimes: leaveTotalFields.leaveTimes},
}

const days = {kind: 'number', unit: 'วัน(?:ทำการ)?'} as const
const times = {kind: 'number', unit: 'ครั้ง'} as const
const daysHeading = (of: string) => new RegExp(`^(?:รวม)?(?:จำนวน)?(?:วัน(?:ที่)?)?(?:${of})(?:(?:จำนวน)?วัน(?:ทำการ)?)?$`)
const timesHeading = (of: string) => new RegExp(`^(?:รวม)?(?:(?:จำนวน)?ครั้ง(?:ที่)?(?:${of})|(?:${of})(?:จำนวน)?ครั้ง)$`)
const sick = '(?:ลา)?ป่วย'
const personal = '(?:ลา)?กิจ(?:ส่วนตัว)?'
const both = `${sick}(?:และ)?${personal}`

export const sickAndPersonalLeaveColumns: Column[] = [
  {field: 'sickDays', heading: 'วันลาป่วย', also: [daysHeading(sick)], ...days},
  {field: 'personalDays', heading: 'วันลากิจ', also: [daysHeading(personal)], ...days},
  {field: 'sickTimes', heading: 'จำนวนครั้งที่ลาป่วย', also: [timesHeading(sick)], ...times},
  {field: 'personalTimes', heading: 'จำนวนครั้งที่ลากิจ', also: [timesHeading(personal)], ...times},
]

export const maxLeaveTotalRows = 5000

/**
 * Defines the columns of a leave totals workbook. The user must confirm a plain วันลา (days of leave) heading, because
 * that column may include vacation, which does not count.
 */
export const buildLeaveTotalsImportFormat = (halfYearFrom: Day): ImportTableDefinition => ({
  name: 'leave-totals',
  people: true,
  maxRows: maxLeaveTotalRows,
  columns: [
    ...officialIdentityColumns,
    {
      field: 'leaveDays',
      heading: 'วันลาป่วยและลากิจ',
      also: [daysHeading(both), 'วันลาที่นับ'],
      perhaps: /^(รวม|จำนวน)?วันลา$/,
      ...days,
    },
    {field: 'leaveTimes', heading: 'จำนวนครั้งที่ลา', also: [timesHeading(`ลา|${both}`)], ...times},
    ...sickAndPersonalLeaveColumns,
    {field: 'lateTimes', heading: 'จำนวนครั้งที่มาสาย', also: ['มาสาย', 'สาย', timesHeading('(?:มา)?สาย')], ...times},
    {field: 'unexcusedDays', heading: 'วันขาดราชการ', also: ['ขาดราชการ', 'ขาด'], ...days},
    {field: 'daysAway', heading: 'วันลาศึกษาหรือติดตามคู่สมรส', ...days},
    {field: 'vacationDays', heading: 'วันลาพักผ่อน', also: [daysHeading('(?:ลา)?พักผ่อน')], ...days},
    ...(isSecondFiscalHalf(halfYearFrom) ? [{field: 'vacationLeft', heading: 'วันลาพักผ่อนคงเหลือ', ...days}] : []),
  ],
})

type TotalKey = {officialId: string; halfYearFrom: Day}

/**
 * Whether the user may record an official's totals, through either the official's current agency or the agency
 * responsible for that half-year.
 */
async function mayRecord({db, ability}: Tx, official: {id: string; unitId: string}, halfYearFrom: Day) {
  if (can(ability, 'record', 'OfficialLeave', official)) return true
  const posting = findHalfYearPosting(
    (await loadOfficialLeaveProfiles(db, [official.id])).get(official.id)!,
    findFiscalHalfYear(halfYearFrom),
  )
  return posting !== undefined && can(ability, 'record', 'OfficialLeave', {...official, unitId: posting.unitId})
}

/**
 * Saves an official's leave totals for a half-year. A figure omitted from `input` is kept, and null clears it. Saving a
 * figure, even unchanged, confirms that it includes all leave requests approved so far. A workbook import passes a null
 * `version` and shows the returned `notes` in its preview.
 * @throws Refusal `not-found` or `conflict`
 */
export async function saveLeaveTotal(
  tx: Tx,
  {officialId, halfYearFrom}: TotalKey,
  input: Partial<TotalInput>,
  version: number | null,
): Promise<{isNews: boolean; notes: Message[]}> {
  const official = await lockOfficial(tx, officialId)
  if (!official || !(await mayRecord(tx, official, halfYearFrom))) throw notFound()
  const found = await findLeaveTotal(tx.db, officialId, halfYearFrom)
  const existing = found && (await leaveTotals.locked(tx, found.id, version))
  const {leaveDays, unexcusedDays, vacationDays, vacationLeft, leaveTimes, lateTimes, daysAway} = input
  const figures = Object.entries({
    ...{leaveHalves: leaveDays, leaveTimes, lateTimes, unexcusedHalves: unexcusedDays, daysAway},
    vacationHalves: vacationDays,
    vacationLeftHalves: isSecondFiscalHalf(halfYearFrom) ? vacationLeft : null,
  }).filter(([, value]) => value !== undefined)
  const row = {officialId, halfYearFrom, ...Object.fromEntries(figures)}
  const half = findFiscalHalfYear(halfYearFrom)
  const calendar = await holidayCalendar(tx.db)
  const leaves = (await listActiveLeave(tx.db, [officialId], {from: '', to: half.to})).filter(
    ({state}) => state === 'approved',
  )
  const forms = sumLeaveFormFigures(leaves, calendar, half)
  const included = existing ? readLeaveIncludedInAgencyTotal(existing, leaves, calendar, half) : forms
  const confirmed = Object.fromEntries(
    Object.entries(forms).filter(([name]) => typeof Reflect.get(input, name) === 'number'),
  )
  const isNews = existing
    ? hasChangedFields(existing, row) || hasChangedFields(included, confirmed)
    : figures.some(([, value]) => value !== null)
  const next = {...row, formsIncluded: JSON.stringify({...included, ...confirmed})}
  if (isNews) await leaveTotals.put(tx, existing, next, 'totals-recorded', {unitId: official.unitId})
  return {isNews, notes: buildPreviewNotes(existing, {...existing, ...next} as LeaveTotalTable, leaves, calendar)}
}

function buildPreviewNotes(
  before: LeaveTotalTable | undefined,
  after: LeaveTotalTable,
  leaves: LeaveTable[],
  calendar: Calendar,
): Message[] {
  const half = findFiscalHalfYear(after.halfYearFrom)
  const answerOf = (total?: LeaveTotalTable) =>
    calculateHalfYearLeave({leaves, total, isComplete: false}, calendar, half)
  const {contradictions = [], laterForms = []} = answerOf(after)
  const open = [...contradictions, ...laterForms].map(({figure}) => figure)
  const settled = answerOf(before).laterForms?.filter(({figure}) => !open.includes(figure)) ?? []
  const values = toLeaveTotalFormValues(after)
  const replaced = (Object.keys(leaveTotalFields) as (keyof TotalInput)[]).flatMap((figure) => {
    const was = before ? toLeaveTotalFormValues(before)[figure] : null
    return was === null || was === values[figure] ? [] : {figure, was, now: values[figure] ?? '–'}
  })
  const days = (values.leaveDays ?? 0) + (values.unexcusedDays ?? 0) + (values.vacationDays ?? 0)
  const max = countLeaveDays(
    {kind: 'sick', fromDay: half.from, toDay: half.to, startsAtNoon: 0, endsAtNoon: 0},
    calendar,
  )
  return [
    ...replaced.map((values) => ({key: 'leaveTotal.note.replaces', values})),
    ...settled.map((values) => ({key: 'leaveTotal.note.includes', values})),
    ...contradictions.map((each) => ({key: 'leaveTotal.contradiction', values: {...half, ...each}})),
    ...(days > max ? [{key: 'leaveTotal.note.tooMany', values: {days, max}}] : []),
  ]
}

/**
 * Whether an imported row of leave totals may be matched to this official. Normally the user must be allowed to record
 * the official's leave. The user's own row is also matched, so that the import can explain why it skips that row.
 */
async function canMatchOfficial(tx: Tx, id: string, halfYearFrom: Day): Promise<boolean> {
  const official = await lockOfficial(tx, id)
  return id === tx.actor.officialId || (official !== undefined && mayRecord(tx, official, halfYearFrom))
}

/**
 * Parses the leave totals in a workbook row. If sick leave and personal leave are in separate columns, they are added
 * together. `hasGap` is true if one of those cells is empty.
 * @throws Refusal `invalid`
 */
function parseRowFigures({values, written}: TableRow) {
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
    // Without a total, the row needs a figure for both types of leave. Only their sum is stored, so a missing type
    // would silently count as zero.
    if (lacking) throw invalidField(lacking[0], 'leaveTotal.problem.bothKinds')
    hasGap ||= parts.some(([name]) => cleanCell(written[name]) === '')
    texts[total] = String(sum)
  }
  const figures = Object.entries(parseFields(leaveTotalFields, texts)).filter(([name]) => name in texts)
  if (figures.length === 0) throw invalidField('name', 'leaveTotal.problem.noFigures')
  return {figures: Object.fromEntries(figures), hasGap}
}

/**
 * Builds the upload handler for a workbook of leave totals. If any cell is invalid, nothing is imported. If the
 * workbook has no column for one of the totals, the stored value is kept.
 * @throws Refusal `forbidden`
 */
export async function createLeaveTotalsImportHandler(
  deps: Deps,
  {ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler> {
  const directory = await unitDirectory(deps.db)
  const units = [...directory.values()].filter(({id}) => can(ability, 'record', 'OfficialLeave', {unitId: id}))
  const [unit] = units
  if (!unit) throw forbidden()
  const halfYearFrom = String(about.halfYear)
  const isOfOneOffice = units.every(({officeId}) => officeId === unit.officeId)
  const agency = isOfOneOffice ? await loadExpectedImportAgency(deps.db, unit.id) : undefined
  const form = {
    ...buildLeaveTotalsImportFormat(halfYearFrom),
    target: {period: findFiscalHalfYear(halfYearFrom), agency},
  }
  const location = leaveTotalsPath(halfYearFrom)
  return {
    office: {area: 'personnel', unitId: unit.id},
    from: {label: 'leaveTotal.form.import.title', href: `${location}/import`},
    form,
    atOnce: true,
    async take(tx, _, table) {
      const {remarks} = table.reading
      const scope = {key: 'leaveTotal.note.scope', values: findFiscalHalfYear(halfYearFrom)}
      if (!remarks.some(({problem}) => problem.key === scope.key)) remarks.unshift({problem: scope})
      const seen = new Set<string>()
      const find = await createImportRowOfficialFinder(tx.db, deps.keys, table.rows, {
        provinceId: unit.provinceId,
        includes: (id) => canMatchOfficial(tx, id, halfYearFrom),
        unknown: 'leaveTotal.problem.unknown',
      })
      await readAllRowsOrReject(table, form.columns, async (values, row) => {
        const {figures, hasGap} = parseRowFigures(row)
        const officialId = await find(values)
        if (typeof officialId !== 'string') return {unmatched: officialId}
        if (await isOwnPersonnelFile(tx, officialId))
          return {skipped: buildFieldError('name', 'leaveTotal.problem.own')}
        if (seen.has(officialId)) throw invalidField('name', 'personnel.row.twice')
        seen.add(officialId)
        const filled = Object.entries(figures).filter(([, figure]) => figure !== null)
        // An empty cell means no change.
        const input = Object.fromEntries(filled)
        const {isNews, notes} = await saveLeaveTotal(tx, {officialId, halfYearFrom}, input, null)
        if (hasGap && isNews) notes.push({key: 'leaveTotal.note.gap'})
        if (filled.length === 0 && !isNews) notes.push({key: 'leaveTotal.note.empty'})
        return notes.length > 0 ? {noted: notes} : {known: !isNews}
      })
      return {location, flash: {key: 'leaveTotal.form.import.said', values: {people: seen.size}}}
    },
  }
}

/** Used instead of an agency id to mean all agencies whose leave the caller may record. */
export const allAgenciesOption = 'all'

/**
 * Declares an agency's leave records for a half-year complete, or withdraws that statement.
 * @throws Refusal `invalid`
 */
export async function declareLeaveRecordsComplete(
  tx: Tx,
  halfYearFrom: Day,
  input: {unitId: string; withdraw: boolean},
) {
  const directory = await loadUnitDirectoryOnDate(tx.db)
  const offices = [...directory.values()]
    .filter(
      ({id, closedOn}) =>
        id === input.unitId || (input.unitId === allAgenciesOption && (closedOn === null || closedOn > halfYearFrom)),
    )
    .filter(({id, officeId}) => id === officeId && can(tx.ability, 'record', 'OfficialLeave', {unitId: id}))
    .map(({id}) => id)
  if (!offices[0]) throw invalidField('unitId', 'form.choiceUnknown')
  const provinceId = await provinceOfUnit(tx.db, offices[0])
  await lockProvince(tx.db, provinceId)
  const stated = (await listLeaveCompletenessDeclarations(tx.db, halfYearFrom)).filter(({unitId}) =>
    offices.includes(unitId),
  )
  if (input.withdraw) {
    if (stated.length === 0) throw invalidField('unitId', 'leaveTotal.problem.notStated')
    for (const row of stated)
      await leaveCompletenessStatements.remove(tx, row, 'statement-withdrawn', {unitId: row.unitId})
    return
  }
  const {officialId, name} = tx.actor
  const own = officialId
    ? [officialId]
    : pluckIds((await findOfficialsByName(tx.db, provinceId, [name])).get(name) ?? [])
  const addsNothing = stated.filter((row) => parseLeaveStatementAuthorIds(row).every((id) => own.includes(id)))
  const open = offices.filter((id) => !addsNothing.some(({unitId}) => unitId === id))
  if (open.length === 0) throw invalidField('unitId', 'leaveTotal.problem.stated')
  if (halfYearFrom > tx.today) throw invalidField('unitId', 'leaveTotal.problem.notBegun')
  const {from, to} = findFiscalHalfYear(halfYearFrom)
  const waiting = (await listUndecidedLeave(tx.db, tx.ability)).filter(
    (row) => open.includes(directory.get(row.unitId)?.officeId ?? '') && row.fromDay <= to && row.toDay >= from,
  )
  if (waiting.length > 0) throw invalidField('unitId', 'leaveTotal.problem.waiting', {waiting: waiting.length})
  for (const unitId of open) {
    // A declaration that leave records are complete does not cover the declarer's own leave. Once a second person makes
    // the same declaration, both people's leave is covered.
    const existing = stated.find((row) => row.unitId === unitId)
    const makerIds = JSON.stringify(
      existing ? parseLeaveStatementAuthorIds(existing).filter((id) => own.includes(id)) : own,
    )
    await leaveCompletenessStatements.put(tx, existing, {unitId, halfYearFrom, makerIds}, 'stated', {
      unitId,
      after: {halfYearFrom},
    })
  }
}
