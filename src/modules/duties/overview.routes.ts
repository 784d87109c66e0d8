// The pages that cover all duties: the year's overview, the monthly calendar and the lists of items.
import {can, type Deps} from '#core'
import {serveList} from '#services/lists'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {type Ctx, type Routes, show, translatorFor} from '#web'
import {buildOfficeCalendarMonths} from './calendar/calendar.ts'
import {formatDutyYearName} from './duty.store.ts'
import {dutiesPath, dutyItemPath, dutyKinds, dutyPath, dutySubject} from './duty.ts'
import {dutyItemList, lateDutyItemList} from './item/item.list.ts'
import {type DutyItemSummary, listDutyItemsDueBetween} from './item/summary.store.ts'
import {countDutyItemsByStatus} from './item/summary.ts'
import {loadDutiesOfYear} from './overview.read.ts'
import {adjacentYearLinks, dutyCalendarPath, dutyTabs, readFiscalYearParam} from './tabs.ts'

export function dutyOverviewRoutes(router: Routes, deps: Deps): void {
  router.get(dutiesPath, async (ctx) => show(ctx, deps, 'duties/index', await loadOverview(ctx, deps)))
  serveList(router, deps, dutyItemList)
  serveList(router, deps, lateDutyItemList)
  router.get(dutyCalendarPath, (ctx) => showCalendar(ctx, deps))
}

async function loadOverview(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const year = readFiscalYearParam(ctx, today)
  const {unitId, opened, earlier} = await loadDutiesOfYear(deps.db, ability, year)
  const kinds = dutyKinds.map((kind) => {
    const duty = opened.find((each) => each.kind === kind)
    const counts = duty?.items ? countDutyItemsByStatus(duty.items, today) : null
    const opens = !duty && can(ability, 'edit', dutySubject, {unitId, kind})
    const [tone, state] = duty ? (duty.closedOn ? ['good', 'closed'] : ['info', 'open']) : ['neutral', 'unopened']
    return {
      kind,
      name: t(`duty.kind.${kind}`),
      href: duty ? dutyPath(duty.id) : null,
      open: opens ? `${dutyPath('new')}?kind=${kind}&year=${year}` : null,
      badge: duty?.destroyedOn
        ? {tone: 'neutral', label: t('disposal.fate.destroyed')}
        : {tone, label: t(`duty.${state}`)},
      counts,
    }
  })
  return {
    title: t('duty.ofYear', {year}),
    crumbs: [{label: t('duty.many'), href: null}],
    year,
    tabs: dutyTabs(ability, dutiesPath, t),
    years: adjacentYearLinks(dutiesPath, year),
    kinds,
    earlier: earlier.map((duty) => ({
      label: formatDutyYearName(duty, t),
      note: null,
      href: dutyPath(duty.id),
      tone: 'info',
    })),
  }
}

/**
 * A duty may have many items due on the same date. The calendar lists up to this many separately. A larger number is
 * collapsed into one line, provided that the user may open the duty's page for that year.
 */
const maxSeparateItems = 3

async function showCalendar(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const year = readFiscalYearParam(ctx, today)
  const tabs = dutyTabs(caller.ability, dutyCalendarPath, t)
  const due = await listDutyItemsDueBetween(deps.db, caller.ability, fiscalYearStart(year), fiscalYearEnd(year))
  const rows = [...Map.groupBy(due, ({dueOn, dutyId}) => dueOn + dutyId).values()]
    .flatMap((some) => (some.length > maxSeparateItems && tabs ? [some] : some.map((item) => [item])))
    .map((some) => {
      const [item] = some as [DutyItemSummary]
      const {all, settled, waived, late} = countDutyItemsByStatus(some, today)
      const open = all - settled
      const note = open > 0 ? 'duty.dueOpen' : waived > 0 ? 'duty.dueWaived' : 'duty.dueSettled'
      return {
        dueOn: item.dueOn,
        label: some.length > 1 ? t('duty.itemsDue', {count: some.length}) : `${item.code} ${item.title}`,
        note: t(note, {day: item.dueOn, duty: formatDutyYearName(item, t), open, waived}),
        href: some.length > 1 ? dutyPath(item.dutyId) : dutyItemPath(item.id),
        tone: late > 0 ? 'attention' : open > 0 ? 'info' : waived > 0 ? 'neutral' : 'good',
      }
    })
  show(ctx, deps, 'duties/calendar', {
    title: t('duty.calendarOf', {year}),
    crumbs: [{label: t('duty.calendar'), href: null}],
    year,
    tabs,
    years: adjacentYearLinks(dutyCalendarPath, year),
    months: buildOfficeCalendarMonths(year, today, lang).map((each) => ({
      ...each,
      due: rows.filter(({dueOn}) => dueOn.startsWith(each.month)),
    })),
  })
}
