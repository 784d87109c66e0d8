import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {problemText, readingPanel, receiveTable, sentOf, tableField, versionSeen} from '#services/imports'
import {fiscalYearOf} from '#thai'
import {
  actionRoute,
  type Ctx,
  callerOf,
  confirmButton,
  type Done,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {ownAuditUnit} from '../own-unit.ts'
import type {UniverseImportTable} from '../tables.ts'
import {readUniverseFilter, universePath, yearForm} from './auditable.ts'
import {mostRows, universeColumns} from './universe-columns.ts'
import {applyImport, countRows, discardImport, rowsOf} from './universe-import.actions.ts'
import {visibleUniverseImport} from './universe-import.store.ts'

const path = `${universePath}/import`
const one = `${universePath}/imports/:import`

/**
 * Imports a workbook into the universe: upload, preview, apply. Register before the routes of a single item, whose
 * `:id` would match these addresses too.
 */
export function universeImportRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path,
    show: (ctx, formState) => showUpload(ctx, deps, formState),
    submit: (ctx) => submitUpload(ctx, deps),
  })
  router.get(`${universePath}/import/example.xlsx`, (ctx) => sendExample(ctx as Ctx))
  router.get(one, (ctx) => showPreview(ctx as Ctx, deps))
  actionRoute(router, `${one}/application`, (ctx) => submitApplication(ctx, deps))
  actionRoute(router, `${one}/removal`, (ctx) => submitRemoval(ctx, deps))
}

async function showUpload(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {ability} = ctx.state.caller
  if (!canSome(ability, 'draft', 'Auditable')) throw forbidden()
  const asks = {...(ctx.query as Record<string, string>), ...ctx.state.body} as Record<string, string>
  const {year} = readUniverseFilter(asks, fiscalYearOf(deps.clock.today()))
  const t = translatorFor(ctx)
  const back = `${universePath}?year=${year}`
  const page = formPage(
    {
      title: t('audit.import.title'),
      lead: t('audit.import.lead', {year, columns: universeColumns.map(({heading}) => heading).join(', ')}),
      verb: t('audit.import.submit'),
      above: [{label: t('audit.universe.title'), href: back}],
      action: path,
      back,
      hidden: [{name: 'year', value: String(year)}],
    },
    [tableField('audit.import.file', mostRows)],
    formState,
    t,
  )
  show(ctx, deps, 'audit/universe/upload', {...page, example: `${path}/example.xlsx`}, formState.status)
}

async function submitUpload(ctx: Ctx, deps: Deps): Promise<Done> {
  await ownAuditUnit(deps.db, ctx.state.caller.ability, 'draft', 'Auditable')
  return receiveTable(ctx, deps, 'universe', {year: String(readForm(yearForm, ctx.state.body).year)})
}

async function sendExample(ctx: Ctx): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'draft', 'Auditable')) throw forbidden()
  const bytes = await writeWorkbook({
    sheet: 'ขอบเขตงานตรวจสอบ',
    headings: universeColumns.map(({heading}) => heading),
    rows: [],
  })
  ctx.attachment(`${translatorFor(ctx)('audit.import.exampleName')}.xlsx`)
  ctx.body = Buffer.from(bytes)
}

async function importOf(ctx: Ctx, deps: Deps): Promise<UniverseImportTable> {
  const id = String(ctx.params.import)
  const row = idPattern.test(id) ? await visibleUniverseImport(deps.db, ctx.state.caller.ability, id) : undefined
  if (!row) throw notFound()
  return row
}

const shownRows = 500

async function showPreview(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await importOf(ctx, deps)
  const t = translatorFor(ctx)
  const rows = rowsOf(row)
  const counts = countRows(rows)
  const order = {refused: 0, new: 1, same: 2}
  const tones = {refused: 'danger', new: 'good', same: 'neutral'} as const
  const open = row.state === 'read' && can(ctx.state.caller.ability, 'draft', 'Auditable', row)
  const here = `${universePath}/imports/${row.id}`
  const back = `${universePath}?year=${row.fiscalYear}`
  show(ctx, deps, 'audit/universe/preview', {
    title: t('audit.import.previewTitle', {file: row.fileName}),
    crumbs: [
      {label: t('audit.universe.title'), href: back},
      {label: t('audit.import.preview'), href: null},
    ],
    lead: t(row.state === 'applied' ? 'audit.import.applied' : 'audit.import.counts', {
      ...counts,
      year: row.fiscalYear,
    }),
    reading: readingPanel(ctx, await sentOf(deps, row.id), open),
    apply:
      open && counts.new > 0
        ? confirmButton(
            {
              action: `${here}/application`,
              version: row.version,
              label: t('audit.import.apply', {count: counts.new}),
              what: t('audit.import.applyWhat', {count: counts.new, year: row.fiscalYear}),
            },
            t,
          )
        : null,
    discard: open
      ? confirmButton(
          {
            action: `${here}/removal`,
            label: t('audit.import.discard'),
            what: t('audit.import.discardWhat'),
            danger: true,
          },
          t,
        )
      : null,
    items: [...rows]
      .sort((a, b) => order[a.outcome] - order[b.outcome])
      .slice(0, shownRows)
      .map((each) => ({
        row: each.row,
        sheet: each.sheet ?? null,
        name: each.name,
        agency: each.agency,
        badge: {tone: tones[each.outcome], label: t(`audit.import.outcome.${each.outcome}`)},
        problems: each.outcome === 'refused' ? each.problems.map((problem) => problemText(problem, t)) : [],
      })),
    more: rows.length > shownRows ? t('audit.import.more', {count: rows.length - shownRows}) : null,
    next: null,
    total: rows.length,
    back,
  })
}

async function submitApplication(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await importOf(ctx, deps)
  let count = 0
  const location = await transact(deps, callerOf(ctx), async (tx) => {
    const done = await applyImport(tx, id, versionSeen(ctx.state.body))
    count = done.count
    return `${universePath}?year=${done.year}`
  })
  return {location, flash: {key: 'audit.said.imported', values: {count}}}
}

async function submitRemoval(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await importOf(ctx, deps)
  const location = await transact(
    deps,
    callerOf(ctx),
    async (tx) => `${universePath}?year=${await discardImport(tx, id)}`,
  )
  return {location, flash: {key: 'audit.said.discarded'}}
}
