import {canSome, type Deps, translator} from '#core'
import {conflict, notFound, pluckIds} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {showDocument, showWithSignedCopies} from '#services/documents'
import {
  applyListSortAndGrouping,
  arrangePrintedRows,
  buildSortedOrGroupedExport,
  hasDateRange,
  listRoutes,
  type SpreadsheetExport,
} from '#services/lists'
import {arabicDigits, formatDay, fullName} from '#thai'
import {
  buildUnfinishedWorkLinks,
  type Ctx,
  getPageViewerContext,
  loadPriorYearBacklogCard,
  maxUnfinishedWorkItems,
  parseQueryParams,
  type Routes,
  translatorFor,
  withQuery,
} from '#web'
import {type DateCursor, decodeDateCursor} from '../date-cursor.ts'
import {listUnitAndSubunitIds, officialListPageSize} from '../official/list/list.ts'
import {officialPath} from '../official/official.ts'
import {canReadRosterColumn} from '../roster/columns.ts'
import {createUnitExportEventBuilder, resolveExportUnitId, unitDirectory} from '../unit/unit-directory.ts'
import {
  buildRetirementAnnouncement,
  editableRetirementNotice,
  findRetirementNoticeWordingId,
  retirementNoticePath,
} from './notice.paper.ts'
import {
  allRetirementDates,
  coversAllYears,
  listUpcomingRetirementYears,
  readRetirementFilter,
  retirementDateRange,
  retirementFilterToParams,
  retirementFiscalYear,
  retirementsPath,
} from './retirement-filter.ts'
import {retirementFilters, retirementsDocument, retirementsPage} from './retirements.page.ts'
import {retirementsSource} from './retirements.source.ts'
import {
  countRetirements,
  countRetirementsByBreakdown,
  countRetirementsWithOrder,
  findPendingDepartureOrders,
  listRetirements,
  type Retirement,
} from './retirements.store.ts'

const batchSize = 500

/** The list of people leaving service as a workbook, limited to what the reader may export. */
async function sheetOf(ctx: Ctx, deps: Deps): Promise<SpreadsheetExport> {
  const {ability, filter, directory, asked: params} = await readRequest(ctx, deps)
  if (!canSome(ability, 'export', 'Official')) throw notFound()
  const {db} = deps
  const unitId = resolveExportUnitId(directory, filter.unit)
  const t = translatorFor(ctx)
  const of = (name: string) => t(`personnel.official.${name}`)
  const question = {...params, may: 'export' as const}
  async function* usualRows() {
    for (let after: DateCursor | null = null; ;) {
      const some: Retirement[] = await listRetirements(db, ability, question, {after, limit: batchSize})
      const last = some.at(-1)
      if (!last) return
      after = {...last, day: last.retiresOn ?? ''}
      yield* some
    }
  }
  async function* rows(arranged: Retirement[] | null): AsyncGenerator<ExportCellValue[], undefined> {
    for await (const row of arranged ?? usualRows())
      yield [
        fullName(row),
        row.personnelType,
        row.positionNumber,
        row.positionTitle,
        row.positionType,
        row.positionLevel,
        directory.get(row.unitId)?.label ?? null,
        row.retiresOn === null ? null : {date: row.retiresOn},
        row.retiresOn === null ? null : retirementFiscalYear(row.retiresOn),
      ]
  }
  const source = retirementsSource(db, ability, {question, directory}, t)
  return buildSortedOrGroupedExport(source, {query: parseQueryParams(ctx), lang: ctx.state.lang}, (arranged) => ({
    name: t('personnel.retirement.many'),
    sheet: t('personnel.retirement.many'),
    headings: [
      of('name'),
      of('personnelType'),
      of('positionNumber'),
      of('position'),
      of('positionType'),
      of('positionLevel'),
      of('unit'),
      t('personnel.retirement.on'),
      t('personnel.retirement.fiscalYear'),
    ],
    rows: rows(arranged),
    count: null,
    eventOf: createUnitExportEventBuilder('personnel.official.exported', unitId),
  }))
}

/** The people who leave service in the next ten years, as a page, a print page and a workbook. */
export function retirementRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {
    path: retirementsPath,
    view: 'personnel/official/retirements',
    page: (ctx) => loadPage(ctx, deps),
    filters: (ctx) => filtersOf(ctx, deps),
    sheet: (ctx) => sheetOf(ctx, deps),
  })
  router.get(`${retirementsPath}/print`, async (ctx) => {
    const read = await readList(ctx, deps, maxPrintedRows)
    const t = translator('th')
    const question = {...read, question: read.reading}
    const {rows, ...selection} = await arrangePrintedRows(
      ctx,
      retirementsSource(deps.db, ctx.state.caller.ability, question, t),
      t,
    )
    const selected = rows && {
      rows: rows.slice(0, maxPrintedRows),
      count: rows.length,
      later: rows.length > maxPrintedRows,
    }
    const document = retirementsDocument({...read, ...selected}, selection, t)
    await showDocument(ctx, deps, 'personnel/official/retirements-print', document)
  })
  router.get(retirementNoticePath, (ctx) => printNotice(ctx, deps))
}

async function loadPage(ctx: Ctx, deps: Deps) {
  const {ability, t} = getPageViewerContext(ctx, deps)
  const usual = await readList(ctx, deps, officialListPageSize)
  const source = retirementsSource(deps.db, ability, {...usual, question: usual.reading}, t)
  const list = await applyListSortAndGrouping(ctx, source, {pageSize: officialListPageSize})
  const read = {...usual, rows: list.rows ?? usual.rows}
  const page = retirementsPage(read, await loadDepartureOrders(ctx, deps, read), t)
  const earlier = await stillInService(ctx, deps, read)
  return list.complete({...page, lead: null, earlier, quickFilters: buildUnfinishedWorkLinks(earlier)})
}

/** The print page holds at most this many names; longer lists need the workbook. */
const maxPrintedRows = 2000

async function readRequest(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Official')) throw notFound()
  const today = deps.clock.today()
  const years = listUpcomingRetirementYears(today)
  const filter = readRetirementFilter(parseQueryParams(ctx), years)
  const directory = await unitDirectory(deps.db)
  const units = filter.unit === '' ? null : listUnitAndSubunitIds(directory, filter.unit)
  const hasDates = hasDateRange(parseQueryParams(ctx), ['lastDay', 'retiresOn'])
  // Typed dates replace the default of ten years. The list's source then selects the rows within them.
  const span =
    hasDates && coversAllYears(filter, years) ? allRetirementDates : retirementDateRange(filter.from, filter.to)
  const params = {span, units, only: filter.only}
  return {ability, today, years, filter, directory, hasDates, asked: params}
}

async function readList(ctx: Ctx, deps: Deps, limit: number) {
  const {ability, today, years, filter, directory, hasDates, asked: params} = await readRequest(ctx, deps)
  const {db} = deps
  const reading = {...params, may: 'read' as const}
  const after = decodeDateCursor(parseQueryParams(ctx).after ?? '')
  const found = await listRetirements(db, ability, reading, {after, limit: limit + 1})
  const ahead = {...reading, span: retirementDateRange(years[0] ?? 0, years.at(-1) ?? 0)}
  return {
    reading,
    rows: found.slice(0, limit),
    later: found.length > limit,
    count: await countRetirements(db, ability, reading),
    counted: await countRetirementsByBreakdown(db, ability, ahead, filter.by),
    exports: canSome(ability, 'export', 'Official'),
    isOwnOnly: !canReadRosterColumn(ability, 'retiresOn'),
    announces: canSome(ability, 'correct', 'Official'),
    filter,
    years,
    directory,
    hasDates,
    today,
  }
}

/** Lists the officials whose retirement date fell in an earlier year, but whose departure has not been recorded. */
function stillInService(ctx: Ctx, deps: Deps, {reading, filter}: Awaited<ReturnType<typeof readList>>) {
  const reader = getPageViewerContext(ctx, deps)
  const before = {...reading, span: {...allRetirementDates, until: retirementDateRange(filter.from).from}}
  return loadPriorYearBacklogCard(filter.from, reader, async () =>
    (await listRetirements(deps.db, reader.ability, before, {after: null, limit: maxUnfinishedWorkItems})).map(
      (row) => ({
        label: fullName(row),
        note: reader.t('personnel.stillInService', {day: formatDay(row.retiresOn ?? '', reader.lang, 'short')}),
        href: officialPath(row.id),
      }),
    ),
  )
}

/** Loads the departure orders of the listed officials, or returns null if the user may not read orders. */
async function loadDepartureOrders(ctx: Ctx, {db}: Deps, {rows, reading}: Awaited<ReturnType<typeof readList>>) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Order')) return null
  return {
    orders: await findPendingDepartureOrders(db, ability, pluckIds(rows)),
    count: await countRetirementsWithOrder(db, ability, reading),
  }
}

/** The row limit of the retirement announcement, high enough to include everyone who retires in a year. */
const maxNoticeRows = 20_000

/**
 * Shows the printable announcement of who retires in a fiscal year. Only users who may correct personnel files can open
 * it.
 */
async function printNotice(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability, years, filter, directory, asked: params} = await readRequest(ctx, deps)
  if (!canSome(ability, 'correct', 'Official')) throw notFound()
  const requested = parseQueryParams(ctx).year
  const year = requested ? Number(arabicDigits(requested)) : filter.from
  // The list has only people who are still in service, so the announcement of a past year would be incomplete.
  if (!years.includes(year))
    throw conflict('personnel.retirement.yearNotOffered', {
      remedy: {label: 'personnel.retirement.openCurrentNotice', href: retirementNoticePath},
    })
  const reading = {...params, span: retirementDateRange(year), may: 'read' as const}
  const rows = await listRetirements(deps.db, ability, reading, {after: null, limit: maxNoticeRows})
  const unitId = [...directory.values()].find(({parentId}) => parentId === null)?.id ?? ''
  const notice = await buildRetirementAnnouncement(deps, {unitId, year, rows, directory})
  const sheet = {view: 'personnel/official/retirement-notice', model: notice, period: `ปีงบประมาณ พ.ศ. ${year}`}
  const wordingId = await findRetirementNoticeWordingId(deps.db, unitId, year)
  await showWithSignedCopies(ctx, deps, editableRetirementNotice, unitId, {...sheet, wordingId})
}

async function filtersOf(ctx: Ctx, deps: Deps) {
  const {years, filter, directory} = await readRequest(ctx, deps)
  const t = translatorFor(ctx)
  const fields = retirementFilterToParams(filter, years, ['by'])
  return {
    list: t('personnel.retirement.many'),
    back: withQuery(retirementsPath, retirementFilterToParams(filter, years)),
    chosen: Object.fromEntries(fields),
    count: fields.length,
    keep: [{name: 'by', value: filter.by}],
    filters: retirementFilters(directory, years, t),
  }
}
