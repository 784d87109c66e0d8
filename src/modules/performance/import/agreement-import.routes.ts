import {can, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {type ExportCellValue, writeWorkbook} from '#lib/sheets'
import {type ImportTarget, periodSheetName} from '#lib/tables'
import {
  buildImportFormOptions,
  buildImportPanel,
  checkImportConfirmation,
  findUploadedTable,
  parsePreviewVersion,
  tableUploadField,
} from '#services/imports'
import {
  type Ctx,
  confirmButton,
  formGroup,
  getPageViewerContext,
  idParam,
  type PageViewerContext,
  type Routes,
  sendWorkbook,
  show,
} from '#web'
import type {AgreementWithUnitName} from '../agreement/agreement.store.ts'
import {buildAgreementCrumbs} from '../agreement/agreement-crumbs.ts'
import {loadAgreementForAction, loadRequestedAgreement} from '../agreement/load-agreement.routes.ts'
import {hundredPercentWeight, indicatorValueScale} from '../decimal.ts'
import type {AgreementScale} from '../framework/framework.ts'
import {findAgreementDraft, loadAgreementAsDraft} from '../indicator/indicator.actions.ts'
import {listAgreementIndicators, loadIndicatorOwnerNames} from '../indicator/indicator.store.ts'
import {isIndicatorDropped, targetFieldNames} from '../indicator/indicator.ts'
import {parseIndicatorFraction, parseYearlyTargets} from '../indicator/measurement.ts'
import {listAgreementResults} from '../indicator/result.store.ts'
import type {AgreementImportTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {
  applyAgreementImport,
  buildAgreementImportTarget,
  discardAgreementImport,
  loadAgreementImportContext,
} from './agreement-import.actions.ts'
import {describeAgreementImportRow} from './agreement-import.page.ts'
import {findAgreementImport} from './agreement-import.store.ts'
import {
  agreementImportsPath,
  countAgreementImportRows,
  indicatorImportKind,
  parseAgreementImportContent,
} from './agreement-import.ts'
import {
  type AgreementImportColumn,
  buildIndicatorImportColumns,
  importAgencyColumn,
  maxAgreementImportRows,
  numeratorDenominatorColumns,
  resultImportColumns,
} from './columns.ts'
import type {AgreementImportRow} from './read-rows.ts'

const titleOf = (what: string, t: PageViewerContext['t']): string =>
  what === indicatorImportKind ? t('agreementImport.indicators') : t('agreementImport.results', {period: what})

const tones = {refused: 'danger', new: 'good', changed: 'info', same: 'neutral', empty: 'neutral'} as const
const outcomeSortOrder = {refused: 0, changed: 1, new: 2, same: 3, empty: 4}

/** Shows what the workbook would change, before anything is changed. */
function previewPage(agreement: AgreementWithUnitName, row: AgreementImportTable, {t}: PageViewerContext) {
  const content = parseAgreementImportContent(row)
  const counts = countAgreementImportRows(content)
  const here = `${agreementImportsPath(agreement.id, row.what)}/${row.id}`
  const open = row.state === 'read'
  const rows = content.rows as AgreementImportRow<unknown>[]
  const emptying = rows.filter(({emptied}) => emptied?.length).length
  return {
    title: t('agreementImport.preview', {file: row.fileName}),
    crumbs: [
      ...buildAgreementCrumbs(agreement, t),
      {label: titleOf(row.what, t), href: agreementImportsPath(agreement.id, row.what)},
      {label: t('agreementImport.previewShort'), href: null},
    ],
    lead: t(row.state === 'applied' ? 'agreementImport.applied' : 'agreementImport.counts', counts),
    apply:
      open && counts.effective > 0
        ? confirmButton(
            {
              action: `${here}/application`,
              version: row.version,
              follows: [
                ...(emptying > 0 ? [t('agreementImport.emptying', {count: emptying})] : []),
                ...rows.flatMap((each) => describeAgreementImportRow(each, t).doubts),
              ],
              label: t('agreementImport.apply', {count: counts.effective}),
              what: t(counts.refused > 0 ? 'agreementImport.applyRest' : 'agreementImport.applyWhat', {
                count: counts.effective,
                refused: counts.refused,
              }),
            },
            t,
          )
        : null,
    discard: open
      ? confirmButton(
          {
            action: `${here}/removal`,
            label: t('agreementImport.discard'),
            what: t('agreementImport.discardWhat'),
            danger: true,
          },
          t,
        )
      : null,
    items: [...rows]
      .sort((a, b) => outcomeSortOrder[a.outcome] - outcomeSortOrder[b.outcome])
      .map((each) => ({
        row: each.row,
        sheet: each.sheet ?? null,
        name: each.name || '–',
        badge: {tone: tones[each.outcome], label: t(`agreementImport.outcome.${each.outcome}`)},
        ...describeAgreementImportRow(each, t),
      })),
    next: null,
    total: rows.length,
  }
}

// The template workbooks below are prefilled with the agreement's current indicators or results, so that an import can
// also correct them.

const thai = translator('th')

const workbook = (
  sheet: string,
  columns: readonly AgreementImportColumn[],
  rows: readonly Record<string, ExportCellValue>[],
) =>
  writeWorkbook({
    sheet,
    headings: columns.map(({heading}) => heading),
    widths: columns.map(({width}) => width),
    rows: rows.map((row) => columns.map(({field}) => row[field] ?? null)),
  })

const indicatorsTemplate = (
  indicators: readonly IndicatorTable[],
  owners: ReadonlyMap<string, string>,
  scale: AgreementScale,
) =>
  workbook(
    'ตัวชี้วัด',
    buildIndicatorImportColumns(scale),
    indicators.map((row) => ({
      name: row.name,
      weight: row.weight / (hundredPercentWeight / 100),
      measure: row.measure,
      direction: thai(`agreement.direction.${row.direction}`),
      ...Object.fromEntries(
        parseYearlyTargets(row).map((target, at) => [targetFieldNames[at] ?? '', target / indicatorValueScale]),
      ),
      dataSource: row.dataSource,
      evidence: row.evidence,
      owner: owners.get(row.ownerOfficialId ?? '') ?? null,
    })),
  )

function resultsTemplate(
  indicators: readonly IndicatorTable[],
  results: readonly IndicatorResultTable[],
  target: ImportTarget,
) {
  const resultOf = new Map(results.map((each) => [each.indicatorId, each]))
  const reached = ({direction}: IndicatorTable, value: number | null): ExportCellValue => {
    if (value === null) return null
    return direction === 'yes-no' ? thai(value > 0 ? 'layout.yes' : 'layout.no') : value / indicatorValueScale
  }
  const part = (row: IndicatorTable, name: 'numerator' | 'denominator'): ExportCellValue => {
    const figure = parseIndicatorFraction(row) ? resultOf.get(row.id)?.[name] : null
    return typeof figure === 'number' ? figure / indicatorValueScale : null
  }
  return workbook(
    periodSheetName(target) ?? '',
    [
      ...resultImportColumns,
      ...(indicators.some((row) => parseIndicatorFraction(row)) ? numeratorDenominatorColumns : []),
      ...(target.agency ? [importAgencyColumn] : []),
    ],
    indicators.map((row) => ({
      number: row.number,
      name: row.name,
      value: reached(row, resultOf.get(row.id)?.value ?? null),
      note: resultOf.get(row.id)?.note ?? null,
      numerator: part(row, 'numerator'),
      denominator: part(row, 'denominator'),
      maker: target.agency?.name ?? null,
    })),
  )
}

const importRoutePattern = agreementImportsPath(':id', ':what')

/**
 * Registers the routes that import a draft's indicators or a period's results from a workbook: upload, preview and
 * apply.
 */
export function agreementImportRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'agreementImport',
    keyOf: () => 'agreementImport',
    load: (ctx) => loadImportContext(ctx, deps),
    above: ({agreement}, t) => buildAgreementCrumbs(agreement, t),
  })
  form('upload', {
    path: importRoutePattern,
    fields: {file: tableUploadField('agreementImport.file', maxAgreementImportRows)},
    lead: ({columns}) => ({columns: columns.map(({heading}) => heading).join(', ')}),
    page: ({what}, t) => ({title: titleOf(what, t), verb: t('agreementImport.read')}),
    view: 'performance/import/upload',
    model: async ({agreement, what, office}, {page}, ctx) => ({
      ...(await page()),
      template: `${agreementImportsPath(agreement.id, what)}/template.xlsx`,
      keepsWords: can(ctx.state.caller.ability, 'edit', 'TableAnswer', office),
    }),
    ...buildImportFormOptions(
      deps,
      'agreement',
      ({agreement, what}: Awaited<ReturnType<typeof loadImportContext>>) => ({
        id: agreement.id,
        what,
      }),
    ),
  })
  router.get(`${importRoutePattern}/template.xlsx`, (ctx) => sendTemplate(ctx, deps))
  router.get(`${importRoutePattern}/:import`, (ctx) => showPreview(ctx, deps))
  form('apply', {
    postTo: `${importRoutePattern}/:import/application`,
    run: (tx, {agreement}, _, {param, ctx}) =>
      applyAgreementImport(tx, agreement.id, param('import'), parsePreviewVersion(ctx.state.body)),
    flash: (count) => ({key: 'agreementImport.said.applied', values: {count}}),
  })
  form('discard', {
    postTo: `${importRoutePattern}/:import/removal`,
    run: (tx, {agreement}, _, {param}) => discardAgreementImport(tx, agreement.id, param('import')),
    flash: 'agreementImport.said.discarded',
  })
}

const loadImportContext = (ctx: Ctx, {db}: Deps) => loadAgreementImportContext(db, ctx.state.caller.ability, ctx.params)

async function sendTemplate(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {t} = getPageViewerContext(ctx, deps)
  if (ctx.params.what === indicatorImportKind) {
    const row = await loadAgreementForAction(ctx, deps, 'draft')
    const {agreement, indicators} = (await findAgreementDraft(db, row)) ?? (await loadAgreementAsDraft(db, row))
    const rows = indicators.filter((each) => !isIndicatorDropped(each))
    return sendWorkbook(
      ctx,
      t('agreementImport.indicators'),
      await indicatorsTemplate(rows, await loadIndicatorOwnerNames(db, rows), agreement.scale),
    )
  }
  const {agreement, what} = await loadImportContext(ctx, deps)
  const indicators = (await listAgreementIndicators(db, agreement.id)).filter((each) => !isIndicatorDropped(each))
  const results = (await listAgreementResults(db, agreement.id)).filter(({period}) => String(period) === what)
  const bytes = await resultsTemplate(indicators, results, await buildAgreementImportTarget(db, agreement, what))
  sendWorkbook(ctx, t('agreementImport.results', {period: what}), bytes)
}

/**
 * Loads an import of the agreement and the table that the URL names.
 * @throws Refusal not-found unless the user may apply the import
 */
export async function loadRequestedAgreementImport(ctx: Ctx, deps: Deps, id: string) {
  const agreement = await loadRequestedAgreement(ctx, deps)
  const row = await findAgreementImport(deps.db, agreement.id, id)
  if (!row || row.what !== ctx.params.what) throw notFound()
  const action = row.what === indicatorImportKind ? 'draft' : 'report'
  if (!can(ctx.state.caller.ability, action, 'Agreement', agreement)) throw notFound()
  return {agreement, row}
}

async function showPreview(ctx: Ctx, deps: Deps): Promise<void> {
  const id = idParam(ctx, 'import')
  const {agreement, row} = await loadRequestedAgreementImport(ctx, deps, id)
  const page = previewPage(agreement, row, getPageViewerContext(ctx, deps))
  show(ctx, deps, 'performance/import/preview', {
    ...page,
    blocked:
      page.apply &&
      (await checkImportConfirmation(ctx, deps, (tx) => applyAgreementImport(tx, agreement.id, id, null))),
    reading: buildImportPanel(ctx, await findUploadedTable(deps, id), row.state === 'read'),
  })
}
