// Attaches ledger test results to working papers, and drafts findings based on them.

import {type Tx, translator} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {parseFields} from '#web'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import {lockPaperForWriting, openPaper, writeInPaper} from '../../fieldwork/paper/working-paper.actions.ts'
import {paperFields} from '../../fieldwork/paper/working-paper.fields.ts'
import {lastReference, papers} from '../../fieldwork/paper/working-paper.store.ts'
import {type AttachedResult, nextReference, resultsIn} from '../../fieldwork/paper/working-paper.ts'
import {addFinding} from '../../follow-up/finding/draft/draft.actions.ts'
import {findingFields} from '../../follow-up/finding/finding.fields.ts'
import {severitiesOn} from '../../follow-up/finding/severity.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {sheetOf} from '../sampling/tick-sheet.ts'
import {testedEngagement} from './analysis.actions.ts'
import {isSample} from './analysis.ts'
import {lastRevision} from './explanation.store.ts'
import {allReviewed, reviewed} from './explanation.ts'
import {findingTexts} from './finding-text.ts'
import {numberedHits, type ResultRead, tieText} from './hits.page.ts'
import {findingsFrom, insertLedgerFinding, paperChoices, papersWith, resultsById} from './result.store.ts'
import {analysisQueryOf, hashOfResult, nameOf, outcomeText, type Reviewed, remarksOf, sentenceOf} from './result.ts'
import type {LedgerFindingTable, LedgerResultTable} from './tables.ts'

const t = translator('th')

/**
 * Attaches results to a working paper, which returns to draft, or to a new working paper if `paperId` is null. A result
 * that is already attached is refreshed if its explanations have changed.
 * @returns the working paper's id
 * @throws Refusal as `lockTestableEngagement` does; invalid at `results` or `paperId`
 */
export async function putInPaper(tx: Tx, ledger: LedgerTable, ids: readonly string[], paperId: string | null) {
  const engagement = await testedEngagement(tx, ledger)
  const own = (await resultsById(tx.db, ids)).filter(({ledgerId}) => ledgerId === ledger.id)
  const found = await allReviewed(tx.db, ledger, own)
  const chosen = ids.flatMap((id) => found.filter((it) => it.id === id && it.hitCount !== null))
  if (chosen.length < ids.length) throw invalidField('results', 'form.choiceUnknown')
  if (paperId !== null && !(await paperChoices(tx.db, engagement.id)).some(({id}) => id === paperId))
    throw invalidField('paperId', 'form.choiceUnknown')
  const {paper} = await lockPaperForWriting(tx, engagement.id, paperId ?? (await newPaper(tx, ledger, chosen)), null)
  const attached = resultsIn(paper)
  const revision = await lastRevision(tx.db, ledger.id)
  const added = chosen
    .map(
      (result): AttachedResult => ({
        id: result.id,
        title: `${nameOf(result.kind, t)} · ${ledger.title}`,
        sha256: hashOfResult(ledger, result),
        ...(result.review && {revision}),
      }),
    )
    .filter(({id, sha256}) => !attached.some((each) => each.id === id && each.sha256 === sha256))
  if (added.length === 0) throw invalidField('paperId', 'analysis.problem.inPaperAlready')
  const all = new Map([...attached, ...added].map((each) => [each.id, each]))
  const result = await recounted(tx, ledger, paper.result, attached, chosen)
  const changes = await writeInPaper(tx, paper, {ledgerResults: JSON.stringify([...all.values()]), result})
  papers.tell(tx, paper, 'result-added', {
    after: {...(result !== paper.result && changes.after), analysis: added.map(({title}) => title)},
  })
  return paper.id
}

/** Updates the hit counts in a working paper's text, wherever the generated sentence has not been edited. */
async function recounted(
  tx: Tx,
  ledger: LedgerTable,
  text: string | null,
  attached: readonly AttachedResult[],
  chosen: readonly Reviewed[],
) {
  const lineOf = (result: Reviewed) => `${nameOf(result.kind, t)}: ${outcomeText(ledger, result, t)}`
  let present = text
  for (const result of chosen) {
    const {review: _, ...stored} = result
    const earlier = attached.find(({id}) => id === result.id)
    if (earlier && present)
      present = present.replace(lineOf(await reviewed(tx.db, ledger, stored, earlier.revision ?? 0)), lineOf(result))
  }
  return present
}

/**
 * Creates a working paper for the results, with every section drafted except the conclusion, which the auditor writes.
 */
async function newPaper(tx: Tx, ledger: LedgerTable, chosen: readonly LedgerResultTable[]): Promise<string> {
  const reference = nextReference(await lastReference(tx.db, ledger.engagementId))
  if (reference === '') throw conflict('analysis.problem.noReference')
  const [first] = chosen
  const name = first && chosen.length === 1 ? nameOf(first.kind, t) : t('analysis.tests.title')
  const each = (describe: (result: LedgerResultTable) => string) =>
    chosen
      .map((result) => (isSample(result.kind) ? describe(result) : `${nameOf(result.kind, t)}: ${describe(result)}`))
      .join('\n')
      .slice(0, 40_000)
  const {title, fileName: file, rowCount} = ledger
  const purpose = chosen.every(({kind}) => isSample(kind)) ? 'samplePurpose' : 'purpose'
  const texts = {
    reference,
    title: `${name}: ${title}`.slice(0, 240),
    purpose: t(`analysis.paper.${purpose}`, {title}),
    source: t('analysis.paper.source', {title, file, rows: rowCount ?? 0, tie: tieText(ledger, t)}),
    workDone: each((result) => sentenceOf(ledger, analysisQueryOf(result), t)),
    // A sample's result is left empty, because it is known only after the items have been examined.
    result:
      purpose === 'purpose'
        ? each((result) => [outcomeText(ledger, result, t), ...remarksOf(result, t)].join(' '))
        : '',
  }
  return openPaper(tx, ledger.engagementId, {...parseFields(paperFields, texts), version: 0})
}

/**
 * Detaches a result from a working paper. Earlier sign-offs still refer to the result.
 * @throws Refusal as `lockPaperForWriting` does; conflict if the result is not attached or has a sample test sheet
 */
export async function takeFromPaper(tx: Tx, engagementId: string, paperId: string, resultId: string): Promise<void> {
  const {paper} = await lockPaperForWriting(tx, engagementId, paperId, null)
  const attached = resultsIn(paper)
  const taken = attached.find(({id}) => id === resultId)
  if (!taken) throw conflict('analysis.problem.notInPaper')
  if (sheetOf(paper, resultId)) throw conflict('sampling.problem.hasSheet')
  const left = attached.filter((each) => each !== taken)
  await writeInPaper(tx, paper, {ledgerResults: left.length > 0 ? JSON.stringify(left) : null})
  papers.tell(tx, paper, 'result-removed', {before: {analysis: taken.title}})
}

/**
 * Drafts a finding from one hit, or from all unexplained hits if `hit` is null. The finding cites the working papers
 * that contain the result; a new one is created if there is none.
 * @returns the finding's id
 * @throws Refusal as `lockTestableEngagement` and `addFinding` do; conflict if such a finding already exists
 */
export async function findingFromHit(tx: Tx, read: ResultRead, hit: number | null): Promise<string> {
  const {ledger, result} = read
  const engagement = await testedEngagement(tx, ledger)
  const hits = numberedHits(result).filter(({number}) => hit === null || number === hit)
  if (hits.length === 0 || (hit === null && isSample(result.kind))) throw notFound()
  const there = (await findingsFrom(tx.db, result.id)).find((finding) => finding.hit === hit)
  if (there) throw conflict('analysis.problem.findingAlready')
  const open = hits.filter(({explanation}) => !explanation)
  if (open.length === 0) throw conflict('hit.problem.explained')
  return draftFinding(
    tx,
    engagement,
    ledger,
    [result.id],
    {hit, line: null},
    await findingTexts(tx.db, read, open, hit === null),
  )
}

/**
 * Drafts a finding based on ledger results, attaching any result not yet in a working paper to a new one. Call
 * `lockTestableEngagement` first.
 * @returns the finding's id
 */
export async function draftFinding(
  tx: Tx,
  engagement: EngagementTable,
  ledger: LedgerTable,
  resultIds: readonly string[],
  origin: Pick<LedgerFindingTable, 'hit' | 'line'>,
  texts: {title: string; conditionFound: string},
): Promise<string> {
  const holding = await Array.fromAsync(resultIds, (id) => papersWith(tx.db, engagement.id, id))
  const cited = [...new Set(holding.flat().map(({id}) => id))]
  const loose = resultIds.filter((_, at) => holding[at]?.length === 0)
  if (loose.length > 0) cited.push(await putInPaper(tx, ledger, loose, null))
  const findingId = await draftFindingFrom(tx, engagement, texts, cited)
  await insertLedgerFinding(tx.db, {findingId, resultId: resultIds[0]!, ...origin})
  return findingId
}

/**
 * Creates a draft finding with the given texts, citing the given working papers.
 * @returns the finding's id
 * @throws Refusal as `addFinding` does
 */
export async function draftFindingFrom(tx: Tx, {id, agencyId}: EngagementTable, texts: object, cited: string[]) {
  const severities = await severitiesOn(tx.db, tx.today)
  // Default to the middle severity, because the highest would start the deadline for informing the governor.
  const severity = severities[severities.length >> 1] ?? ''
  return addFinding(tx, id, {...parseFields(findingFields, {...texts, severity, agencyId, papers: cited}), version: 0})
}
