import {type Deps, recordSeen, transact} from '#core'
import {invalidField, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {showDocument} from '#services/documents'
import {previewing, receiveTable} from '#services/imports'
import {type Ctx, callerOf, type Done, type Routes, sendWorkbook, translatorFor} from '#web'
import {checkPlan, planOf, usualPlan} from '../../analytics/sampling/plan.fields.ts'
import {samplePrint} from './paper-print.page.ts'
import {paperForms, paperRoute, withNamesAtSigning} from './paper-route.ts'
import {paperInFile, readPaper, requireWrites} from './read-paper.ts'
import {samplePaper} from './sample.actions.ts'
import {checkPopulation, type SampleInput, sampleFields} from './sample.fields.ts'
import {madeSeed, sampleOf} from './sample.ts'
import {typedPopulation} from './sample-params.ts'
import {papers, type WorkingPaperRow} from './working-paper.store.ts'
import {paperPath} from './working-paper.ts'

/** The sample of a working paper: drawing, printing and exporting it. */
export function sampleRoutes(router: Routes, deps: Deps): void {
  paperForms(router, deps)('sampled', {
    path: `${paperRoute}/sample`,
    requireOpen: requireWrites,
    fields: sampleFields,
    values: () => ({population: 'numbers', method: 'random', ...usualPlan}),
    version: ({paper}) => paper.version,
    page: ({paper}, t) => ({
      title: t('paper.sample.draw'),
      lead: t(paper.sample === null ? 'paper.sample.lead' : 'paper.sample.leadAgain'),
      verb: t('paper.sample.draw'),
    }),
    view: 'audit/paper/sample',
    check(input, file, ctx) {
      // Check the permission here, because the workbook may be stored for import questions before any action checks the
      // sender.
      requireWrites(file, ctx)
      return [...checkPopulation(input), ...checkPlan(input)]
    },
    handle: ({paper}, input, {version, ctx}) => draw(ctx, deps, paper, {...input, version}),
    ...previewing,
  })
  router.get(`${paperRoute}/sample/print`, (ctx) => printSample(ctx, deps))
  router.get(`${paperRoute}/sample.xlsx`, (ctx) => sendSample(ctx, deps))
}

async function draw(
  ctx: Ctx,
  deps: Deps,
  paper: WorkingPaperRow,
  input: SampleInput & {version: number},
): Promise<Done> {
  const {size, method, version, column} = input
  const drawing = {size, method, seed: input.seed ?? madeSeed(), plan: planOf(input), version}
  if (input.population !== 'workbook') {
    const params = {...typedPopulation(input), ...drawing}
    const location = await transact(deps, callerOf(ctx), async (tx) => {
      await samplePaper(tx, paper.engagementId, paper.id, params)
      return paperPath(paper)
    })
    return {location, flash: {key: 'paper.said.sampled'}}
  }
  const about = {id: paper.engagementId, paperId: paper.id, column: column ?? '', drawing: JSON.stringify(drawing)}
  return receiveTable(ctx, deps, 'population', about).catch((error) => {
    // If the import fails because the file lacks the heading, show the error at the field in which the heading was
    // entered.
    const {key, values} = error.problems?.[0]?.message ?? {}
    throw column && key === 'table.problem.headings' ? invalidField('column', key, values) : error
  })
}

async function printSample(ctx: Ctx, deps: Deps): Promise<void> {
  const {read, unitName} = await withNamesAtSigning(deps, await readPaper(ctx, deps))
  const sample = sampleOf(read.paper.sample)
  if (!sample) throw notFound()
  await showDocument(ctx, deps, 'audit/paper/print', samplePrint(read, sample, unitName))
}

async function sendSample(ctx: Ctx, deps: Deps): Promise<void> {
  const {paper} = await paperInFile(ctx, deps)
  const sample = sampleOf(paper.sample)
  if (!sample) throw notFound()
  const t = translatorFor(ctx)
  const {count, size, method, seed} = sample
  const bytes = await writeWorkbook({
    sheet: paper.reference.replace('/', '-'),
    headings: ['order', 'number', 'item', 'outcome', 'seed'].map((key) => t(`paper.sample.heading.${key}`)),
    rows: sample.drawn.map(({number, text}, at) => [at + 1, number, text, null, at === 0 ? seed : null]),
  })
  const after = {population: count, sampleSize: size, sampleMethod: method}
  await recordSeen(deps, ctx.state.caller, async (tx) => papers.tell(tx, paper, 'exported', {after}))
  sendWorkbook(ctx, `${paper.reference} ${t('paper.sample.one')}`, bytes)
}
