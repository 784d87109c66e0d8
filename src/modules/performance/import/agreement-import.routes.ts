import {can, type Deps, translator} from '#core'
import {notFound} from '#lib'
import {type WrittenCell, writeWorkbook} from '#lib/sheets'
import {periodSheetName, type Target} from '#lib/tables'
import {problemText, readingPanel, receiving, sentOf, tableUpload, versionSeen} from '#services/imports'
import {
  type Ctx,
  confirmButton,
  formGroup,
  idParam,
  type PageReader,
  type Routes,
  readerOf,
  sendWorkbook,
  show,
} from '#web'
import type {NamedAgreement} from '../agreement/agreement.store.ts'
import {crumbsTo} from '../agreement/agreement-crumbs.ts'
import {agreementOf, agreementTo} from '../agreement/agreement-of.routes.ts'
import {valueText} from '../dashboard/indicator-row.ts'
import {oneUnit, wholeWeight} from '../decimal.ts'
import type {Scale} from '../framework/framework.ts'
import {asDraft, draftOf} from '../indicator/indicator.actions.ts'
import {indicatorsOf, ownersOf} from '../indicator/indicator.store.ts'
import {isDropped, targetNames} from '../indicator/indicator.ts'
import {fractionOf, targetsOf} from '../indicator/measurement.ts'
import {resultsOf} from '../indicator/result.store.ts'
import type {AgreementImportTable, IndicatorResultTable, IndicatorTable} from '../tables.ts'
import {applyImport, discardImport, importPlace, targetOf} from './agreement-import.actions.ts'
import {importOf} from './agreement-import.store.ts'
import {contentOf, countRows, importsPath, ofIndicators} from './agreement-import.ts'
import {agencyColumn, type Column, fractionColumns, indicatorColumns, mostRows, resultColumns} from './columns.ts'
import type {ReadRow} from './read-rows.ts'

const titleOf = (what: string, t: PageReader['t']): string =>
  what === ofIndicators ? t('agreementImport.indicators') : t('agreementImport.results', {period: what})

const tones = {refused: 'danger', new: 'good', changed: 'info', same: 'neutral', empty: 'neutral'} as const
const order = {refused: 0, changed: 1, new: 2, same: 3, empty: 4}

/** The result that a row would store, with the result that it replaces. */
function figureText({figures}: ReadRow<unknown>, t: PageReader['t']): string | null {
  if (!figures) return null
  const value = valueText(figures.value, figures, t)
  if (figures.before === null || figures.before === figures.value) return value
  return t('agreementImport.replaces', {value, before: valueText(figures.before, figures, t)})
}

/** Shows what the workbook would change, before anything is changed. */
function previewPage(agreement: NamedAgreement, row: AgreementImportTable, writes: boolean, {t}: PageReader) {
  const content = contentOf(row)
  const counts = countRows(content)
  const here = `${importsPath(agreement.id, row.what)}/${row.id}`
  const open = writes && row.state === 'read'
  const rows = content.rows as ReadRow<unknown>[]
  const emptying = rows.filter(({emptied}) => emptied?.length).length
  const doubtsOf = ({doubts = []}: ReadRow<unknown>) => doubts.map(({key, values}) => t(key, values))
  return {
    title: t('agreementImport.preview', {file: row.fileName}),
    crumbs: [
      ...crumbsTo(agreement, t),
      {label: titleOf(row.what, t), href: importsPath(agreement.id, row.what)},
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
                ...rows.flatMap(doubtsOf),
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
      .sort((a, b) => order[a.outcome] - order[b.outcome])
      .map((each) => ({
        row: each.row,
        sheet: each.sheet ?? null,
        name: each.name || '–',
        badge: {tone: tones[each.outcome], label: t(`agreementImport.outcome.${each.outcome}`)},
        figure: figureText(each, t),
        problems: each.problems.map((problem) => problemText(problem, t)),
        doubts: doubtsOf(each),
        emptied: each.emptied?.length ? t('agreementImport.emptied', {columns: each.emptied.join(', ')}) : null,
      })),
    next: null,
    total: rows.length,
  }
}

// The template workbooks below are prefilled with the agreement's current indicators or results, so that an import can
// also correct them.

const thai = translator('th')

const workbook = (sheet: string, columns: readonly Column[], rows: readonly Record<string, WrittenCell>[]) =>
  writeWorkbook({
    sheet,
    headings: columns.map(({heading}) => heading),
    widths: columns.map(({width}) => width),
    rows: rows.map((row) => columns.map(({field}) => row[field] ?? null)),
  })

const indicatorsTemplate = (indicators: readonly IndicatorTable[], owners: ReadonlyMap<string, string>, scale: Scale) =>
  workbook(
    'ตัวชี้วัด',
    indicatorColumns(scale),
    indicators.map((row) => ({
      name: row.name,
      weight: row.weight / (wholeWeight / 100),
      measure: row.measure,
      direction: thai(`agreement.direction.${row.direction}`),
      ...Object.fromEntries(targetsOf(row).map((target, at) => [targetNames[at] ?? '', target / oneUnit])),
      dataSource: row.dataSource,
      evidence: row.evidence,
      owner: owners.get(row.ownerOfficialId ?? '') ?? null,
    })),
  )

function resultsTemplate(
  indicators: readonly IndicatorTable[],
  results: readonly IndicatorResultTable[],
  target: Target,
) {
  const resultOf = new Map(results.map((each) => [each.indicatorId, each]))
  const reached = ({direction}: IndicatorTable, value: number | null): WrittenCell => {
    if (value === null) return null
    return direction === 'yes-no' ? thai(value > 0 ? 'layout.yes' : 'layout.no') : value / oneUnit
  }
  const part = (row: IndicatorTable, name: 'numerator' | 'denominator'): WrittenCell => {
    const figure = fractionOf(row) ? resultOf.get(row.id)?.[name] : null
    return typeof figure === 'number' ? figure / oneUnit : null
  }
  return workbook(
    periodSheetName(target) ?? '',
    [
      ...resultColumns,
      ...(indicators.some((row) => fractionOf(row)) ? fractionColumns : []),
      ...(target.agency ? [agencyColumn] : []),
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

const all = importsPath(':id', ':what')

/**
 * Registers the routes that import a draft's indicators or a period's results from a workbook: upload, preview and
 * apply.
 */
export function agreementImportRoutes(router: Routes, deps: Deps): void {
  const form = formGroup(router, deps, {
    messages: 'agreementImport',
    keyOf: () => 'agreementImport',
    load: (ctx) => importAt(ctx, deps),
    above: ({agreement}, t) => crumbsTo(agreement, t),
  })
  form('upload', {
    path: all,
    fields: {file: tableUpload('agreementImport.file', mostRows)},
    lead: ({columns}) => ({columns: columns.map(({heading}) => heading).join(', ')}),
    page: ({what}, t) => ({title: titleOf(what, t), verb: t('agreementImport.read')}),
    view: 'performance/import/upload',
    model: async ({agreement, what, office}, {page}, ctx) => ({
      ...(await page()),
      template: `${importsPath(agreement.id, what)}/template.xlsx`,
      keepsWords: can(ctx.state.caller.ability, 'edit', 'TableAnswer', office),
    }),
    ...receiving(deps, 'agreement', ({agreement, what}: Awaited<ReturnType<typeof importAt>>) => ({
      id: agreement.id,
      what,
    })),
  })
  router.get(`${all}/template.xlsx`, (ctx) => sendTemplate(ctx, deps))
  router.get(`${all}/:import`, (ctx) => showPreview(ctx, deps))
  form('apply', {
    postTo: `${all}/:import/application`,
    run: (tx, {agreement}, _, {param, ctx}) =>
      applyImport(tx, agreement.id, param('import'), versionSeen(ctx.state.body)),
    flash: (count) => ({key: 'agreementImport.said.applied', values: {count}}),
  })
  form('discard', {
    postTo: `${all}/:import/removal`,
    run: (tx, {agreement}, _, {param}) => discardImport(tx, agreement.id, param('import')),
    flash: 'agreementImport.said.discarded',
  })
}

const importAt = (ctx: Ctx, {db}: Deps) => importPlace(db, ctx.state.caller.ability, ctx.params)

async function sendTemplate(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {t} = readerOf(ctx, deps)
  if (ctx.params.what === ofIndicators) {
    const row = await agreementTo(ctx, deps, 'draft')
    const {agreement, indicators} = (await draftOf(db, row)) ?? (await asDraft(db, row))
    const rows = indicators.filter((each) => !isDropped(each))
    return sendWorkbook(
      ctx,
      t('agreementImport.indicators'),
      await indicatorsTemplate(rows, await ownersOf(db, rows), agreement.scale),
    )
  }
  const {agreement, what} = await importAt(ctx, deps)
  const indicators = (await indicatorsOf(db, agreement.id)).filter((each) => !isDropped(each))
  const results = (await resultsOf(db, agreement.id)).filter(({period}) => String(period) === what)
  const bytes = await resultsTemplate(indicators, results, await targetOf(db, agreement, what))
  sendWorkbook(ctx, t('agreementImport.results', {period: what}), bytes)
}

async function showPreview(ctx: Ctx, deps: Deps): Promise<void> {
  const agreement = await agreementOf(ctx, deps)
  const id = idParam(ctx, 'import')
  const row = await importOf(deps.db, agreement.id, id)
  if (!row || row.what !== ctx.params.what) throw notFound()
  const {ability} = ctx.state.caller
  const writes = can(ability, row.what === ofIndicators ? 'draft' : 'report', 'Agreement', agreement)
  if (!writes) throw notFound()
  show(ctx, deps, 'performance/import/preview', {
    ...previewPage(agreement, row, writes, readerOf(ctx, deps)),
    reading: readingPanel(ctx, await sentOf(deps, id), row.state === 'read'),
  })
}
