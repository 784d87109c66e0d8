// The pages that cover all duties: the year's overview, the monthly calendar and the list of late items.
import {can, canSome, type Deps} from '#core'
import {notFound} from '#lib'
import {listRoutes} from '#services/lists'
import {fiscalYearEnd, fiscalYearStart, formatDay} from '#thai'
import {type Ctx, listPage, pageHead, type Routes, show, translatorFor} from '#web'
import {buildOfficeCalendarMonths} from './calendar/calendar.ts'
import {formatDutyYearName} from './duty.store.ts'
import {dutiesPath, dutyItemPath, dutyItemSubject, dutyKinds, dutyPath, dutySubject} from './duty.ts'
import {type DutyItemSummary, listDutyItemsDueBetween, listOpenDutyItems} from './item/summary.store.ts'
import {buildDutyItemRows, countDutyItemsByStatus, isDutyItemOverdue, isDutyItemUnowned} from './item/summary.ts'
import {loadDutiesOfYear} from './overview.read.ts'
import {adjacentYearLinks, dutyCalendarPath, dutyTabs, lateDutyItemsPath, readFiscalYearParam} from './tabs.ts'

export function dutyOverviewRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: dutiesPath, view: 'duties/index', page: (ctx) => loadOverview(ctx, deps)})
  listRoutes(router, deps, {path: lateDutyItemsPath, page: (ctx) => loadLateItemsPage(ctx, deps)})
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

async function loadLateItemsPage(ctx: Ctx, deps: Deps) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  if (!canSome(caller.ability, 'read', dutySubject)) throw notFound()
  const found = (await listOpenDutyItems(deps.db)).filter((item) => can(caller.ability, 'read', dutyItemSubject, item))
  const all = [
    ...found.filter((item) => isDutyItemOverdue(item, today)),
    ...found.filter((item) => !isDutyItemOverdue(item, today) && isDutyItemUnowned(item)),
  ]
  const shown = buildDutyItemRows(all, today, t)
  const rows = all.map((item, at) => ({
    href: dutyItemPath(item.id),
    name: `${item.code} ${item.title}`,
    under: formatDutyYearName(item, t),
    owner: [item.owner, shown[at]?.lacks].filter(Boolean).join(' · '),
    dueOn: item.dueOn,
    badge: shown[at]?.badge ?? null,
  }))
  const place = {
    ...pageHead(t('duty.late'), {label: t('duty.many'), href: dutiesPath}),
    lead: t('duty.lead.late'),
    tabs: dutyTabs(caller.ability, lateDutyItemsPath, t),
    tabsLabel: t('duty.many'),
    empty: {why: t('duty.noneLate'), todo: null, action: null},
  }
  type Row = (typeof rows)[number]
  const columns = [
    {label: 'dutyItem.field.owner', of: (row: Row) => row.owner},
    {label: 'dutyItem.field.dueOn', of: (row: Row) => formatDay(row.dueOn, lang, 'short'), as: 'nowrap' as const},
    {label: 'dutyItem.field.state', of: (row: Row) => row.badge},
  ]
  return listPage(place, 'dutyItem.field.title', rows, columns, t)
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
