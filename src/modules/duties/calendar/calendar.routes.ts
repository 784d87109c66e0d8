import type {Deps} from '#core'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {type Ctx, type Routes, show, translatorFor} from '#web'
import {dutyName} from '../duty.store.ts'
import {dutyPath, itemPath} from '../duty.ts'
import {dueBetween, type Standing} from '../item/standing.store.ts'
import {tally} from '../item/standing.ts'
import {calendarPath, dutyTabs, requestedYear, yearsBeside} from '../tabs.ts'
import {monthsOf} from './calendar.ts'

export function calendarRoutes(router: Routes, deps: Deps): void {
  router.get(calendarPath, (ctx) => showCalendar(ctx, deps))
}

/** More items of one duty on one day stand as one line, for who may open their year. */
const mostApart = 3

async function showCalendar(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const today = deps.clock.today()
  const year = requestedYear(ctx, today)
  const tabs = dutyTabs(caller.ability, calendarPath, t)
  const due = await dueBetween(deps.db, caller.ability, fiscalYearStart(year), fiscalYearEnd(year))
  const rows = [...Map.groupBy(due, ({dueOn, dutyId}) => dueOn + dutyId).values()]
    .flatMap((some) => (some.length > mostApart && tabs ? [some] : some.map((item) => [item])))
    .map((some) => {
      const [item] = some as [Standing]
      const {all, settled, waived, late} = tally(some, today)
      const open = all - settled
      const note = open > 0 ? 'duty.dueOpen' : waived > 0 ? 'duty.dueWaived' : 'duty.dueSettled'
      return {
        dueOn: item.dueOn,
        label: some.length > 1 ? t('duty.itemsDue', {count: some.length}) : `${item.code} ${item.title}`,
        note: t(note, {day: item.dueOn, duty: dutyName(item, t), open, waived}),
        href: some.length > 1 ? dutyPath(item.dutyId) : itemPath(item.id),
        tone: late > 0 ? 'attention' : open > 0 ? 'info' : waived > 0 ? 'neutral' : 'good',
      }
    })
  show(ctx, deps, 'duties/calendar', {
    title: t('duty.calendarOf', {year}),
    crumbs: [{label: t('duty.calendar'), href: null}],
    year,
    tabs,
    years: yearsBeside(calendarPath, year),
    months: monthsOf(year, today, lang).map((each) => ({
      ...each,
      due: rows.filter(({dueOn}) => dueOn.startsWith(each.month)),
    })),
  })
}
