import {canSome} from '../../platform/access/ability.ts'
import {showDocument} from '../../platform/documents/index.ts'
import type {Ctx} from '../../platform/http/context.ts'
import {show, wordsFor} from '../../platform/http/page.ts'
import {queryOf} from '../../platform/http/query.ts'
import {sendWorkbook} from '../../platform/http/send-workbook.ts'
import {notFound} from '../../platform/refusal.ts'
import {readSetting} from '../../platform/settings/index.ts'
import {writeWorkbook} from '../../platform/sheets/write-workbook.ts'
import type {Parts, Routes} from '../../platform/slice.ts'
import {centreTabs} from '../desk/tabs.ts'
import {listsOn} from '../lists.ts'
import {matterSubject} from '../matter/matter.ts'
import {agenciesPage, readAgencies} from './agencies.page.ts'
import {reportPage, sheetOf, titleOf} from './report.page.ts'
import {papers, reportPaper} from './report.paper.ts'
import {countMatters, countPlaces} from './report.store.ts'
import {agenciesAddress, originsOf, periodOf, reportsAddress, tableOf, yearPeriod} from './report.ts'

export function reportRoutes(router: Routes, parts: Parts): void {
  router.get(reportsAddress, (ctx) => showReport(ctx as Ctx, parts))
  for (const kind of papers) router.get(`${reportsAddress}/${kind}`, (ctx) => showPaper(ctx as Ctx, parts, kind))
  router.get(`${reportsAddress}/export.xlsx`, (ctx) => sendTable(ctx as Ctx, parts))
  router.get(agenciesAddress, (ctx) => showAgencies(ctx as Ctx, parts))
}

/** @throws Refusal not-found */
async function readReport(ctx: Ctx, {db, clock}: Parts) {
  const [{ability}, today] = [ctx.state.caller, clock.today()]
  if (!canSome(ability, 'know', matterSubject)) throw notFound()
  const period = periodOf(queryOf(ctx), today)
  const [lists, groups] = await Promise.all([listsOn(db, today), countMatters(db, ability, period)])
  return {period, today, lists, counts: tableOf(groups, lists.topics)}
}

async function showReport(ctx: Ctx, parts: Parts): Promise<void> {
  const read = await readReport(ctx, parts)
  const least = await readSetting(parts.db, 'centre.smallestShown', read.today)
  const origins = originsOf(
    await countPlaces(parts.db, ctx.state.caller.ability, read.period),
    read.lists.places,
    least,
  )
  const [{caller, lang}, t] = [ctx.state, wordsFor(ctx)]
  const tabs = centreTabs(caller.ability, reportsAddress, t)
  show(ctx, parts, 'damrongtham/report/show', {...reportPage({...read, origins, least}, lang, t), tabs})
}

async function showPaper(ctx: Ctx, parts: Parts, kind: (typeof papers)[number]): Promise<void> {
  const read = await readReport(ctx, parts)
  const office = await readSetting(parts.db, 'office.name', read.today)
  await showDocument(ctx, parts, 'damrongtham/report/print', reportPaper(kind, read, office, read.today))
}

async function sendTable(ctx: Ctx, parts: Parts): Promise<void> {
  const [read, t, {lang}] = [await readReport(ctx, parts), wordsFor(ctx), ctx.state]
  const bytes = await writeWorkbook({sheet: t('centreReport.centre'), ...sheetOf(read, lang, t)})
  sendWorkbook(ctx, titleOf(read.period, lang, t), bytes)
}

async function showAgencies(ctx: Ctx, parts: Parts): Promise<void> {
  const [{ability}, today, t] = [ctx.state.caller, parts.clock.today(), wordsFor(ctx)]
  if (!canSome(ability, 'count', matterSubject)) throw notFound()
  const {year} = periodOf(queryOf(ctx), today)
  const agencies = await readAgencies(parts.db, ability, yearPeriod(year, today), t)
  show(ctx, parts, 'damrongtham/report/agencies', agenciesPage(agencies, year, today, t))
}
