import type {Deps} from '#core'
import {officeNames, postOf} from '#services/approvals'
import {showDocument} from '#services/documents'
import {fiscalYearStart} from '#thai'
import {type Ctx, queryOf, type Routes, readerOf, show} from '#web'
import {hasGap, sayingGap} from '../../disposal/gap.store.ts'
import {engagementYears} from '../../fieldwork/engagement/engagement-list.store.ts'
import {chiefAuditorName} from '../../memorandum.ts'
import {leaveRoutes} from './leave.routes.ts'
import {proposalOffers} from './proposal/proposal.offers.ts'
import {proposalRoutes} from './proposal/proposal.routes.ts'
import {quartersPage} from './quarters.page.ts'
import {quartersOf} from './quarters.ts'
import {readRequest, readSchedule} from './read-schedule.ts'
import {schedulePage} from './schedule.page.ts'
import {engagementDays, minutesByDay, plannedItems} from './schedule.store.ts'
import {scheduleSheet} from './schedule-sheet.page.ts'
import {slotRoutes} from './slot.routes.ts'
import {scheduleOf, schedulePath} from './slot.ts'
import {timelineOf} from './timeline/timeline.page.ts'
import {entryOf, viewOf} from './timeline/timeline.ts'

export function scheduleRoutes(router: Routes, deps: Deps): void {
  router.get(schedulePath, (ctx) => showSchedule(ctx, deps))
  router.get(`${schedulePath}/print`, async (anyCtx) => {
    const ctx = anyCtx as Ctx
    const read = await readSchedule(ctx, deps)
    const signer = postOf('unit-head', await officeNames(deps, deps.db, read.unitId))
    const signerName = await chiefAuditorName(deps.db, deps.clock.today())
    const gap = await hasGap(deps.db, {unitId: read.unitId, from: fiscalYearStart(read.year)})
    await showDocument(ctx, deps, 'audit/schedule/print', {...scheduleSheet(read, gap), signer, signerName})
  })
  router.get(`${schedulePath}/comparison`, (ctx) => showComparison(ctx, deps))
  proposalRoutes(router, deps)
  slotRoutes(router, deps)
  leaveRoutes(router, deps)
}

async function showSchedule(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readSchedule(ctx, deps)
  const reader = readerOf(ctx, deps)
  const {t} = reader
  const query = queryOf(ctx)
  const since = {unitId: read.unitId, from: fiscalYearStart(read.year)}
  const page = {...(await sayingGap(schedulePage(read, reader), deps.db, since, t)), ...proposalOffers(read, reader)}
  const more = [
    {label: t('schedule.form.leave.title'), href: page.addLeave, icon: 'calendar'},
    {label: t('proposal.anew'), href: page.proposeAnew, icon: 'history'},
    {label: t('schedule.comparison.title'), href: page.comparison, icon: 'chart'},
    {label: t('timeline.sheet'), href: page.print, icon: 'printer'},
  ]
  show(ctx, deps, 'audit/schedule/index', {
    ...page,
    more: more.filter(({href}) => href),
    timeline:
      query.view === 'table' ? null : timelineOf(read, read.slots.map(entryOf), viewOf(query, read.year), reader),
    asTimeline: scheduleOf(read.year),
  })
}

async function showComparison(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability, unit, year, span} = await readRequest(ctx, deps)
  const items = await plannedItems(db, unit.id, year)
  const read = {
    year,
    years: await engagementYears(db, ability, [unit.id]),
    planId: items[0]?.planId ?? null,
    quarters: quartersOf({
      items,
      engagements: await engagementDays(db, ability, unit.id, span),
      hours: await minutesByDay(db, ability, unit.id, span),
      ...span,
    }),
  }
  const reader = readerOf(ctx, deps)
  const page = await sayingGap(quartersPage(read, reader), db, {unitId: unit.id, from: span.fromDay}, reader.t)
  show(ctx, deps, 'audit/schedule/comparison', page)
}
