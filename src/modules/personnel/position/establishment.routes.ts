import {canSome, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {showDocument} from '#services/documents'
import {takeSheet} from '#services/exports'
import {type Ctx, filtersPage, isFetched, queryOf, type Routes, show, translatorFor} from '#web'
import {unitsWithin} from '../official/list/list.ts'
import {personnelTypes} from '../official/official.ts'
import {directoryFor, unitTaken} from '../unit/unit-directory.ts'
import {
  type EstablishmentFilter,
  establishmentFields,
  establishmentFilters,
  establishmentPage,
  establishmentPaper,
  establishmentTable,
} from './establishment.page.ts'
import {establishmentRows} from './establishment.store.ts'
import {establishmentPath} from './establishment.ts'
import {establishmentSheet} from './establishment-workbook.ts'
import {pathOf} from './position-list.ts'

/** The establishment table as a page, a print page and a workbook. */
export function establishmentRoutes(router: Routes, deps: Deps): void {
  router.get(establishmentPath, async (ctx) => {
    const read = await readTable(ctx, deps)
    show(ctx, deps, 'personnel/position/establishment', establishmentPage(read, labelsOf(ctx)))
  })
  router.get(`${establishmentPath}/print`, async (ctx) => {
    const paper = establishmentPaper(await readTable(ctx, deps), {lang: 'th', t: translator('th')})
    await showDocument(ctx, deps, 'personnel/position/establishment-print', paper)
  })
  router.get(`${establishmentPath}/filters`, (ctx) => showFilters(ctx, deps))
  router.get(`${establishmentPath}/export.xlsx`, (ctx) => sendWorkbook(ctx, deps))
}

const labelsOf = (ctx: Ctx) => ({lang: ctx.state.lang, t: translatorFor(ctx)})

function filterOf(ctx: Ctx): EstablishmentFilter {
  const query = queryOf(ctx)
  const kind = personnelTypes.find((each) => each === query.kind) ?? ''
  return {unit: (query.unit ?? '').slice(0, 26), kind}
}

async function readTable(ctx: Ctx, deps: Deps) {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const filter = filterOf(ctx)
  const directory = await directoryFor(deps.db, ability)
  const units = filter.unit === '' ? null : unitsWithin(directory, filter.unit)
  const today = deps.clock.today()
  const rows = await establishmentRows(deps.db, ability, {units, kind: filter.kind}, today)
  return {rows, filter, directory, today, keeps: canSome(ability, 'edit', 'Position')}
}

async function showFilters(ctx: Ctx, deps: Deps): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'read', 'Position')) throw notFound()
  const filter = filterOf(ctx)
  const directory = await directoryFor(deps.db, ability)
  const t = translatorFor(ctx)
  const fields = establishmentFields(filter)
  const place = {
    list: t('establishment.title'),
    action: establishmentPath,
    back: pathOf(establishmentPath, fields),
    chosen: Object.fromEntries(fields),
    count: fields.length,
    keep: [],
    fetched: isFetched(ctx),
  }
  show(ctx, deps, 'filters', filtersPage(place, establishmentFilters(directory), t))
}

async function sendWorkbook(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readTable(ctx, deps)
  const locale = labelsOf(ctx)
  const unitId = unitTaken(read.directory, read.filter.unit)
  const sheet = establishmentSheet(establishmentTable(read, locale), unitId, locale)
  const taken = await takeSheet(deps, ctx.state.caller, sheet, {form: 'xlsx'})
  ctx.attachment(`${sheet.name}.xlsx`)
  ctx.body = Buffer.from(taken?.bytes ?? [])
}
