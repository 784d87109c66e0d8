// The dated parts of a personnel file's page: the history of postings, salary and status, and the key dates of the
// official's service.

import type {Translate} from '#core'
import {type Day, formatBaht, formatDay, formatInstant, type Lang} from '#thai'
import {confirmButton, type Fact, fact} from '#web'
import {probationEvaluationPath} from '../../probation/probation.ts'
import type {OfficialHistoryRow} from '../../tables.ts'
import {type UnitDirectory, unitLabelOnDate} from '../../unit/unit-directory.ts'
import {formatPositionName, officialPath} from '../official.ts'
import {isDepartureStatusRow, listWithdrawableDatedRows} from '../official-correction.ts'
import type {OfficialHistoryKind, OfficialHistoryRows, StatusRow} from '../official-file.store.ts'
import type {OfficialRow} from '../official-row.ts'
import {isNotAppointed, resolveOfficialStatus} from '../official-status.ts'
import {
  adjustStartForServiceBreaks,
  filterServiceBreaksSince,
  findOngoingServiceBreak,
  listServiceBreaksFromFile,
  monthsBetween,
  type ServiceBreak,
} from '../tenure/index.ts'
import type {OfficialSummary} from './read-file.ts'

type DatedContext = {t: Translate; lang: Lang; may(field: string): boolean; keeps: boolean}

/**
 * Builds the history tables of postings, salary and status, omitting tables that add no information or that the user
 * may not see. A row's `since` is null if its start date is unknown.
 */
export function buildOfficialHistoryTables({row, rows, directory}: OfficialSummary, locale: DatedContext) {
  const {t, may} = locale
  const kinds: OfficialHistoryKind[] = ['posting', ...(may('salary') ? ['salary' as const] : []), 'status']
  return kinds
    .filter((kind) => hasHistory(rows[kind]))
    .map((kind) => ({
      kind,
      isFolded: kind !== 'salary',
      title: t(`official.dated.${kind}`),
      heading: t(`official.dated.what.${kind}`),
      rows: tableRows(row.id, kind, rows, directory, locale),
    }))
}

/** Whether the rows need a history table. A single row without a start date adds nothing to the rest of the page. */
const hasHistory = (rows: readonly OfficialHistoryRow[]): boolean => rows.length > 1 || rows[0]?.validFrom != null

function tableRows(
  officialId: string,
  kind: OfficialHistoryKind,
  all: OfficialHistoryRows,
  directory: UnitDirectory,
  locale: DatedContext,
) {
  const holding = all[kind].find(({supersededAt, pending}) => supersededAt === null && pending === 0)
  return all[kind].map((each) => ({
    id: each.id,
    since: each.validFrom,
    ...describeDatedRow(kind, each, directory, locale),
    recordedAt: each.recordedAt,
    superseded: each.supersededAt !== null,
    state: stateOf(each, each === holding, locale),
    note: each.supersededAt ? locale.t('official.dated.supersededAt', {at: each.supersededAt}) : null,
    mistake:
      locale.keeps && listWithdrawableDatedRows(all[kind]).includes(each)
        ? `${officialPath(officialId)}/changes/${each.id}/withdrawal`
        : null,
    reclassification:
      locale.keeps && 'status' in each && isDepartureStatusRow(each)
        ? `${officialPath(officialId)}/changes/${each.id}/reclassification`
        : null,
    withdrawal: locale.keeps && isForthcoming(each) ? withdrawalOf(officialId, each, locale) : null,
  }))
}

const isForthcoming = ({pending, supersededAt}: OfficialHistoryRow): boolean => pending === 1 && supersededAt === null

export function describeDatedRow(
  kind: OfficialHistoryKind,
  row: OfficialHistoryRows[OfficialHistoryKind][number],
  directory: UnitDirectory,
  {t}: Pick<DatedContext, 't'>,
) {
  if ('salary' in row)
    return {
      what: row.salary === null ? t('layout.none') : `${formatBaht(row.salary)} ${t('form.moneyUnit')}`,
      where: null,
    }
  if ('status' in row) return {what: resolveOfficialStatus(row), where: null}
  if (kind !== 'posting' || !('unitId' in row)) return {what: '', where: null}
  const number = row.positionNumber ? t('official.dated.number', {number: row.positionNumber}) : null
  const post = formatPositionName(row) || t('official.dated.noPost')
  return {
    what: [post, number].filter(Boolean).join(' · '),
    where: unitLabelOnDate(directory, row.unitId, row.validFrom),
  }
}

function stateOf(row: OfficialHistoryRow, isCurrent: boolean, {t}: DatedContext) {
  if (row.supersededAt !== null) return {label: t('official.dated.superseded'), tone: 'neutral'}
  if (row.pending === 1) return {label: t('official.dated.forthcoming'), tone: 'info'}
  return isCurrent ? {label: t('official.dated.current'), tone: 'good'} : null
}

function withdrawalOf(officialId: string, {id, validFrom, recordedAt}: OfficialHistoryRow, {t, lang}: DatedContext) {
  const day = validFrom === null ? '' : formatDay(validFrom, lang, 'long')
  return confirmButton(
    {
      action: `${officialPath(officialId)}/forthcoming/${id}/withdrawal`,
      label: t('official.dated.withdraw'),
      what: t('official.dated.withdrawWhat', {day, at: formatInstant(recordedAt, lang)}),
      follows: [t('official.dated.withdrawFollows')],
    },
    t,
  )
}

type Locale = {lang: Lang; t: Translate}
type CanReadField = (field: string) => boolean

const dayFact = (field: string, day: Day | null, note: string | null, {lang, t}: Locale): Fact =>
  fact(t(`official.field.${field}`), day === null ? null : formatDay(day, lang, 'short'), {
    note: day === null ? null : note,
  })

/** The birth date with the age, entry with the years of service, and retirement with the years left or the day of leaving. */
export function describeOfficialServiceDates(
  row: OfficialRow,
  statuses: readonly StatusRow[],
  may: CanReadField,
  {lang, t, today}: Locale & {today: Day},
): Fact[] {
  const locale = {lang, t}
  const breaks = listServiceBreaksFromFile(row.enteredOn, statuses)
  const since = (day: Day) => formatServiceLength(day, filterServiceBreaksSince(day, breaks), today, t)
  const facts: Fact[] = []
  if (may('birthDate'))
    facts.push(
      dayFact('birthDate', row.birthDate, t('official.days.age', {years: yearsOf(row.birthDate, today)}), locale),
    )
  if (may('enteredOn') && !isNotAppointed(row))
    facts.push(dayFact('enteredOn', row.enteredOn, since(row.enteredOn), locale))
  const {positionSince} = row
  if (may('positionSince'))
    facts.push(
      dayFact('positionSince', positionSince, positionSince && !row.isElsewhere ? since(positionSince) : null, locale),
    )
  if (may('retiresOn') && row.retiresOn !== null) {
    const gone = findOngoingServiceBreak(breaks)
    facts.push(
      gone
        ? dayFact('leftOn', gone.from, null, locale)
        : dayFact('retiresOn', row.retiresOn, formatTimeLeft(row.retiresOn, today, t), locale),
    )
  }
  return facts
}

const formatTimeLeft = (day: Day, today: Day, t: Translate): string =>
  day > today ? t('official.days.left', {stretch: formatDuration(today, day, t)}) : t('official.days.passed')

/** Formats the length of service since a date. Returns null if the official has left on an unrecorded date. */
function formatServiceLength(since: Day, breaks: readonly ServiceBreak[], today: Day, t: Translate): string | null {
  const last = breaks.at(-1)
  const end = last && last.backOn === null ? last.from : today
  const start = adjustStartForServiceBreaks(since, breaks)
  if (end === null || start > end) return null
  const key = breaks.some(({from}) => from === null) ? 'servedAtLeast' : last ? 'served' : 'ago'
  return t(`official.days.${key}`, {stretch: formatDuration(start, end, t)})
}

const yearsOf = (from: Day, to: Day): number => Math.max(0, Math.floor(monthsBetween(from, to) / 12))

function formatDuration(from: Day, to: Day, t: Translate): string {
  const months = monthsBetween(from, to)
  const years = Math.floor(months / 12)
  if (years === 0) return t('official.days.months', {months})
  return months % 12 === 0 ? t('official.days.years', {years}) : t('official.days.both', {years, months: months % 12})
}

/**
 * Builds the lines on an official's page about probation, absence and a disciplinary case. Each appears only if it
 * applies to the official.
 */
export function describeProbationAndConduct(
  row: OfficialRow,
  may: CanReadField,
  locale: Locale,
  mayCorrect: boolean,
): Fact[] {
  const {t} = locale
  const facts: Fact[] = []
  if (row.onProbationSince !== null && may('onProbationSince')) {
    const counted = t('official.days.evaluations', {count: row.probationEvaluations})
    const extended = t(row.probationExtendedAgain === 1 ? 'official.days.extendedTwice' : 'official.days.extended')
    const note = row.probationExtended === 1 ? `${counted} · ${extended}` : counted
    facts.push(dayFact('onProbationSince', row.onProbationSince, note, locale))
  }
  if (mayCorrect && (row.onProbationSince !== null || row.probationEvaluations > 0))
    facts.push(
      fact(t('probationEvaluation.many'), t('probationEvaluation.link'), {href: probationEvaluationPath(row.id)}),
    )
  if (row.absentSince !== null && may('absentSince')) {
    const cause = row.absenceExcused === null ? 'unknown' : row.absenceExcused === 1 ? 'yes' : 'no'
    facts.push(dayFact('absentSince', row.absentSince, t(`official.excused.${cause}`), locale))
  }
  if (row.disciplinaryCaseOpenedOn !== null && may('disciplinaryCaseOpenedOn'))
    facts.push(dayFact('disciplinaryCaseOpenedOn', row.disciplinaryCaseOpenedOn, null, locale))
  return facts
}
