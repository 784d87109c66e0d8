import {type Caller, can, type Deps, type Tx, translator} from '#core'
import {conflict, forbidden, invalidField, orNotFound, readJson} from '#lib'
import {buildAuditImportTarget} from '#lib/tables'
import {loadExpectedImportAgency} from '#modules/personnel'
import type {ImportHandler, ImportParameters} from '#services/imports'
import {calculatePlannedSampleSize} from '../../analytics/sampling/plan.fields.ts'
import {findTickSheet, replaceTickSheet, workingPaperSampleKey} from '../../analytics/sampling/tick-sheet.ts'
import {engagementById} from '../engagement/engagement.store.ts'
import {formatSampleSummary} from './paper-signature.page.ts'
import {drawSample, hashPopulationLines, parseStoredSample, type Sample} from './sample.ts'
import {buildPopulationImportForm, populationFromTable, type SamplePopulation} from './sample-params.ts'
import type {WorkingPaperTable} from './tables.ts'
import {lockWorkingPaperForEditing, updateWorkingPaperAsDraft} from './working-paper.actions.ts'
import {visibleWorkingPaper, workingPapers} from './working-paper.store.ts'
import {workingPaperPath} from './working-paper.ts'

/** The options for drawing a sample. If `size` is null, it is calculated from the sampling plan. */
type DrawOptions = Pick<Sample, 'method' | 'seed' | 'plan'> & {size: number | null; version: number}
type SampleParams = SamplePopulation & DrawOptions

/**
 * Creates the import handler that draws an audit sample from the rows of an uploaded file. `about.drawing` holds the
 * sampling options from the upload form as JSON.
 * @throws Refusal not-found, forbidden
 */
export async function createPopulationImportHandler(
  {db}: Deps,
  {ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler> {
  const {id = '', paperId = '', column = '', drawing = ''} = about
  const paper = orNotFound(await visibleWorkingPaper(db, ability, id, paperId))
  if (!can(ability, 'work', 'WorkingPaper', paper)) throw forbidden()
  const {agencyId, fiscalYear} = orNotFound(await engagementById(db, id))
  return {
    office: {area: 'audit', unitId: paper.unitId},
    from: {label: 'paper.sample.draw', href: `${workingPaperPath(paper)}/sample`},
    form: {
      ...buildPopulationImportForm(column),
      target: {...buildAuditImportTarget(fiscalYear), agency: await loadExpectedImportAgency(db, agencyId)},
    },
    atOnce: true,
    async take(tx, {name}, table) {
      await drawWorkingPaperSample(tx, id, paperId, {
        ...populationFromTable(table, name),
        ...readJson<DrawOptions>(drawing),
      })
      return {location: workingPaperPath(paper), flash: {key: 'paper.said.sampled'}}
    },
  }
}

/** Draws the sample and stores it with its seed. An earlier sample remains in the trail. */
export async function drawWorkingPaperSample(
  tx: Tx,
  engagementId: string,
  paperId: string,
  {version, ...params}: SampleParams,
): Promise<void> {
  const {lines, count} = params
  const size = params.size ?? calculatePlannedSampleSize('attribute', params.plan, count)
  if (size > count) throw invalidField('size', 'paper.problem.sampleTooLarge', {count})
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, version)
  const sample: Sample = {
    ...params,
    size,
    populationHash: lines && hashPopulationLines(lines),
    drawn: drawSample({...params, size}).map((number) => ({number, text: lines?.[number - 1] ?? null})),
    drawnOn: tx.today,
    drawnByName: tx.actor.name,
  }
  await updateWorkingPaperAsDraft(tx, paper, {sample: JSON.stringify(sample), ...extendedSheet(paper, sample)})
  workingPapers.tell(tx, paper, 'sampled', {
    ...(paper.sample === null ? {} : {before: sampleEventPayload(readJson(paper.sample))}),
    after: sampleEventPayload(sample),
  })
}

/**
 * Keeps the recorded test results (the tick sheet) when a sample is drawn again. The new sample must include every item
 * of the old one, so that no result is lost.
 * @throws Refusal conflict: the new sample lacks an item of the old sample
 */
function extendedSheet(paper: WorkingPaperTable, sample: Sample) {
  const sheet = findTickSheet(paper, workingPaperSampleKey)
  const before = parseStoredSample(paper.sample)
  if (!sheet || !before) return {}
  const numbers = new Set(sample.drawn.map(({number}) => number))
  const isSamePopulation = before.count === sample.count && before.populationHash === sample.populationHash
  if (!isSamePopulation || !before.drawn.every(({number}) => numbers.has(number)))
    throw conflict('sampling.problem.redraw')
  return replaceTickSheet(paper, workingPaperSampleKey, {
    ...sheet,
    title: formatSampleSummary(sample, translator('th')),
  })
}

const sampleEventPayload = ({count, size, method, seed}: Sample) => ({
  population: count,
  sampleSize: size,
  sampleMethod: method,
  seed,
})
