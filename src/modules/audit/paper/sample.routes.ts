import {type Parts, recordSeen} from '#core'
import {invalidField, notFound} from '#lib'
import {writeWorkbook} from '#lib/sheets'
import {showDocument} from '#services/documents'
import {receiveTable} from '#services/imports'
import {type Ctx, type Done, formRoute, type Given, type Routes, show, wordsFor} from '#web'
import {samplePrint} from './paper-print.page.ts'
import {changePaper, paperRoute, unitNameOf} from './paper-route.ts'
import {paperFileOf, paperOf, readPaper, writtenFileOf} from './read-paper.ts'
import {samplePaper} from './sample.actions.ts'
import {sampleForm} from './sample.page.ts'
import {sampleOf} from './sample.ts'
import {readSampleAsked, typedPopulation} from './sample-asked.ts'
import {papers} from './working-paper.store.ts'

/** The sample of a working paper: drawing, printing and exporting it. */
export function sampleRoutes(router: Routes, parts: Parts): void {
  formRoute(router, {
    path: `${paperRoute}/sample`,
    show: (ctx, given) => showForm(ctx, parts, given),
    submit: (ctx) => submitForm(ctx, parts),
  })
  router.get(`${paperRoute}/sample/print`, (ctx) => printSample(ctx as Ctx, parts))
  router.get(`${paperRoute}/sample.xlsx`, (ctx) => sendSample(ctx as Ctx, parts))
}

async function showForm(ctx: Ctx, parts: Parts, given: Given): Promise<void> {
  const engagement = await writtenFileOf(ctx, parts, given)
  const paper = await paperOf(ctx, parts, engagement.id)
  show(ctx, parts, 'audit/paper/sample', sampleForm({engagement, paper}, given, wordsFor(ctx)), given.status)
}

async function submitForm(ctx: Ctx, parts: Parts): Promise<Done> {
  const {id} = await writtenFileOf(ctx, parts, {values: null})
  const given = readSampleAsked(ctx.state)
  const {size, method, seed, version, column} = given
  const drawing = {size, method, seed, version}
  if (given.population !== 'workbook') {
    const asked = {...typedPopulation(given), ...drawing}
    return changePaper(ctx, parts, 'paper.said.sampled', (work, _, paperId) => samplePaper(work, id, paperId, asked))
  }
  const {id: paperId} = await paperOf(ctx, parts, id)
  const about = {id, paperId, column: column ?? '', drawing: JSON.stringify(drawing)}
  return receiveTable(ctx, parts, 'population', about).catch((error) => {
    // where nobody is asked, a heading that the file lacks is told at the field in which it was typed
    const {key, values} = error.problems?.[0]?.message ?? {}
    throw column && key === 'table.problem.headings' ? invalidField('column', key, values) : error
  })
}

async function printSample(ctx: Ctx, parts: Parts): Promise<void> {
  const read = await readPaper(ctx, parts)
  const sample = sampleOf(read.paper.sample)
  if (!sample) throw notFound()
  const unitName = await unitNameOf(parts, read.engagement.unitId)
  await showDocument(ctx, parts, 'audit/paper/print', samplePrint(read, sample, unitName))
}

async function sendSample(ctx: Ctx, parts: Parts): Promise<void> {
  const {engagement} = await paperFileOf(ctx, parts)
  const paper = await paperOf(ctx, parts, engagement.id)
  const sample = sampleOf(paper.sample)
  if (!sample) throw notFound()
  const t = wordsFor(ctx)
  const {count, size, method, seed} = sample
  const bytes = await writeWorkbook({
    sheet: paper.reference.replace('/', '-'),
    headings: ['order', 'number', 'item', 'outcome', 'seed'].map((key) => t(`paper.sample.heading.${key}`)),
    rows: sample.drawn.map(({number, text}, at) => [at + 1, number, text, null, at === 0 ? seed : null]),
  })
  const after = {population: count, sampleSize: size, sampleMethod: method}
  await recordSeen(parts, ctx.state.caller, async (work) => papers.tell(work, paper, 'exported', {after}))
  ctx.attachment(`${paper.reference} ${t('paper.sample.one')}.xlsx`)
  ctx.body = Buffer.from(bytes)
}
