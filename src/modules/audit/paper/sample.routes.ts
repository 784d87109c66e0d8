import {type Deps, recordSeen} from '#core'
import {invalidField, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {showDocument} from '#services/documents'
import {receiveTable} from '#services/imports'
import {type Ctx, type Done, type FormState, formRoute, type Routes, show, translatorFor} from '#web'
import {samplePrint} from './paper-print.page.ts'
import {changePaper, paperRoute, unitNameOf} from './paper-route.ts'
import {paperFileOf, paperOf, readPaper, writtenFileOf} from './read-paper.ts'
import {samplePaper} from './sample.actions.ts'
import {sampleForm} from './sample.page.ts'
import {sampleOf} from './sample.ts'
import {parseSampleForm, typedPopulation} from './sample-params.ts'
import {papers} from './working-paper.store.ts'

/** The sample of a working paper: drawing, printing and exporting it. */
export function sampleRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: `${paperRoute}/sample`,
    show: (ctx, formState) => showForm(ctx, deps, formState),
    submit: (ctx) => submitForm(ctx, deps),
  })
  router.get(`${paperRoute}/sample/print`, (ctx) => printSample(ctx as Ctx, deps))
  router.get(`${paperRoute}/sample.xlsx`, (ctx) => sendSample(ctx as Ctx, deps))
}

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const engagement = await writtenFileOf(ctx, deps, formState)
  const paper = await paperOf(ctx, deps, engagement.id)
  show(
    ctx,
    deps,
    'audit/paper/sample',
    sampleForm({engagement, paper}, formState, translatorFor(ctx)),
    formState.status,
  )
}

async function submitForm(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await writtenFileOf(ctx, deps, {values: null})
  const input = parseSampleForm(ctx.state)
  const {size, method, seed, version, column} = input
  const drawing = {size, method, seed, version}
  if (input.population !== 'workbook') {
    const asked = {...typedPopulation(input), ...drawing}
    return changePaper(ctx, deps, 'paper.said.sampled', (tx, _, paperId) => samplePaper(tx, id, paperId, asked))
  }
  const {id: paperId} = await paperOf(ctx, deps, id)
  const about = {id, paperId, column: column ?? '', drawing: JSON.stringify(drawing)}
  return receiveTable(ctx, deps, 'population', about).catch((error) => {
    // where nobody is asked, a heading that the file lacks is told at the field in which it was typed
    const {key, values} = error.problems?.[0]?.message ?? {}
    throw column && key === 'table.problem.headings' ? invalidField('column', key, values) : error
  })
}

async function printSample(ctx: Ctx, deps: Deps): Promise<void> {
  const read = await readPaper(ctx, deps)
  const sample = sampleOf(read.paper.sample)
  if (!sample) throw notFound()
  const unitName = await unitNameOf(deps, read.engagement.unitId)
  await showDocument(ctx, deps, 'audit/paper/print', samplePrint(read, sample, unitName))
}

async function sendSample(ctx: Ctx, deps: Deps): Promise<void> {
  const {engagement} = await paperFileOf(ctx, deps)
  const paper = await paperOf(ctx, deps, engagement.id)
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
  ctx.attachment(`${paper.reference} ${t('paper.sample.one')}.xlsx`)
  ctx.body = Buffer.from(bytes)
}
