import {canSome, type Deps, translator} from '#core'
import {notFound} from '#lib'
import type {ExportCellValue} from '#lib/sheets'
import {showDocument} from '#services/documents'
import {type SpreadsheetExport, sendSpreadsheetExport} from '#services/lists'
import {type Ctx, getPageViewerContext, parseQueryParams, type Routes, show} from '#web'
import {choiceFilter, readFilters} from '#web/fields'
import {listUnitAndSubunitIds} from '../official/list/list.ts'
import {personnelTypes} from '../official/official.ts'
import {createUnitExportEventBuilder, resolveExportUnitId, unitDirectory} from '../unit/unit-directory.ts'
import {
  buildEstablishmentTable,
  type EstablishmentFilter,
  type EstablishmentLocale,
  establishmentDocument,
  establishmentPage,
} from './establishment.page.ts'
import {loadEstablishmentRows} from './establishment.store.ts'
import {establishmentPath} from './establishment.ts'

/** The establishment table, whose rows the page and the exported workbook share. */
type Table = ReturnType<typeof buildEstablishmentTable>

function establishmentSheet({items}: Table, unitId: string, {t}: EstablishmentLocale): SpreadsheetExport {
  const head = ['unit', 'kind', 'type', 'levels', 'posts', 'occupied', 'vacant', 'frozen', 'openPosts'] as const
  async function* rows(): AsyncGenerator<ExportCellValue[], undefined> {
    for (const {unit, lines, open} of items)
      for (const row of lines) {
        const named = open.filter(({rank}) => rank === row.rank)
        const text = named
          .map(({number, title, sinceWords: sinceText}) => `${number} ${title} (${sinceText})`)
          .join(', ')
        const {kind, type, levels, posts, occupied, vacant, frozen} = row
        yield [unit, kind, type, levels, posts, occupied, vacant, frozen, text || null]
      }
  }
  return {
    name: t('establishment.title'),
    sheet: t('establishment.title'),
    headings: head.map((name) => t(`establishment.head.${name}`)),
    rows: rows(),
    count: null,
    eventOf: createUnitExportEventBuilder('personnel.position.exported', unitId),
  }
}

/** The establishment table as a page, a print page and a workbook. */
export function establishmentRoutes(router: Routes, deps: Deps): void {
  router.get(establishmentPath, async (ctx) => {
    const model = establishmentPage(await readTable(ctx, deps), getPageViewerContext(ctx, deps))
    show(ctx, deps, 'personnel/position/establishment', model)
  })
  router.get(`${establishmentPath}/export.xlsx`, async (ctx) =>
    sendSpreadsheetExport(ctx, deps, await sheetOf(ctx, deps)),
  )
  router.get(`${establishmentPath}/print`, async (ctx) => {
    const document = establishmentDocument(await readTable(ctx, deps), {lang: 'th', t: translator('th')})
    await showDocument(ctx, deps, 'personnel/position/establishment-print', document)
  })
}

function filterOf(ctx: Ctx): EstablishmentFilter {
  const query = parseQueryParams(ctx)
  const {kind = ''} = readFilters(query, {kind: choiceFilter(personnelTypes)})
  return {unit: (query.unit ?? '').slice(0, 26), kind}
}

async function readTable(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const filter = filterOf(ctx)
  const directory = await unitDirectory(deps.db)
  const units = filter.unit === '' ? null : listUnitAndSubunitIds(directory, filter.unit)
  const today = deps.clock.today()
  const rows = await loadEstablishmentRows(deps.db, ability, {units, kind: filter.kind}, today)
  return {rows, filter, directory, today, keeps: canSome(ability, 'edit', 'Position')}
}

async function sheetOf(ctx: Ctx, deps: Deps): Promise<SpreadsheetExport> {
  const read = await readTable(ctx, deps)
  const locale = getPageViewerContext(ctx, deps)
  const unitId = resolveExportUnitId(read.directory, read.filter.unit)
  return establishmentSheet(buildEstablishmentTable(read, locale), unitId, locale)
}
