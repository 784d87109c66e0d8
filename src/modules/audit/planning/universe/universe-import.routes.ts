import {can, canSome, type Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {
  buildImportFormOptions,
  buildImportPanel,
  checkImportConfirmation,
  findUploadedTable,
  formatColumnProblem,
  parsePreviewVersion,
  tableUploadField,
} from '#services/imports'
import {type Ctx, confirmButton, formGroup, idParam, type Routes, sendWorkbook, show, translatorFor} from '#web'
import {requireOwnAuditUnit} from '../../own-unit.ts'
import type {UniverseImportTable} from '../../tables.ts'
import {buildHiddenYearInput, hiddenFiscalYearField} from './auditable.fields.ts'
import {universePath, universeYearPath} from './auditable.ts'
import {maxUniverseImportRows, universeColumns} from './universe-columns.ts'
import {getRequestedFiscalYear, universeCrumbs} from './universe-forms.ts'
import {
  applyUniverseImport,
  countUniverseImportOutcomes,
  discardUniverseImport,
  parseUniverseImportRows,
  prepareUniverseImport,
} from './universe-import.actions.ts'
import {visibleUniverseImport} from './universe-import.store.ts'

const path = `${universePath}/import`
const importRoute = `${universePath}/imports/:import`

/**
 * Imports a workbook into the universe: upload, preview, apply. Register before the routes of a single item, whose
 * `:id` would match these addresses too.
 */
export function universeImportRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<{fiscalYear: number}>(router, deps, {
    messages: 'audit',
    keyOf: () => 'audit.import',
    above: universeCrumbs,
  })
  const load = (ctx: Ctx) => loadRequestedImport(ctx, deps)
  form('upload', {
    path,
    load(ctx) {
      if (!canSome(ctx.state.caller.ability, 'draft', 'Auditable')) throw forbidden()
      return {fiscalYear: getRequestedFiscalYear(ctx, deps)}
    },
    requireOpen: (_, {state}) => requireOwnAuditUnit(deps.db, state.caller.ability, 'draft', 'Auditable'),
    fields: {file: tableUploadField('audit.import.file', maxUniverseImportRows), ...hiddenFiscalYearField},
    lead: ({fiscalYear}) => ({year: fiscalYear, columns: universeColumns.map(({heading}) => heading).join(', ')}),
    page: ({fiscalYear}) => ({hidden: buildHiddenYearInput(fiscalYear)}),
    view: 'table-upload',
    model: async (_, {page}) => ({...(await page()), example: `${path}/example.xlsx`}),
    ...buildImportFormOptions(deps, 'universe', (_, {year}: {year: number}) => ({year: String(year)})),
  })
  router.get(`${path}/example.xlsx`, (ctx) => sendExample(ctx))
  router.get(importRoute, (ctx) => showPreview(ctx, deps))
  form('application', {
    postTo: `${importRoute}/application`,
    load,
    run: (tx, {id}, _, {ctx}) => applyUniverseImport(tx, id, parsePreviewVersion(ctx.state.body)),
    flash: ({count}) => ({key: 'audit.said.imported', values: {count}}),
  })
  form('removal', {
    postTo: `${importRoute}/removal`,
    load,
    run: (tx, {id}) => discardUniverseImport(tx, id),
    flash: 'audit.said.discarded',
  })
}

async function sendExample(ctx: Ctx): Promise<void> {
  if (!canSome(ctx.state.caller.ability, 'draft', 'Auditable')) throw forbidden()
  const bytes = await writeWorkbook({
    sheet: 'ขอบเขตงานตรวจสอบ',
    headings: universeColumns.map(({heading}) => heading),
    rows: [],
  })
  sendWorkbook(ctx, translatorFor(ctx)('audit.import.exampleName'), bytes)
}

async function loadRequestedImport(ctx: Ctx, deps: Deps): Promise<UniverseImportTable> {
  return orNotFound(await visibleUniverseImport(deps.db, ctx.state.caller.ability, idParam(ctx, 'import')))
}

const maxPreviewRows = 500

async function showPreview(ctx: Ctx, deps: Deps): Promise<void> {
  const row = await loadRequestedImport(ctx, deps)
  const t = translatorFor(ctx)
  const rows = parseUniverseImportRows(row)
  const counts = countUniverseImportOutcomes(rows)
  const order = {refused: 0, new: 1, same: 2}
  const tones = {refused: 'danger', new: 'good', same: 'neutral'} as const
  const open = row.state === 'read' && can(ctx.state.caller.ability, 'draft', 'Auditable', row)
  const here = `${universePath}/imports/${row.id}`
  const back = universeYearPath(row.fiscalYear)
  const isConfirmable = open && counts.new > 0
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
    reading: buildImportPanel(ctx, await findUploadedTable(deps, row.id), open),
    blocked: isConfirmable
      ? await checkImportConfirmation(ctx, deps, (tx) => prepareUniverseImport(tx, row.id, null))
      : null,
    apply: isConfirmable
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
      .slice(0, maxPreviewRows)
      .map((each) => ({
        row: each.row,
        sheet: each.sheet ?? null,
        name: each.name,
        agency: each.agency,
        badge: {tone: tones[each.outcome], label: t(`audit.import.outcome.${each.outcome}`)},
        problems: each.outcome === 'refused' ? each.problems.map((problem) => formatColumnProblem(problem, t)) : [],
      })),
    more: rows.length > maxPreviewRows ? t('audit.import.more', {count: rows.length - maxPreviewRows}) : null,
    next: null,
    total: rows.length,
    back,
  })
}
