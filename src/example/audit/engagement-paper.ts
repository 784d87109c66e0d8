// Writes a working paper of the example and takes it to its present stage.

import type {Tx} from '#core'
import {lockSheet, saveTicks, setUpSheet} from '#modules/audit/analytics/sampling/tick-sheet.actions.ts'
import {ownSample} from '#modules/audit/analytics/sampling/tick-sheet.ts'
import {addEvidence} from '#modules/audit/fieldwork/paper/evidence.actions.ts'
import {
  addNote,
  answerNote,
  clearNote,
  reviewPaper,
  signPaper,
} from '#modules/audit/fieldwork/paper/paper-sign-off.actions.ts'
import {samplePaper} from '#modules/audit/fieldwork/paper/sample.actions.ts'
import {openPaper} from '#modules/audit/fieldwork/paper/working-paper.actions.ts'
import {notesOf, papers} from '#modules/audit/fieldwork/paper/working-paper.store.ts'
import type {Telling} from './engagement-deeds.ts'
import {restOnDelivery} from './engagement-heard.ts'
import type {DemoProcedure} from './engagement-kit.ts'
import {textFile} from './text-file.ts'
import {workText} from './texts/engagements.ts'

export type DemoPaper = {at: number; procedure: DemoProcedure; until: 'draft' | 'noted' | 'reviewed' | undefined}

/**
 * Adds the steps that write, sign and review one working paper. The auditor prepares the first two papers, and the
 * chief auditor reviews them. The second auditor prepares the third paper or, if there is no second auditor, the chief
 * auditor does.
 */
export function addWorkingPaper(scenario: Telling, {at, procedure, until}: DemoPaper): void {
  const {ids, put} = scenario
  const last = scenario.story.slots?.some(({who}) => who === 'second') ? 'auditor-2' : 'chief-auditor'
  const [preparer, reviewer] = at < 2 ? ['auditor', 'chief-auditor'] : [last, 'auditor']
  const day = until === 'reviewed' ? 2 + at * 4 : 2 + at * 2
  put(day, preparer, (tx) => written(tx, scenario, at, procedure))
  if (until === 'draft' && procedure.drawn) put(day, preparer, (tx) => beginTicking(tx, scenario, at))
  if (until === 'draft' || until === undefined) return
  const here = async (tx: Tx) => (await papers.locked(tx, ids.papers[at] ?? '', null)).version
  const id = () => ids.papers[at] ?? ''
  put(day + 2, preparer, async (tx) => signPaper(tx, ids.engagement, id(), {version: await here(tx)}))
  if (at === 1) noted(scenario, id, {day: day + 3, preparer, reviewer, clears: until === 'reviewed'})
  if (until === 'reviewed')
    put(day + 6, reviewer, async (tx) =>
      reviewPaper(tx, ids.engagement, id(), {version: await here(tx), note: null, checklist: []}),
    )
}

async function written(tx: Tx, scenario: Telling, at: number, procedure: DemoProcedure): Promise<void> {
  const {ids} = scenario
  const {subject, purpose, source, what, result, conclusion, drawn} = procedure
  const id = await openPaper(tx, ids.engagement, {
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
    const {version} = await papers.locked(tx, id, null)
    await samplePaper(tx, ids.engagement, id, {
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
    textFile(workText.papers.summaryFileName(subject), `${subject}\n${what}\n${result}`),
  )
  if (at === 0) await restOnDelivery(tx, scenario, id)
}

/** Partly fills in the sample test sheet: all items except the last three are tested, and one lacks its evidence. */
async function beginTicking(tx: Tx, {ids}: Telling, at: number): Promise<void> {
  const ref = {engagementId: ids.engagement, paperId: ids.papers[at] ?? '', key: ownSample}
  const checks = [workText.papers.agreesWithRegister, workText.papers.evidenceComplete]
  const criteria = {measure: 'attribute', confidence: 90, tolerable: 15, bookValue: null, changedChecks: null} as const
  await setUpSheet(tx, ref, {checks, ...criteria}, (await papers.locked(tx, ref.paperId, null)).version)
  const locked = await lockSheet(tx, ref, null)
  const rows = locked.sample.items.slice(0, -3).map(({number, place}) => ({
    key: String(number),
    rest: true,
    ...(place === 4 && {check2: 'fail', note: workText.papers.evidenceMissing}),
  }))
  await saveTicks(tx, locked, rows)
}

type Noted = {day: number; preparer: string; reviewer: string; clears: boolean}

function noted({ids, put}: Telling, id: () => string, {day, preparer, reviewer, clears}: Noted): void {
  const note = workText.papers.reviewNote
  put(day, reviewer, (tx) => addNote(tx, ids.engagement, id(), {note}))
  if (!clears) return
  const open = async (tx: Tx) => {
    const [found] = await notesOf(tx.db, id())
    return {noteId: found?.id ?? '', version: found?.version ?? 0}
  }
  put(day + 1, preparer, async (tx) => {
    const {noteId, version} = await open(tx)
    const answer = workText.papers.reviewAnswer
    await answerNote(tx, ids.engagement, id(), noteId, {answer, version})
  })
  put(day + 2, reviewer, async (tx) => {
    const {noteId, version} = await open(tx)
    await clearNote(tx, ids.engagement, id(), noteId, {version})
  })
}
