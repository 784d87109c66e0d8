// View models of the leave overview page and of the page for one official's leave in a fiscal year.

import {type Ability, can, canSome, type Deps, type Translate} from '#core'
import {addMonths, type Calendar, type Day, fiscalYearOf, formatNumber, fullName} from '#thai'
import {fact, type PersonalReader, pageHead, withQuery} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import {balanceOf, isRecorded, limitedKinds, vacationLeft, vacationOf} from './balance.ts'
import {partsText} from './count.page.ts'
import {daysCounted, partsOf, withGaps} from './days.ts'
import {contradictionsIn} from './effects.ts'
import {type LeaveLaw, leaveLaw} from './law.ts'
import {personCrumbs, stateBadge} from './leave.page.ts'
import {type LeaveRow, leaveOfOne, leaveOn} from './leave.store.ts'
import {
  fiscalPeriod,
  halfYearOf,
  halfYearsOf,
  leaveOfPath,
  leavePath,
  leavesPath,
  leaveTotalOfPath,
  leaveTotalsPath,
  leaveYearPath,
} from './leave.ts'
import {figureText, halfYearColumns} from './people.page.ts'
import {peopleOf} from './person.store.ts'
import {daysWithoutForms, halfYearOfPerson, type Person} from './person.ts'
import {waitingFor} from './waiting.ts'

export const seesOthers = (ability: Ability) =>
  canSome(ability, 'record', 'OfficialLeave') || canSome(ability, 'decide', 'OfficialLeave')

/**
 * Builds the tabs of the leave pages. The totals tab opens a half-year until two months after its end, because agencies
 * submit their totals around that time.
 */
export const leaveTabs = (current: 'today' | 'year' | 'totals', today: Day, t: Translate) =>
  Object.entries({
    today: leavesPath,
    year: leaveYearPath,
    totals: leaveTotalsPath(halfYearOf(addMonths(today, -2)).from),
  }).map(([name, href]) => ({label: t(`leave.tab.${name}`), href, current: name === current}))

export const yearLinks = (year: number, path: string, query: Record<string, string> = {}) =>
  [year - 1, year, year + 1].map((each) => ({
    label: String(each),
    href: withQuery(path, {...query, year: each}),
    current: each === year,
  }))

const itemOf = (row: LeaveRow, calendar: Calendar, {lang, t}: PersonalReader) => ({
  id: row.id,
  href: leavePath(row.id),
  name: t(`leave.kind.${row.kind}`),
  under: null as string | null,
  when: partsText(row, lang, t),
  days: daysCounted(row, calendar),
  badge: stateBadge(row, t),
})

async function yearOf({db}: Deps, person: Person, year: number, law: LeaveLaw, reader: PersonalReader) {
  const {ability, t} = reader
  const rows = await leaveOfOne(db, ability, person.id, fiscalPeriod(year))
  const balances = limitedKinds.map((kind) => ({
    kind,
    ...balanceOf(person, kind, year, law),
    isRecorded: isRecorded(person, kind, year, law),
  }))
  return {
    year,
    carried: vacationOf(person, year, law).carried,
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
    items: rows.toReversed().map((row) => itemOf(withGaps(row, person.leaves), law.calendar, reader)),
  }
}

export async function overviewPage(deps: Deps, reader: PersonalReader) {
  const {db} = deps
  const {ability, actor, today, t} = reader
  const law = await leaveLaw(deps, db)
  const directory = await unitDirectory(db)
  const [self] = actor.officialId ? (await peopleOf(db, [actor.officialId])).values() : []
  const withName = (row: LeaveRow) => {
    const item = itemOf(row, law.calendar, reader)
    return {...item, name: fullName(row), under: `${item.name} · ${directory.get(row.unitId)?.label}`}
  }
  const others = seesOthers(ability) && {
    tabs: leaveTabs('today', today, t),
    waiting: (await waitingFor(db, reader)).map(withName),
    away: (await leaveOn(db, ability, today))
      .map((row, _, all) =>
        withGaps(
          row,
          all.filter(({officialId}) => officialId === row.officialId),
        ),
      )
      .filter((row) => partsOf(row).some(({fromDay, toDay}) => fromDay <= today && today <= toDay))
      .map(withName),
  }
  return {
    ...pageHead(t('leave.many')),
    ask: self && !self.hasLeft ? `${leavesPath}/new` : null,
    own: self ? {...(await yearOf(deps, self, fiscalYearOf(today), law, reader)), href: leaveOfPath(self.id)} : null,
    others: others || null,
  }
}

export async function personPage(deps: Deps, person: Person, year: number, reader: PersonalReader) {
  const {ability, t} = reader
  const records = can(ability, 'record', 'OfficialLeave', person)
  const lastSummer = halfYearOf(fiscalPeriod(year - 1).to).from
  const law = await leaveLaw(deps, deps.db)
  const totalsOf = (from: Day) => (records ? leaveTotalOfPath(from, person.id) : null)
  const {sent, max} = vacationLeft(person, year - 1, law)
  const days = daysWithoutForms(person, year, law.calendar)
  const items = [
    ...contradictionsIn(person, year, law).map(({key, values}) => ({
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
    crumbs: personCrumbs(person, t).map((crumb, at) => (at === 0 ? crumb : {...crumb, href: null})),
    years: yearLinks(year, leaveOfPath(person.id)),
    record: records ? `${leaveOfPath(person.id)}/paper` : null,
    carry: totalsOf(lastSummer),
    ...(await yearOf(deps, person, year, law, reader)),
    notice: items.length > 0 ? {tone: 'attention', title: null, text: null, items} : null,
    halfYears: halfYearsOf(year).map((half) => {
      const figures = halfYearOfPerson(person, half, law.calendar)
      const facts = halfYearColumns.map((name) => {
        const value = figureText(figures, name, t) ?? t('leave.unrecorded')
        return fact(t(`leaveTotal.column.${name}`), value)
      })
      return {title: t('leaveTotal.forIncrease', half), figures, facts}
    }),
  }
}
