// Attaches ledger test results to working papers, and drafts findings based on them.

import {type Deps, type RecordedEvent, rowById, type Tx, translator} from '#core'
import {conflict, invalidField, notFound, orNotFound, pluckIds} from '#lib'
import {parseFields} from '#web'
import type {EngagementTable} from '../../fieldwork/engagement/tables.ts'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {
  createWorkingPaper,
  lockWorkingPaperForEditing,
  updateWorkingPaperAsDraft,
} from '../../fieldwork/paper/working-paper.actions.ts'
import {workingPaperFields} from '../../fieldwork/paper/working-paper.fields.ts'
import {lastWorkingPaperReference, workingPapers} from '../../fieldwork/paper/working-paper.store.ts'
import {
  type AttachedLedgerAnalysis,
  nextWorkingPaperReference,
  parseAttachedLedgerResults,
} from '../../fieldwork/paper/working-paper.ts'
import {addFinding} from '../../follow-up/finding/draft/draft.actions.ts'
import {findingFields} from '../../follow-up/finding/finding.fields.ts'
import {findings} from '../../follow-up/finding/finding.store.ts'
import {loadSeverityLevels} from '../../follow-up/finding/severity.ts'
import type {LedgerTable} from '../ledger/tables.ts'
import {findTickSheet} from '../sampling/tick-sheet.ts'
import {lockEngagementForLedgerTests} from './analysis.actions.ts'
import {isSampleKind} from './analysis.ts'
import {lastExplanationRevision} from './explanation.store.ts'
import {applyAuditorExplanations, applyExplanationsToResults, listExplainedLedgerIds} from './explanation.ts'
import {draftLedgerFindingTexts} from './finding-text.ts'
import {describeLedgerReconciliation, type LedgerWithResult, listNumberedHitsWithExplanations} from './hits.page.ts'
import {saveLedgerFindingTexts} from './ledger-finding.texts.ts'
import {
  insertLedgerFinding,
  ledgerResultsByIds,
  listFindingsDraftedFromResult,
  listWorkingPaperOptions,
  listWorkingPapersCitingResult,
} from './result.store.ts'
import {
  describeAnalysis,
  describeAnalysisOutcome,
  formatAnalysisName,
  formatResultRemarks,
  hashOfResult,
  parseAnalysisQuery,
  type ResultWithExplanations,
} from './result.ts'
import type {LedgerFindingTable, LedgerResultTable} from './tables.ts'

const t = translator('th')

const toAttachment = (
  ledger: LedgerTable,
  result: ResultWithExplanations,
  revision: number,
): AttachedLedgerAnalysis => ({
  id: result.id,
  title: `${formatAnalysisName(result.kind, t)} · ${ledger.title}`,
  sha256: hashOfResult(ledger, result),
  ...(result.review && {revision}),
})

/**
 * Attaches results to a working paper, which returns to draft, or to a new working paper if `paperId` is null. A result
 * that is already attached is refreshed if its explanations have changed.
 * @returns the working paper's id
 * @throws Refusal as `lockEngagementForLedgerTests` does; invalid at `results` or `paperId`
 */
export async function attachResultsToWorkingPaper(
  tx: Tx,
  ledger: LedgerTable,
  ids: readonly string[],
  paperId: string | null,
) {
  const engagement = await lockEngagementForLedgerTests(tx, ledger)
  const own = (await ledgerResultsByIds(tx.db, ids)).filter(({ledgerId}) => ledgerId === ledger.id)
  const found = await applyExplanationsToResults(tx.db, ledger, own)
  const chosen = ids.flatMap((id) => found.filter((it) => it.id === id && it.hitCount !== null))
  if (chosen.length < ids.length) throw invalidField('results', 'form.choiceUnknown')
  if (paperId !== null && !(await listWorkingPaperOptions(tx.db, engagement.id)).some(({id}) => id === paperId))
    throw invalidField('paperId', 'form.choiceUnknown')
  const {paper} = await lockWorkingPaperForEditing(
    tx,
    engagement.id,
    paperId ?? (await newPaper(tx, ledger, chosen)),
    null,
  )
  const attached = parseAttachedLedgerResults(paper)
  const revision = await lastExplanationRevision(tx.db, ledger.id)
  const added = chosen
    .map((result) => toAttachment(ledger, result, revision))
    .filter(({id, sha256}) => !attached.some((each) => each.id === id && each.sha256 === sha256))
  if (added.length === 0) throw invalidField('paperId', 'analysis.problem.inPaperAlready')
  const all = new Map([...attached, ...added].map((each) => [each.id, each]))
  const result = await updateCountsInText(tx, ledger, paper.result, attached, chosen)
  const changes = await updateWorkingPaperAsDraft(tx, paper, {ledgerResults: JSON.stringify([...all.values()]), result})
  workingPapers.tell(tx, paper, 'result-added', {
    after: {...(result !== paper.result && changes.after), analysis: added.map(({title}) => title)},
  })
  return paper.id
}

/**
 * Lets unsigned working papers follow the explanations of their results. A result whose sentence the auditor has
 * reworded stays as it was attached, and the paper's page shows the new numbers beside it.
 */
export async function refreshDraftPapers(tx: Tx, events: readonly RecordedEvent[]): Promise<void> {
  for (const ledgerId of listExplainedLedgerIds(events)) {
    const ledger = orNotFound(await rowById(tx.db, 'ledger', ledgerId))
    for (const {id, state} of await listWorkingPaperOptions(tx.db, ledger.engagementId))
      if (state === 'draft') await refreshDraftPaper(tx, ledger, await workingPapers.locked(tx, id, null))
  }
}

async function refreshDraftPaper(tx: Tx, ledger: LedgerTable, paper: WorkingPaperTable): Promise<void> {
  const attached = parseAttachedLedgerResults(paper)
  const own = (await ledgerResultsByIds(tx.db, pluckIds(attached))).filter(({ledgerId}) => ledgerId === ledger.id)
  if (paper.state !== 'draft' || own.length === 0) return
  const revision = await lastExplanationRevision(tx.db, ledger.id)
  const all = new Map(attached.map((each) => [each.id, each]))
  let text = paper.result
  for (const result of await applyExplanationsToResults(tx.db, ledger, own)) {
    const updated = await updateCountsInText(tx, ledger, text, attached, [result])
    if (updated !== text) all.set(result.id, toAttachment(ledger, result, revision))
    text = updated
  }
  if (text === paper.result) return
  await workingPapers.change(tx, paper, {result: text, ledgerResults: JSON.stringify([...all.values()])}, 'edited')
}

/**
 * Updates the numbers of flagged items in a working paper's generated sentences. Sentences that the auditor has edited
 * are left unchanged.
 */
async function updateCountsInText(
  tx: Tx,
  ledger: LedgerTable,
  text: string | null,
  attached: readonly AttachedLedgerAnalysis[],
  chosen: readonly ResultWithExplanations[],
) {
  const lineOf = (result: ResultWithExplanations) =>
    `${formatAnalysisName(result.kind, t)}: ${describeAnalysisOutcome(ledger, result, t)}`
  let present = text
  for (const result of chosen) {
    const {review: _, ...stored} = result
    const earlier = attached.find(({id}) => id === result.id)
    if (earlier && present)
      present = present.replace(
        lineOf(await applyAuditorExplanations(tx.db, ledger, stored, earlier.revision ?? 0)),
        lineOf(result),
      )
  }
  return present
}

/**
 * Creates a working paper for the results, with every section drafted except the conclusion, which the auditor writes.
 */
async function newPaper(tx: Tx, ledger: LedgerTable, chosen: readonly LedgerResultTable[]): Promise<string> {
  const reference = nextWorkingPaperReference(await lastWorkingPaperReference(tx.db, ledger.engagementId))
  if (reference === '') throw conflict('analysis.problem.noReference')
  const [first] = chosen
  const name = first && chosen.length === 1 ? formatAnalysisName(first.kind, t) : t('analysis.tests.title')
  const each = (describe: (result: LedgerResultTable) => string) =>
    chosen
      .map((result) =>
        isSampleKind(result.kind) ? describe(result) : `${formatAnalysisName(result.kind, t)}: ${describe(result)}`,
      )
      .join('\n')
  const {title, fileName: file, rowCount} = ledger
  const purpose = chosen.every(({kind}) => isSampleKind(kind)) ? 'samplePurpose' : 'purpose'
  const texts = {
    reference,
    title: `${name}: ${title}`.slice(0, 240),
    purpose: t(`analysis.paper.${purpose}`, {title}),
    source: t('analysis.paper.source', {
      title,
      file,
      rows: rowCount ?? 0,
      tie: describeLedgerReconciliation(ledger, t),
    }),
    workDone: each((result) => describeAnalysis(ledger, parseAnalysisQuery(result), t)),
    // A sample's result is left empty, because it is known only after the items have been examined.
    result:
      purpose === 'purpose'
        ? each((result) => [describeAnalysisOutcome(ledger, result, t), ...formatResultRemarks(result, t)].join(' '))
        : '',
  }
  return createWorkingPaper(tx, ledger.engagementId, {...parseFields(workingPaperFields, texts), version: 0})
}

/**
 * Detaches a result from a working paper. Earlier sign-offs still refer to the result.
 * @throws Refusal as `lockWorkingPaperForEditing` does; conflict if the result is not attached or has a sample test sheet
 */
export async function detachResultFromWorkingPaper(
  tx: Tx,
  engagementId: string,
  paperId: string,
  resultId: string,
): Promise<void> {
  const {paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, null)
  const attached = parseAttachedLedgerResults(paper)
  const taken = attached.find(({id}) => id === resultId)
  if (!taken) throw conflict('analysis.problem.notInPaper')
  if (findTickSheet(paper, resultId)) throw conflict('sampling.problem.hasSheet')
  const left = attached.filter((each) => each !== taken)
  await updateWorkingPaperAsDraft(tx, paper, {ledgerResults: left.length > 0 ? JSON.stringify(left) : null})
  workingPapers.tell(tx, paper, 'result-removed', {before: {analysis: taken.title}})
}

/**
 * Drafts an audit finding from a ledger test result. `hit` is the number of one flagged item, or null for all flagged
 * items that no auditor has explained. The finding cites the working papers to which the result is attached; a working
 * paper is created if there is none.
 * @returns the finding's id
 * @throws Refusal as `lockEngagementForLedgerTests` and `addFinding` do; conflict if such a finding already exists
 */
export async function draftFindingFromHit(
  tx: Tx,
  deps: Deps,
  read: LedgerWithResult,
  hit: number | null,
): Promise<string> {
  const {ledger, result} = read
  const engagement = await lockEngagementForLedgerTests(tx, ledger)
  const hits = listNumberedHitsWithExplanations(result).filter(({number}) => hit === null || number === hit)
  if (hits.length === 0 || (hit === null && isSampleKind(result.kind))) throw notFound()
  const existing = (await listFindingsDraftedFromResult(tx.db, result.id)).find((finding) => finding.hit === hit)
  if (existing) throw conflict('analysis.problem.findingAlready')
  const open = hits.filter(({explanation}) => !explanation)
  if (open.length === 0) throw conflict('hit.problem.explained')
  return draftFindingFromResults(
    tx,
    deps,
    engagement,
    ledger,
    [result.id],
    {hit, line: null},
    await draftLedgerFindingTexts(tx.db, read, open, hit === null),
  )
}

/**
 * Drafts a finding based on ledger results, attaching any result not yet in a working paper to a new one. Call
 * `lockEngagementForLedgerTests` first.
 * @returns the finding's id
 */
export async function draftFindingFromResults(
  tx: Tx,
  deps: Deps,
  engagement: EngagementTable,
  ledger: LedgerTable,
  resultIds: readonly string[],
  origin: Pick<LedgerFindingTable, 'hit' | 'line'>,
  texts: {title: string; conditionFound: string},
): Promise<string> {
  const holding = await Array.fromAsync(resultIds, (id) => listWorkingPapersCitingResult(tx.db, engagement.id, id))
  const cited = [...new Set(holding.flat().map(({id}) => id))]
  const loose = resultIds.filter((_, at) => holding[at]?.length === 0)
  if (loose.length > 0) cited.push(await attachResultsToWorkingPaper(tx, ledger, loose, null))
  const findingId = await draftFindingFromWorkingPapers(tx, engagement, texts, cited)
  await insertLedgerFinding(tx.db, {findingId, resultId: resultIds[0]!, ...origin})
  const finding = await findings.locked(tx, findingId, null)
  await saveLedgerFindingTexts(tx, deps, finding, finding)
  return findingId
}

/**
 * Creates a draft finding with the given texts, citing the given working papers.
 * @returns the finding's id
 * @throws Refusal as `addFinding` does
 */
export async function draftFindingFromWorkingPapers(
  tx: Tx,
  {id, agencyId}: EngagementTable,
  texts: object,
  cited: string[],
) {
  const severities = await loadSeverityLevels(tx.db, tx.today)
  // Default to the middle severity, because the highest would start the deadline for informing the governor.
  const severity = severities[severities.length >> 1] ?? ''
  return addFinding(tx, id, {...parseFields(findingFields, {...texts, severity, agencyId, papers: cited}), version: 0})
}
