// Seeds one example working paper, and signs and reviews it as far as the scenario specifies.

import type {Tx} from '#core'
import {
  lockTickSheet,
  saveSampleItemResults,
  setUpTickSheet,
} from '#modules/audit/analytics/sampling/tick-sheet.actions.ts'
import {workingPaperSampleKey} from '#modules/audit/analytics/sampling/tick-sheet.ts'
import {addEvidence} from '#modules/audit/fieldwork/paper/evidence.actions.ts'
import {
  addReviewNote,
  answerReviewNote,
  clearReviewNote,
  reviewWorkingPaper,
  signWorkingPaper,
} from '#modules/audit/fieldwork/paper/paper-sign-off.actions.ts'
import {drawWorkingPaperSample} from '#modules/audit/fieldwork/paper/sample.actions.ts'
import {createWorkingPaper} from '#modules/audit/fieldwork/paper/working-paper.actions.ts'
import {listReviewNotes, workingPapers} from '#modules/audit/fieldwork/paper/working-paper.store.ts'
import type {DemoProcedure} from './engagement-kit.ts'
import {attachDeliveredEvidence} from './engagement-replies.ts'
import type {EngagementScenario} from './engagement-scenario.ts'
import {buildTextFileUpload} from './text-file.ts'
import {workText} from './texts/engagements.ts'

export type DemoWorkingPaper = {at: number; procedure: DemoProcedure; until: 'draft' | 'noted' | 'reviewed' | undefined}

/**
 * Adds the steps that write, sign and review one working paper. The auditor prepares the first two papers, and the
 * chief auditor reviews them. The second auditor prepares the third paper or, if there is no second auditor, the chief
 * auditor does.
 */
export function addWorkingPaper(scenario: EngagementScenario, {at, procedure, until}: DemoWorkingPaper): void {
  const {ids, put} = scenario
  const last = scenario.story.slots?.some(({who}) => who === 'second') ? 'auditor-2' : 'chief-auditor'
  const [preparer, reviewer] = at < 2 ? ['auditor', 'chief-auditor'] : [last, 'auditor']
  const day = until === 'reviewed' ? 2 + at * 4 : 2 + at * 2
  put(day, preparer, (tx) => written(tx, scenario, at, procedure))
  if (until === 'draft' && procedure.drawn) put(day, preparer, (tx) => fillSampleTestSheet(tx, scenario, at))
  if (until === 'draft' || until === undefined) return
  const currentVersion = async (tx: Tx) => (await workingPapers.locked(tx, ids.papers[at] ?? '', null)).version
  const id = () => ids.papers[at] ?? ''
  put(day + 2, preparer, async (tx) => signWorkingPaper(tx, ids.engagement, id(), {version: await currentVersion(tx)}))
  if (at === 1) addReviewNoteSteps(scenario, id, {day: day + 3, preparer, reviewer, clears: until === 'reviewed'})
  if (until === 'reviewed')
    put(day + 6, reviewer, async (tx) =>
      reviewWorkingPaper(tx, ids.engagement, id(), {version: await currentVersion(tx), note: null, checklist: []}),
    )
}

async function written(tx: Tx, scenario: EngagementScenario, at: number, procedure: DemoProcedure): Promise<void> {
  const {ids} = scenario
  const {subject, purpose, source, what, result, conclusion, drawn} = procedure
  const id = await createWorkingPaper(tx, ids.engagement, {
    reference: `A-${at + 1}`,
    title: workText.papers.title(subject),
    procedureId: ids.procedures[at] ?? null,
    purpose,
    source,
    workDone: what,
    result: result || null,
    conclusion: conclusion || null,
    version: 0,
  })
  ids.papers[at] = id
  if (drawn) {
    const [size, count] = drawn
    const seed = `${tx.today.replaceAll('-', '')}${at + 1}`
    const {version} = await workingPapers.locked(tx, id, null)
    await drawWorkingPaperSample(tx, ids.engagement, id, {
      count,
      size,
      method: 'random',
      seed,
      population: 'numbers',
      source,
      lines: null,
      version,
    })
  }
  await addEvidence(
    tx,
    ids.engagement,
    id,
    buildTextFileUpload(workText.papers.summaryFileName(subject), `${subject}\n${what}\n${result}`),
  )
  if (at === 0) await attachDeliveredEvidence(tx, scenario, id)
}

/** Partly fills in the sample test sheet: all items except the last three are tested, and one lacks its evidence. */
async function fillSampleTestSheet(tx: Tx, {ids}: EngagementScenario, at: number): Promise<void> {
  const ref = {engagementId: ids.engagement, paperId: ids.papers[at] ?? '', key: workingPaperSampleKey}
  const checks = [workText.papers.agreesWithRegister, workText.papers.evidenceComplete]
  const criteria = {measure: 'attribute', confidence: 90, tolerable: 15, bookValue: null, changedChecks: null} as const
  await setUpTickSheet(tx, ref, {checks, ...criteria}, (await workingPapers.locked(tx, ref.paperId, null)).version)
  const locked = await lockTickSheet(tx, ref, null)
  const rows = locked.sample.items.slice(0, -3).map(({number, place}) => ({
    key: String(number),
    rest: true,
    ...(place === 4 && {check2: 'fail', note: workText.papers.evidenceMissing}),
  }))
  await saveSampleItemResults(tx, locked, rows)
}

type ReviewNoteOptions = {day: number; preparer: string; reviewer: string; clears: boolean}

function addReviewNoteSteps(
  {ids, put}: EngagementScenario,
  id: () => string,
  {day, preparer, reviewer, clears}: ReviewNoteOptions,
): void {
  const note = workText.papers.reviewNote
  put(day, reviewer, (tx) => addReviewNote(tx, ids.engagement, id(), {note}))
  if (!clears) return
  const open = async (tx: Tx) => {
    const [found] = await listReviewNotes(tx.db, id())
    return {noteId: found?.id ?? '', version: found?.version ?? 0}
  }
  put(day + 1, preparer, async (tx) => {
    const {noteId, version} = await open(tx)
    const answer = workText.papers.reviewAnswer
    await answerReviewNote(tx, ids.engagement, id(), noteId, {answer, version})
  })
  put(day + 2, reviewer, async (tx) => {
    const {noteId, version} = await open(tx)
    await clearReviewNote(tx, ids.engagement, id(), noteId, {version})
  })
}
