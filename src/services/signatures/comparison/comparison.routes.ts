import {type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {fileById, sendFile} from '#services/files'
import {serveList} from '#services/lists'
import {type Ctx, field, formGroup, getCallerWithSubmissionId, type Routes, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {closeScanComparison, confirmScanComparison} from './comparison.actions.ts'
import {comparisonList} from './comparison.list.ts'
import {comparisonPage, listComparisonScanIds, type VisibleScanComparison} from './comparison.page.ts'
import {filterVisibleComparisons, loadFormAwaitingComparison, selectPaperComparisons} from './comparison.store.ts'
import {comparisonPath, scanComparisonsPath} from './comparison.ts'

/**
 * Loads the scan comparison whose id is in the URL. `part` names the kind of access that the user needs, such as
 * `seesScans`.
 * @throws Refusal not-found; forbidden if the user lacks that access
 */
async function loadComparison(
  {params: {id = ''}, state}: Ctx,
  deps: Deps,
  part?: 'mayCompare' | 'isTypist' | 'seesScans',
) {
  const rows = idPattern.test(id) ? await selectPaperComparisons(deps.db).where('id', '=', id).execute() : []
  const [row] = await filterVisibleComparisons(deps, state.caller, rows)
  if (!row) throw notFound()
  if (part && !row[part]) throw forbidden()
  return row
}

export function comparisonRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, comparisonList)
  const one = comparisonPath(':id')
  router.get(`${one}/files/:file`, async (ctx) => {
    const form = await loadFormAwaitingComparison(deps, (await loadComparison(ctx, deps, 'seesScans')).id)
    const id = String(ctx.params.file)
    const file = form && listComparisonScanIds(form).includes(id) && (await fileById(deps.db, id))
    if (!file) throw notFound()
    await sendFile(ctx, deps, file, true)
  })
  const form = formGroup<VisibleScanComparison>(router, deps, {
    messages: 'paperComparison',
    above: (_, t) => [{label: t('paperComparison.many'), href: scanComparisonsPath}],
  })
  form('answer', {
    path: one,
    load: (ctx: Ctx) => loadComparison(ctx, deps, ctx.method === 'POST' ? 'mayCompare' : undefined),
    fields: {
      outcome: field.radios(['confirmed', 'rejected'], 'paperComparison.outcome'),
      reason: field.textarea(2000, {optional: true, neededWhen: 'paperComparison.reasonNeeded', rows: 2}),
    },
    page: ({label}, t) => ({title: t('paperComparison.title', {act: t(label)}), lead: ''}),
    view: 'signatures/comparison',
    model: async (row, {page}, ctx) => ({...(await page()), ...(await comparisonPage(deps, row, translatorFor(ctx)))}),
    check: ({outcome, reason}) =>
      outcome === 'rejected' && reason === null ? [buildFieldError('reason', 'form.required')] : [],
    async handle(row, {outcome, reason}, {ctx}) {
      if (outcome === 'confirmed') await confirmScanComparison(ctx, deps, row)
      else
        await transact(deps, getCallerWithSubmissionId(ctx), (tx) => closeScanComparison(tx, row.id, outcome, {reason}))
      return outcome
    },
    flash: (outcome) => `paperComparison.state.${outcome}`,
  })
  form('withdrawal', {
    path: `${one}/withdrawal`,
    load: (ctx: Ctx) => loadComparison(ctx, deps, 'isTypist'),
    run: (tx, {id}) => closeScanComparison(tx, id, 'withdrawn'),
    flash: 'paperComparison.state.withdrawn',
  })
}
