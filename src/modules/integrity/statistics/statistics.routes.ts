import {type Deps, transact} from '#core'
import {notFound, orNotFound} from '#lib'
import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {showDocument} from '#services/documents'
import {translateTable} from '#services/lists'
import {readSetting} from '#services/settings'
import {endOfTime, fiscalYearOf} from '#thai'
import {type Ctx, parseQueryParams, type Routes, sendWorkbook, show, translatorFor} from '#web'
import {choiceFilter, readFilters, yearFilter} from '#web/fields'
import {selectAccessibleDockets, selectDocketsIncludingDestroyed} from '../docket/access.store.ts'
import type {DocketStepName} from '../docket/details.ts'
import {dockets} from '../docket/docket.store.ts'
import {type AccusedProceedings, deriveProceedingsState, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {docketTabs} from '../docket/tabs.ts'
import {thai} from '../step/paper.ts'
import {
  buildComplaintStatisticsSheet,
  buildComplaintStatisticsUrl,
  complaintReportTypes,
  findUnrecordedComplaintPeriod,
  formatComplaintStatisticsTitle,
  formatStatisticsTables,
  listAllStatisticsNotes,
  omitHiddenTables,
  type StatisticsPageData,
  type StatisticsParams,
  statisticsPage,
} from './statistics.page.ts'
import {type ComplaintStatisticsDocket, loadComplaintsOfYear, loadPublicComplaintFigures} from './statistics.store.ts'
import {
  calculateComplaintFigures,
  canSeeInternalComplaintStatistics,
  canSeePublicComplaintStatistics,
  getComplaintOutcome,
  statisticsPath,
} from './statistics.ts'

export function statisticsRoutes(router: Routes, deps: Deps): void {
  router.get(statisticsPath, (ctx) => showStatistics(ctx, deps))
  router.get(`${statisticsPath}/print`, (ctx) => showPrint(ctx, deps))
  router.get(`${statisticsPath}/export.xlsx`, (ctx) => sendFigures(ctx, deps))
  router.get(`${statisticsPath}/ministry.xlsx`, (ctx) => sendCases(ctx, deps))
}

const yearsOffered = 5
const maxYearsBack = 100

/**
 * Parses the year, report and edition from the query string. An invalid or forbidden value is replaced by the default.
 * @throws Refusal not-found if the user may see no edition.
 */
function readRequest(ctx: Ctx, {clock}: Deps) {
  const {ability} = ctx.state.caller
  const query = parseQueryParams(ctx)
  const now = fiscalYearOf(clock.today())
  const editions = [
    ...(canSeeInternalComplaintStatistics(ability) ? ['own' as const] : []),
    ...(canSeePublicComplaintStatistics(ability) ? ['public' as const] : []),
  ]
  const usual = orNotFound(editions[0])
  const filters = readFilters(query, {
    edition: choiceFilter(['own', 'public']),
    year: (text) => [yearFilter(text) ?? 0].find((year) => year <= now && year > now - maxYearsBack),
    report: choiceFilter(complaintReportTypes),
  })
  const edition = editions.find((each) => each === filters.edition) ?? usual
  const year = filters.year ?? (edition === 'own' ? now : now - 1)
  const params: StatisticsParams = {
    year,
    edition,
    report: filters.report ?? 'committee',
  }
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
  const unrecorded = await findUnrecordedComplaintPeriod(db, year, today, t)
  if (params.edition === 'public')
    return {...params, unrecorded, ...(await loadPublicComplaintFigures(db, {ability}, year, today))}
  const least = await readSetting(db, 'integrity.smallestShown', today)
  const read = await loadComplaintsOfYear(db, selectDocketsIncludingDestroyed(db, ability), year, endOfTime)
  return {...params, unrecorded, least, until: today, figures: calculateComplaintFigures(read, year, today)}
}

async function showStatistics(ctx: Ctx, deps: Deps): Promise<void> {
  const {asked: params, ...choices} = readRequest(ctx, deps)
  const t = translatorFor(ctx)
  const page = statisticsPage(await readFigures(ctx, deps, params), choices, ctx.state.lang, t)
  const {tabs, tabsLabel} = docketTabs(ctx.state.caller.ability, statisticsPath, t)
  show(ctx, deps, 'integrity/statistics/show', {...page, tabsLabel, tabs: tabs.length > 1 ? tabs : []})
}

/**
 * Loads the requested statistics.
 * @throws Refusal not-found if there are no figures yet, because the year of a public edition has not ended.
 */
async function requireFigures(ctx: Ctx, deps: Deps, t = translatorFor(ctx)): Promise<StatisticsPageData> {
  const read = await readFigures(ctx, deps, readRequest(ctx, deps).asked, t)
  if (!read.figures) throw notFound()
  return read
}

async function showPrint(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await requireFigures(ctx, deps, thai)
  const {tables, omissions} = omitHiddenTables(read, 'th', thai)
  await showDocument(ctx, deps, 'integrity/statistics/print', {
    title: formatComplaintStatisticsTitle(read, thai),
    crumbs: [],
    back: buildComplaintStatisticsUrl(read),
    secrecy: read.edition === 'own' ? 'ลับ' : null,
    office: await readSetting(deps.db, 'office.name', deps.clock.today()),
    tables: formatStatisticsTables(tables),
    notes: [...omissions, ...listAllStatisticsNotes(read, thai)],
  })
}

async function sendFigures(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await requireFigures(ctx, deps)
  const t = translatorFor(ctx)
  const sheet = {...buildComplaintStatisticsSheet(read, ctx.state.lang, t), widths: [70, 18, 18, 18]}
  sendWorkbook(
    ctx,
    sheet.headings[0] ?? '',
    await writeWorkbook({
      sheet: String(read.year),
      ...sheet,
      ...translateTable(sheet, ctx.state.lang),
    }),
  )
}

/**
 * Sends the ministry's workbook of a year's disciplinary cases, with one row per accused in the format of DPIS, the
 * government's personnel system. The export is logged separately in each docket's restricted audit trail. One shared
 * log entry would reveal the number of cases to people who may not see them all.
 */
async function sendCases(ctx: Ctx, deps: Deps): Promise<void> {
  const {asked: params, editions} = readRequest(ctx, deps)
  if (!editions.includes('own')) throw notFound()
  const {caller} = ctx.state
  const among = selectAccessibleDockets(deps.db, caller.ability).where('docket.caseOn', 'is not', null)
  const cases = await loadComplaintsOfYear(deps.db, among, params.year, endOfTime)
  const sheet = ministrySheet(cases)
  const bytes = await writeWorkbook({sheet: 'ลับ', ...sheet, widths: sheet.headings.map(() => 22)})
  await transact(deps, caller, async (tx) => {
    for (const docket of cases) dockets.tell(tx, docket, 'exported')
  })
  sendWorkbook(ctx, `(ลับ) การดำเนินการทางวินัย ปีงบประมาณ ${params.year}`, bytes)
}

const appealResults = {
  upheld: 'ยกอุทธรณ์',
  reduced: 'ลดโทษ',
  increased: 'เพิ่มโทษ',
  quashed: 'ยกเลิกคำสั่งลงโทษ',
  'quashed-procedure': 'เพิกถอนเพราะขั้นตอนไม่ชอบ',
}

const toDateCell = (step: {onDay: string} | undefined): ExportCellValue => (step ? {date: step.onDay} : null)

function buildMinistryRow(
  docket: ComplaintStatisticsDocket,
  who: AccusedTable | null,
): Record<string, ExportCellValue | undefined> {
  const whose: AccusedProceedings = {steps: docket.steps, proposed: [], who}
  const latest = <K extends DocketStepName>(kind: K) => listStepsIncludingEarlierProceedings(whose, kind).at(-1)
  const facts = latest('fact-finding-ordered')
  const inquiry = latest('inquiry-ordered')
  const resolved = latest('resolved')
  const grounds = latest('grounds-decided')
  const order = latest('penalty-ordered')
  const report = latest('reported-up')
  const answer = latest('superior-answered')
  const appeal = latest('appealed')
  const ruling = latest('appeal-decided')
  const answered = answer && (answer.details.changes ? 'ให้แก้ไขคำสั่ง' : 'รับทราบ')
  return {
    เลขที่เรื่อง: docket.reference,
    วันที่รับเรื่อง: {date: docket.receivedOn},
    เรื่อง: docket.title,
    ลักษณะเรื่อง: thai(`docket.category.${docket.category}`),
    ผู้ถูกกล่าวหา: who?.name,
    ตำแหน่งขณะนั้น: who?.post,
    ประเภทตำแหน่ง: who?.positionType,
    ระดับ: who?.positionLevel,
    หน่วยงาน: who?.agency,
    กรม: who?.department,
    กระทรวง: who?.ministry,
    เลขที่คำสั่งสืบสวน: facts?.letter,
    วันที่สั่งสืบสวน: toDateCell(facts),
    ผลการสืบสวน: grounds && thai(`triage.grounds.${grounds.details.grounds}`),
    เลขที่คำสั่งสอบสวน: inquiry?.letter,
    วันที่สั่งสอบสวน: toDateCell(inquiry),
    วันที่รายงานการสอบสวน: toDateCell(latest('inquiry-reported')),
    'วันที่ส่ง อ.ก.พ.': toDateCell(latest('sent-to-committee')),
    'มติ อ.ก.พ.': resolved && [thai(`verdict.by.${resolved.details.by}`), resolved.letter].filter(Boolean).join(' '),
    วันที่มีมติ: toDateCell(resolved),
    ฐานความผิด: order?.details.section,
    โทษที่สั่ง: order?.details.penalty,
    เลขที่คำสั่งลงโทษ: order?.letter,
    วันที่สั่งลงโทษ: toDateCell(order),
    วันที่รายงาน: toDateCell(report),
    'ผลจาก อ.ก.พ.กระทรวง': report?.details.to === 'ministry-subcommittee' ? answered : null,
    'ผลจาก ก.พ.': report?.details.to === 'ocsc' ? answered : null,
    วันที่ได้รับผล: toDateCell(answer),
    อุทธรณ์: order && (appeal ? 'อุทธรณ์' : 'ไม่มีบันทึกการอุทธรณ์'),
    วันที่อุทธรณ์: toDateCell(appeal),
    ผลอุทธรณ์: ruling && appealResults[ruling.details.outcome],
    ผลการดำเนินการ: thai(`tally.outcome.${getComplaintOutcome(whose)}`),
    สถานะ: thai(`docket.state.${deriveProceedingsState(whose)}`),
  }
}

const placeholderDocket = {steps: [], category: 'other'} as unknown as ComplaintStatisticsDocket

function ministrySheet(cases: readonly ComplaintStatisticsDocket[]) {
  const rows = cases.flatMap((docket) =>
    (docket.accused.length > 0 ? docket.accused : [null]).map((who) => buildMinistryRow(docket, who)),
  )
  return {
    headings: Object.keys(buildMinistryRow(placeholderDocket, null)),
    rows: rows.map((row) => Object.values(row).map((cell) => cell ?? null)),
  }
}
