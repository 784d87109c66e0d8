import {type Deps, recordReadAccess, transact} from '#core'
import {invalidField, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {showDocument} from '#services/documents'
import {importPreviewOptions, receiveUploadedTable} from '#services/imports'
import {
  type Ctx,
  type FormResult,
  type FormSubmissionContext,
  getCallerWithSubmissionId,
  type Routes,
  sendWorkbook,
  translatorFor,
} from '#web'
import {defaultSamplingPlan, toSamplingPlan, validateSamplingPlan} from '../../analytics/sampling/plan.fields.ts'
import {buildSamplePrint} from './paper-print.page.ts'
import {createWorkingPaperFormGroup, withUnitNamesAsOfSignOff, workingPaperRoute} from './paper-route.ts'
import {assertCanEditWorkingPapers, loadWorkingPaperDetails, loadWorkingPaperWithEngagement} from './read-paper.ts'
import {drawWorkingPaperSample} from './sample.actions.ts'
import {type SampleInput, sampleFields, validateSamplePopulation} from './sample.fields.ts'
import {generateSampleSeed, parseStoredSample} from './sample.ts'
import {readSamplePopulationFromForm} from './sample-params.ts'
import {type WorkingPaperRow, workingPapers} from './working-paper.store.ts'
import {workingPaperPath} from './working-paper.ts'

/** The sample of a working paper: drawing, printing and exporting it. */
export function sampleRoutes(router: Routes, deps: Deps): void {
  createWorkingPaperFormGroup(router, deps)('sampled', {
    path: `${workingPaperRoute}/sample`,
    requireOpen: assertCanEditWorkingPapers,
    fields: sampleFields,
    values: () => ({population: 'numbers', method: 'random', ...defaultSamplingPlan}),
    version: ({paper}) => paper.version,
    page: ({paper}, t) => ({
      title: t('paper.sample.draw'),
      lead: t(paper.sample === null ? 'paper.sample.lead' : 'paper.sample.leadAgain'),
      verb: t('paper.sample.draw'),
    }),
    view: 'audit/paper/sample',
    check(input, file, ctx) {
      // Check the edit permission now. If the import has questions for the user, the uploaded workbook is stored before
      // the sampling action runs its own permission check.
      assertCanEditWorkingPapers(file, ctx)
      return [...validateSamplePopulation(input), ...validateSamplingPlan(input)]
    },
    handle: ({paper}, input, submission) => draw(submission, deps, paper, input),
    ...importPreviewOptions,
  })
  router.get(`${workingPaperRoute}/sample/print`, (ctx) => printSample(ctx, deps))
  router.get(`${workingPaperRoute}/sample.xlsx`, (ctx) => sendSample(ctx, deps))
}

async function draw(
  submission: FormSubmissionContext,
  deps: Deps,
  paper: WorkingPaperRow,
  input: SampleInput,
): Promise<FormResult> {
  const {ctx, version} = submission
  const {size, method, column} = input
  const drawing = {size, method, seed: input.seed ?? generateSampleSeed(), plan: toSamplingPlan(input), version}
  if (input.population !== 'workbook') {
    const params = {...readSamplePopulationFromForm(input), ...drawing}
    const location = await transact(deps, getCallerWithSubmissionId(ctx), async (tx) => {
      await drawWorkingPaperSample(tx, paper.engagementId, paper.id, params)
      return workingPaperPath(paper)
    })
    return {location, flash: {key: 'paper.said.sampled'}}
  }
  const about = {id: paper.engagementId, paperId: paper.id, column: column ?? '', drawing: JSON.stringify(drawing)}
  return receiveUploadedTable(submission, deps, 'population', about).catch((error) => {
    // If the import fails because the file lacks the heading, show the error at the field in which the heading was
    // entered.
    const {key, values} = error.problems?.[0]?.message ?? {}
    throw column && key === 'table.problem.headings' ? invalidField('column', key, values) : error
  })
}

async function printSample(ctx: Ctx, deps: Deps): Promise<void> {
  const {read, unitName} = await withUnitNamesAsOfSignOff(deps, await loadWorkingPaperDetails(ctx, deps))
  const sample = parseStoredSample(read.paper.sample)
  if (!sample) throw notFound()
  await showDocument(ctx, deps, 'audit/paper/print', buildSamplePrint(read, sample, unitName))
}

async function sendSample(ctx: Ctx, deps: Deps): Promise<void> {
  const {paper} = await loadWorkingPaperWithEngagement(ctx, deps)
  const sample = parseStoredSample(paper.sample)
  if (!sample) throw notFound()
  const t = translatorFor(ctx)
  const {count, size, method, seed} = sample
  const bytes = await writeWorkbook({
    sheet: paper.reference.replace('/', '-'),
    headings: ['order', 'number', 'item', 'outcome', 'seed'].map((key) => t(`paper.sample.heading.${key}`)),
    rows: sample.drawn.map(({number, text}, at) => [at + 1, number, text, null, at === 0 ? seed : null]),
  })
  const after = {population: count, sampleSize: size, sampleMethod: method}
  await recordReadAccess(deps, ctx.state.caller, async (tx) => workingPapers.tell(tx, paper, 'exported', {after}))
  sendWorkbook(ctx, `${paper.reference} ${t('paper.sample.one')}`, bytes)
}
