import {type Deps, transact} from '#core'
import {notFound} from '#lib'
import {type WrittenCell, workbookPieces} from '#lib/sheets'
import {showDocument} from '#services/documents'
import {readSetting} from '#services/settings'
import {endOfTime, fiscalYearOf} from '#thai'
import {type Ctx, queryOf, type Routes, sendWorkbook, show, translatorFor} from '#web'
import {countedFor, docketsFor} from '../docket/access.store.ts'
import {dockets} from '../docket/docket.store.ts'
import {docketTabs} from '../docket/tabs.ts'
import {thai} from '../step/paper.ts'
import {ministrySheet} from './ministry.ts'
import {
  allNotesOf,
  pathOf,
  reports,
  type StatisticsPageData,
  type StatisticsParams,
  sheetOf,
  shownTables,
  statisticsPage,
  tablesOf,
  titleOf,
  unrecordedIn,
} from './statistics.page.ts'
import {publicFigures, readYear} from './statistics.store.ts'
import {countsOwn, figuresOf, mayCount, statisticsPath} from './statistics.ts'

export function statisticsRoutes(router: Routes, deps: Deps): void {
  router.get(statisticsPath, (ctx) => showStatistics(ctx, deps))
  router.get(`${statisticsPath}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${statisticsPath}/export.xlsx`, (ctx) => sendFigures(ctx, deps))
  router.get(`${statisticsPath}/ministry.xlsx`, (ctx) => sendCases(ctx, deps))
}

const yearsOffered = 5
const mostYearsBack = 100

/** What cannot be read, or is not open to him, is replaced by the usual choice. @throws Refusal not-found */
function readRequest(ctx: Ctx, {clock}: Deps) {
  const {ability} = ctx.state.caller
  const query = queryOf(ctx)
  const now = fiscalYearOf(clock.today())
  const editions = [...(countsOwn(ability) ? ['own' as const] : []), ...(mayCount(ability) ? ['public' as const] : [])]
  const edition = editions.find((each) => each === query.edition) ?? editions[0]
  if (!edition) throw notFound()
  const typed = Number(query.year)
  const isYear = Number.isInteger(typed) && typed <= now && typed > now - mostYearsBack
  const year = isYear ? typed : edition === 'own' ? now : now - 1
  const params: StatisticsParams = {year, edition, report: reports.find((each) => each === query.report) ?? 'committee'}
  const years = new Set([...Array.from({length: yearsOffered}, (_, back) => now - back), year])
  return {asked: params, editions, years: [...years]}
}

async function readFigures(
  ctx: Ctx,
  {db, clock}: Deps,
  params: StatisticsParams,
  t = translatorFor(ctx),
): Promise<StatisticsPageData> {
  const {ability} = ctx.state.caller
  const today = clock.today()
  const {year} = params
  const unrecorded = await unrecordedIn(db, year, today, t)
  if (params.edition === 'public') return {...params, unrecorded, ...(await publicFigures(db, {ability}, year, today))}
  const least = await readSetting(db, 'integrity.smallestShown', today)
  const read = await readYear(db, countedFor(db, ability), year, endOfTime)
  return {...params, unrecorded, least, until: today, figures: figuresOf(read, year, today)}
}

async function showStatistics(ctx: Ctx, deps: Deps): Promise<void> {
  const {asked: params, ...choices} = readRequest(ctx, deps)
  const t = translatorFor(ctx)
  const page = statisticsPage(await readFigures(ctx, deps, params), choices, ctx.state.lang, t)
  const {tabs, tabsLabel} = docketTabs(ctx.state.caller.ability, statisticsPath, t)
  show(ctx, deps, 'integrity/statistics/show', {...page, tabsLabel, tabs: tabs.length > 1 ? tabs : []})
}

/** @throws Refusal not-found: there are none yet */
async function endedFigures(ctx: Ctx, deps: Deps, t = translatorFor(ctx)): Promise<StatisticsPageData> {
  const read = await readFigures(ctx, deps, readRequest(ctx, deps).asked, t)
  if (!read.figures) throw notFound()
  return read
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await endedFigures(ctx, deps, thai)
  await showDocument(ctx, deps, 'integrity/statistics/print', {
    title: titleOf(read, thai),
    crumbs: [],
    back: pathOf(read),
    secrecy: read.edition === 'own' ? 'ลับ' : null,
    office: await readSetting(deps.db, 'office.name', deps.clock.today()),
    tables: shownTables(tablesOf(read, 'th', thai)),
    notes: allNotesOf(read, thai),
  })
}

type Written = {headings: string[]; rows: WrittenCell[][]; widths: number[]}

async function workbookOf(sheet: string, {rows, ...written}: Written): Promise<Buffer> {
  async function* each() {
    yield* rows
  }
  return Buffer.concat(await Array.fromAsync(workbookPieces({sheet, ...written, rows: each()})))
}

async function sendFigures(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await endedFigures(ctx, deps)
  const t = translatorFor(ctx)
  const sheet = {...sheetOf(read, ctx.state.lang, t), widths: [70, 18, 18, 18]}
  sendWorkbook(ctx, sheet.headings[0] ?? '', await workbookOf(String(read.year), sheet))
}

/** Each docket's own trail tells that it went out: one event for all would tell how many there are. */
async function sendCases(ctx: Ctx, deps: Deps): Promise<void> {
  const {asked: params, editions} = readRequest(ctx, deps)
  if (!editions.includes('own')) throw notFound()
  const {caller} = ctx.state
  const among = docketsFor(deps.db, caller.ability).where('docket.caseOn', 'is not', null)
  const cases = await readYear(deps.db, among, params.year, endOfTime)
  const sheet = ministrySheet(cases)
  const bytes = await workbookOf('ลับ', {...sheet, widths: sheet.headings.map(() => 22)})
  await transact(deps, caller, async (tx) => {
    for (const docket of cases) dockets.tell(tx, docket, 'exported')
  })
  sendWorkbook(ctx, `(ลับ) การดำเนินการทางวินัย ปีงบประมาณ ${params.year}`, bytes)
}
