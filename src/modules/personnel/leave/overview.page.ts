// View models of the leave overview page and of the page for one official's leave in a fiscal year.

import {type Ability, can, canSome, type Deps, type Translate} from '#core'
import {addMonths, type Calendar, type Day, fiscalYearOf, formatNumber, fullName} from '#thai'
import {optionalFact, type PageViewerContextWithActor, pageHead, withQuery} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import {calculateVacationEntitlement, calculateYearEndVacationLeft, listLeaveBalances} from './balance.ts'
import {formatLeavePeriods} from './count.page.ts'
import {countLeaveDays, splitLeaveAtInterruptions, withLeaveInterruptions} from './days.ts'
import {listLeaveTotalContradictions} from './effects.ts'
import {type LeaveLaw, loadLeaveLaw} from './law.ts'
import {leaveStatusBadge, officialLeaveCrumbs} from './leave.page.ts'
import {type LeaveRow, listApprovedLeaveOnDate, listOfficialLeave} from './leave.store.ts'
import {
  findFiscalHalfYear,
  getFiscalYearDateRange,
  leaveGridPath,
  leavePath,
  leaveRecordsPath,
  leavesPath,
  leaveTotalsPath,
  leaveYearPath,
  listFiscalHalfYears,
  officialLeavePath,
  officialLeaveTotalPath,
} from './leave.ts'
import {listLeaveAwaitingUser} from './pending.ts'
import {formatLeaveFigure, halfYearLeaveColumns} from './people.page.ts'
import {loadOfficialLeaveProfiles} from './person.store.ts'
import {calculatePersonHalfYearLeave, countLeaveDaysOnlyInAgencyTotal, type OfficialLeaveProfile} from './person.ts'

export const canSeeOthersLeave = (ability: Ability) =>
  canSome(ability, 'record', 'OfficialLeave') || canSome(ability, 'decide', 'OfficialLeave')

export const buildLeaveGridLink = (ability: Ability, t: Translate) =>
  canSome(ability, 'record', 'OfficialLeave') ? {label: t('leaveGrid.title'), href: leaveGridPath} : null

/**
 * Builds the tabs of the leave pages. The totals tab keeps linking to the previous half-year for two months after it
 * ends, because agencies submit their totals around then.
 */
export const leaveTabs = (current: 'today' | 'records' | 'year' | 'totals', today: Day, t: Translate) =>
  Object.entries({
    today: leavesPath,
    records: leaveRecordsPath,
    year: leaveYearPath,
    totals: leaveTotalsPath(findFiscalHalfYear(addMonths(today, -2)).from),
  }).map(([name, href]) => ({label: t(`leave.tab.${name}`), href, current: name === current}))

export const buildLeaveYearLinks = (year: number, path: string, query: Record<string, string> = {}) =>
  [year - 1, year, year + 1].map((each) => ({
    label: String(each),
    href: withQuery(path, {...query, year: each}),
    current: each === year,
  }))

const itemOf = (row: LeaveRow, calendar: Calendar, {lang, t}: PageViewerContextWithActor) => ({
  id: row.id,
  href: leavePath(row.id),
  name: t(`leave.kind.${row.kind}`),
  under: null as string | null,
  when: formatLeavePeriods(row, lang, t),
  days: countLeaveDays(row, calendar),
  badge: leaveStatusBadge(row, t),
})

async function buildYearSummary(
  {db}: Deps,
  person: OfficialLeaveProfile,
  year: number,
  law: LeaveLaw,
  reader: PageViewerContextWithActor,
) {
  const {ability, t} = reader
  const rows = await listOfficialLeave(db, ability, person.id, getFiscalYearDateRange(year))
  const balances = listLeaveBalances(person, year, law)
  return {
    year,
    carried: calculateVacationEntitlement(person, year, law).carried,
    balances,
    tiles: balances.map(({kind, days, used, left, isWhole, isRecorded}) => ({
      label: t(`leave.left.${kind}`),
      value: formatNumber(left),
      note: [
        t(isRecorded || used > 0 ? 'leave.left.of' : 'leave.left.unrecorded', {used, days}),
        ...(isWhole ? [] : [t('leave.left.atLeast')]),
      ].join(' · '),
      href: null,
      tone: used > days ? 'attention' : 'neutral',
    })),
    items: rows.toReversed().map((row) => itemOf(withLeaveInterruptions(row, person.leaves), law.calendar, reader)),
  }
}

export async function leaveOverviewPage(deps: Deps, reader: PageViewerContextWithActor) {
  const {db} = deps
  const {ability, actor, today, t} = reader
  const law = await loadLeaveLaw(deps, db)
  const directory = await unitDirectory(db)
  const [self] = actor.officialId ? (await loadOfficialLeaveProfiles(db, [actor.officialId])).values() : []
  const withName = (row: LeaveRow) => {
    const item = itemOf(row, law.calendar, reader)
    return {...item, name: fullName(row), under: `${item.name} · ${directory.get(row.unitId)?.label}`}
  }
  const others = canSeeOthersLeave(ability) && {
    tabs: leaveTabs('today', today, t),
    waiting: (await listLeaveAwaitingUser(deps, reader)).map(withName),
    away: (await listApprovedLeaveOnDate(db, ability, today))
      .map((row, _, all) =>
        withLeaveInterruptions(
          row,
          all.filter(({officialId}) => officialId === row.officialId),
        ),
      )
      .filter((row) => splitLeaveAtInterruptions(row).some(({fromDay, toDay}) => fromDay <= today && today <= toDay))
      .map(withName),
  }
  return {
    ...pageHead(t('leave.many')),
    grid: buildLeaveGridLink(ability, t),
    ask: self && !self.hasLeft ? `${leavesPath}/new` : null,
    own: self
      ? {...(await buildYearSummary(deps, self, fiscalYearOf(today), law, reader)), href: officialLeavePath(self.id)}
      : null,
    others: others || null,
  }
}

export async function officialLeavePage(
  deps: Deps,
  person: OfficialLeaveProfile,
  year: number,
  reader: PageViewerContextWithActor,
) {
  const {ability, today, t} = reader
  const records = can(ability, 'record', 'OfficialLeave', person)
  const lastSummer = findFiscalHalfYear(getFiscalYearDateRange(year - 1).to).from
  const law = await loadLeaveLaw(deps, deps.db)
  const totalsOf = (from: Day) => (records ? officialLeaveTotalPath(from, person.id) : null)
  const {sent, max} = calculateYearEndVacationLeft(person, year - 1, law)
  const days = countLeaveDaysOnlyInAgencyTotal(person, year, law.calendar)
  const items = [
    ...listLeaveTotalContradictions(person, year, law).map(({key, values}) => ({
      text: t(key, values),
      href: totalsOf(values.from),
    })),
    ...(sent !== null && sent > max
      ? [{text: t('leave.notice.lessLeft', {sent, max}), href: totalsOf(lastSummer)}]
      : []),
    ...(days > 0 ? [{text: t('leave.notice.withoutForms', {days}), href: null}] : []),
  ]
  return {
    title: t('leave.of', {name: person.name}),
    crumbs: officialLeaveCrumbs(person, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    years: buildLeaveYearLinks(year, officialLeavePath(person.id)),
    record: records ? `${officialLeavePath(person.id)}/paper` : null,
    carry: totalsOf(lastSummer),
    ...(await buildYearSummary(deps, person, year, law, reader)),
    notice: items.length > 0 ? {tone: 'attention', title: null, text: null, items} : null,
    halfYears: listFiscalHalfYears(year).map((half) => {
      const figures = calculatePersonHalfYearLeave(person, half, law.calendar)
      const isShown = half.from <= today || halfYearLeaveColumns.some((name) => figures[name])
      const facts = (isShown ? halfYearLeaveColumns : []).flatMap((name) =>
        optionalFact(t(`leaveTotal.column.${name}`), formatLeaveFigure(figures, name, t)),
      )
      return {title: t('leaveTotal.forIncrease', half), figures, facts}
    }),
  }
}
