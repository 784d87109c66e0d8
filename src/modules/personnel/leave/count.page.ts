// The live preview in the leave form: the number of days requested and the results of the rules.

import {type Deps, type Translate, translateTerms, translator} from '#core'
import {fiscalYearOf, formatDay, type Lang} from '#thai'
import {unitDirectory} from '../unit/unit-directory.ts'
import {determineLeaveApprover, loadLeaveApproverTitle} from './approver.ts'
import {
  buildLeaveRequestFacts,
  calculateLeaveBalance,
  type LeaveRequest,
  limitedLeaveKinds,
  toLeaveLimitKind,
} from './balance.ts'
import {countLeaveDays, type Leave, type LeaveSpan, splitLeaveAtInterruptions, withLeaveInterruptions} from './days.ts'
import {listLeaveApprovalWarnings, listUnpaidLeaveWarnings} from './effects.ts'
import {type LeaveLaw, loadLeaveLaw} from './law.ts'
import {getFiscalYearDateRange, isVacationWaitingPeriodExemption} from './leave.ts'
import {countLeaveDaysOnlyInAgencyTotal, type OfficialLeaveProfile} from './person.ts'
import {validateLeaveRequest} from './validation.ts'

export function formatLeaveSpan(
  {fromDay, toDay, startsAtNoon, endsAtNoon}: LeaveSpan,
  lang: Lang,
  t: Translate,
): string {
  const from = formatDay(fromDay, lang, 'short')
  const to = formatDay(toDay, lang, 'short')
  const first = startsAtNoon ? t('leave.afternoonOf', {day: from}) : from
  const last = endsAtNoon ? t('leave.morningOf', {day: to}) : to
  if (fromDay !== toDay) return `${first} – ${last}`
  return startsAtNoon ? first : last
}

/** Formats the dates of a leave. A vacation interrupted by illness is shown as its remaining periods. */
export const formatLeavePeriods = (leave: Leave, lang: Lang, t: Translate): string =>
  splitLeaveAtInterruptions(leave)
    .map((part) => formatLeaveSpan(part, lang, t))
    .join(', ') || formatLeaveSpan(leave, lang, t)

/** Works out what a leave request leads to: its errors and warnings, the remaining balance and the approver. */
export async function assessLeaveRequest(
  deps: Deps,
  person: OfficialLeaveProfile,
  request: LeaveRequest,
  law: LeaveLaw,
  lang: Lang,
) {
  const {db} = deps
  const t = translator(lang)
  const directory = await unitDirectory(db)
  const approver = await determineLeaveApprover(person, request, {db, directory, law})
  const title = await loadLeaveApproverTitle(deps, db, {approver, unitId: person.unitId}, directory)
  const year = fiscalYearOf(request.fromDay)
  const balances = limitedLeaveKinds.flatMap((kind) => {
    if (kind !== toLeaveLimitKind(request.kind)) return []
    // Show no leave balance for an official who is returning to service. Such an official is exempt from the waiting
    // period for vacation, but the balance reflects the exemption only after the request is saved.
    if (isVacationWaitingPeriodExemption(request.returnedFrom)) return []
    const {left, isWhole} = calculateLeaveBalance(person, kind, year, law)
    const days = Math.max(
      0,
      left - countLeaveDays(withLeaveInterruptions(request, person.leaves), law.calendar, getFiscalYearDateRange(year)),
    )
    if (kind === 'vacation') return t(isWhole ? 'leave.count.left' : 'leave.count.leftAtLeast', {days})
    const more = countLeaveDaysOnlyInAgencyTotal(person, year, law.calendar)
    return [t('leave.count.paidLeft', {days}), ...(more > 0 ? [t('leave.notice.withoutForms', {days: more})] : [])]
  })
  const problems = validateLeaveRequest(person, request, law)
  const against = law
    .results(buildLeaveRequestFacts(person, request, law), lang)
    .filter(({outcome}) => outcome !== 'met')
  const isRefused = problems.length > 0 || against.some(({refuses}) => refuses)
  const effects = isRefused
    ? []
    : [...listUnpaidLeaveWarnings(person, request, law), ...listLeaveApprovalWarnings(person, request, law)]
  const warnings = [
    ...effects.map(({key, values}) => t(key, values)),
    ...against.map(({sentence, certainty}) => [sentence, certainty ?? []].flat().join(' · ')),
  ]
  const approverTitle = title ? translateTerms(title, lang) : t('leave.approver.department')
  return {problems, warnings, isRefused, balances, approver, approverTitle}
}

/** Builds the preview of a leave request: the remaining balance, the approver and any warnings. */
export async function buildLeavePreview(deps: Deps, person: OfficialLeaveProfile, request: LeaveRequest, lang: Lang) {
  const t = translator(lang)
  const law = await loadLeaveLaw(deps, deps.db)
  const {problems, warnings, isRefused, balances, approverTitle} = await assessLeaveRequest(
    deps,
    person,
    request,
    law,
    lang,
  )
  const against = [...problems.map(({message}) => t(message.key, message.values)), ...warnings]
  const approves = t('leave.count.approver', {title: approverTitle})
  return {
    tone: against.length > 0 ? 'attention' : 'info',
    items: [...against, ...(isRefused ? [] : [...balances, approves])].map((text) => ({text, href: null})),
  }
}
