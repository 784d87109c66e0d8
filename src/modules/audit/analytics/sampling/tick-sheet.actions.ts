// Actions that set up, fill in and conclude a tick sheet (the test sheet of a sample). Like any edit, these actions
// return the working paper to draft.

import {isDeepStrictEqual} from 'node:util'
import {type Ability, type Deps, type Reader, type Tx, translator} from '#core'
import {conflict, orNotFound} from '#lib'
import {cleanLines, formatBaht} from '#thai'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {lockWorkingPaperForEditing, updateWorkingPaperAsDraft} from '../../fieldwork/paper/working-paper.actions.ts'
import {workingPaperFields} from '../../fieldwork/paper/working-paper.fields.ts'
import {workingPapers} from '../../fieldwork/paper/working-paper.store.ts'
import {findings} from '../../follow-up/finding/finding.store.ts'
import {draftFindingFromWorkingPapers} from '../analysis/attached-results.actions.ts'
import {saveLedgerFindingTexts} from '../analysis/ledger-finding.texts.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {getLedgerUntestableReason} from '../ledger/ledger.ts'
import {
  describeSampleChecks,
  describeSampleConclusion,
  describeSamplingMethod,
  formatExaminationProgress,
} from './conclusion.ts'
import {loadWorkingPaperSamples} from './drawn-sample.ts'
import {evaluateSample, findSampleEvaluationBlocker} from './evaluation.ts'
import {draftTickSheetFindingTexts, listExceptionLines} from './finding-text.ts'
import {mergeSampleItemInput, type TickSheetSetupInput} from './tick-sheet.fields.ts'
import {
  type DrawnSample,
  findTickSheet,
  getSampleItemResult,
  hashTickSheet,
  isSampleException,
  isTickSheetConcluded,
  parseTickSheets,
  replaceTickSheet,
  type SampleExamination,
  type TickSheet,
  type TickSheetItem,
} from './tick-sheet.ts'

const t = translator('th')

type SheetRef = {engagementId: string; paperId: string; key: string}

/**
 * Locks a working paper for editing and loads one of its samples, with its tick sheet if any.
 * @throws Refusal as `lockWorkingPaperForEditing`; not-found: the working paper has no such sample
 */
async function lockSample(tx: Tx, {engagementId, paperId, key}: SheetRef, version: number | null) {
  const {engagement, paper} = await lockWorkingPaperForEditing(tx, engagementId, paperId, version)
  const samples = await loadWorkingPaperSamples(tx.db, tx.ability, paper, {lang: 'th', t})
  const sample = orNotFound(samples.find((each) => each.key === key))
  return {engagement, paper, samples, sample, sheet: findTickSheet(paper, key)}
}

/**
 * Locks a working paper for editing and loads one of its tick sheets.
 * @throws Refusal as `lockSample`; conflict: the tick sheet has not been set up
 */
export async function lockTickSheet(tx: Tx, ref: SheetRef, version: number | null) {
  const {sheet, ...locked} = await lockSample(tx, ref, version)
  if (!sheet) throw conflict('sampling.problem.notSetUp')
  return {...locked, sheet}
}

type SampleInPaper = {paper: {tickSheets: string | null}; samples: readonly DrawnSample[]; sample: DrawnSample}

/**
 * Finds the tick sheet (a sample's checks and their results) that prefills the setup form. If the sample has none yet,
 * the working paper's latest sheet for the same ledger is used, so that rows drawn in both samples need not be examined
 * again.
 */
export const findTickSheetForPrefill = ({paper, samples, sample}: SampleInPaper) =>
  findTickSheet(paper, sample.key) ??
  parseTickSheets(paper).findLast(({key}) =>
    samples.some((each) => each.key === key && each.ledgerId === sample.ledgerId),
  )

export async function setUpTickSheet(
  tx: Tx,
  ref: SheetRef,
  {changedChecks, ...input}: TickSheetSetupInput,
  version: number,
) {
  const locked = await lockSample(tx, ref, version)
  const {paper, sample, sheet: before} = locked
  const source = findTickSheetForPrefill(locked)
  const ticks: TickSheet['ticks'] = {}
  for (const {number} of sample.items) {
    const tick = source?.ticks[number]
    if (!source || !tick) continue
    const marks = input.checks.map(
      (check, at) => tick.marks[changedChecks === 'reworded' ? at : source.checks.indexOf(check)] ?? null,
    )
    ticks[number] = {...tick, marks}
  }
  const sheet = {key: sample.key, title: sample.title, concluded: null, finding: null, ...before, ...input, ticks}
  if (before && hashTickSheet(before) === hashTickSheet(sheet)) return
  await updateWorkingPaperAsDraft(tx, paper, replaceTickSheet(paper, sheet.key, sheet))
  workingPapers.tell(tx, paper, 'ticks-set-up', {
    ...(before && {before: setupPayload(before)}),
    after: setupPayload(sheet),
  })
}

const setupPayload = ({title, checks, measure, confidence, tolerable, bookValue}: TickSheet) => ({
  tickSheet: title,
  tickChecks: checks,
  tickCriteria: [
    t(`sampling.measure.${measure}`),
    t('sampling.text.criteria', {confidence, tolerable}),
    ...(bookValue === null ? [] : [`${t('sampling.field.bookValue')} ${formatBaht(bookValue)}`]),
  ],
})

/**
 * Saves the auditor's results for sampled items in a tick sheet. Each row holds validated values of
 * `buildSampleItemFields`, with the item's number as `key`.
 * @returns how many items changed
 */
export async function saveSampleItemResults(
  tx: Tx,
  {paper, sample, sheet: before}: Awaited<ReturnType<typeof lockTickSheet>>,
  rows: readonly {key: string}[],
): Promise<number> {
  const inputs = new Map(rows.map((row) => [Number(row.key), row]))
  const sheet = {...before, ticks: {...before.ticks}}
  const changed: TickSheetItem[] = []
  for (const item of sample.items) {
    const tick = mergeSampleItemInput(before, item, inputs.get(item.number) ?? {})
    if (isDeepStrictEqual(tick, getSampleItemResult(before, item))) continue
    sheet.ticks[item.number] = tick
    changed.push(item)
  }
  if (changed.length === 0) return 0
  await updateWorkingPaperAsDraft(tx, paper, replaceTickSheet(paper, sheet.key, sheet))
  const corrected = changed.filter(({number}) => number in before.ticks)
  const notable = changed.filter((item) => item.number in before.ticks || isSampleException(sheet, item))
  workingPapers.tell(tx, paper, 'ticked', {
    before: ticksPayload(before, corrected),
    after: {
      tickSheet: `${sheet.title} · ${formatExaminationProgress({sample, sheet}, t)}`,
      tickedItems: changed.map(({place}) => place).join(', '),
      ...ticksPayload(sheet, notable),
    },
  })
  return changed.length
}

function ticksPayload(sheet: TickSheet, items: readonly TickSheetItem[]) {
  const ticks = items.map((item) => {
    const {marks, book, audited, note} = getSampleItemResult(sheet, item)
    const amounts = [book, audited].flatMap((amount) => (amount === null ? [] : formatBaht(amount)))
    const cells = [...marks.map((mark) => t(`sampling.mark.${mark ?? 'open'}`)), ...amounts, ...(note ? [note] : [])]
    return `${t('sampling.item', {place: item.place})}: ${cells.join(' / ')}`
  })
  return ticks.length > 0 ? {ticks} : {}
}

/**
 * The working paper fields that receive generated text when the auditor concludes a tick sheet (the checklist for
 * testing a sample's items).
 */
const conclusionParts = ['result', 'conclusion'] as const
type Texts = Record<(typeof conclusionParts)[number], string>

/**
 * Updates the result and conclusion that a tick sheet (the record of checks on a sample) writes into its working paper.
 * The auditor's own text is kept. If the auditor edited the previously generated text, the new text is appended
 * instead, and `hasRemnants` is true.
 */
function replaceGeneratedText(paper: WorkingPaperTable, {concluded}: TickSheet, texts: Texts) {
  const changes: Partial<WorkingPaperTable> = {}
  let hasRemnants = false
  for (const part of conclusionParts) {
    const present = paper[part] ?? ''
    const earlier = concluded?.[part]
    const isIntact = earlier !== undefined && present.includes(earlier)
    const text = (isIntact ? present.replace(earlier, () => texts[part]) : `${present}\n\n${texts[part]}`).trim()
    if (!workingPaperFields[part].schema.safeParse(text).success) throw conflict('sampling.problem.paperFull')
    if (earlier && present && !isIntact) hasRemnants = true
    changes[part] = text || null
  }
  return {changes, hasRemnants}
}

/** @throws Refusal conflict: the sample was drawn from a ledger that has been withdrawn */
async function assertLedgerNotWithdrawn(tx: Tx, {ledgerId}: SampleExamination['sample']): Promise<void> {
  const why = ledgerId && getLedgerUntestableReason(await ledgers.locked(tx, ledgerId, null))
  if (why) throw conflict(why)
}

/**
 * Evaluates the sample and writes the result and conclusion into the working paper.
 * @throws Refusal as `lockTickSheet`; conflict: the sample cannot be evaluated yet, or the working paper already has
 * this conclusion
 */
export async function concludeTickSheet(tx: Tx, ref: SheetRef, version: number) {
  const locked = await lockTickSheet(tx, ref, version)
  const {paper, sheet} = locked
  await assertLedgerNotWithdrawn(tx, locked.sample)
  const evaluation = evaluateSample(locked)
  if (!evaluation) throw conflict(`sampling.obstacle.${findSampleEvaluationBlocker(locked)}`)
  if (isTickSheetConcluded(sheet)) throw conflict('sampling.problem.concluded')
  const name = locked.samples.length > 1 ? [sheet.title] : []
  // When the sample is concluded again, these generated texts must be found in the working paper and replaced.
  // Normalise them as the paper's edit form does, so that saving that form does not alter them.
  const texts = {
    result: cleanLines(
      [
        ...describeSamplingMethod(locked, evaluation, t),
        ...describeSampleChecks(locked, t),
        ...listExceptionLines(locked),
      ].join('\n'),
    ),
    conclusion: cleanLines([...name, ...describeSampleConclusion(locked, evaluation, t)].join('\n')),
  }
  const {changes, hasRemnants} = replaceGeneratedText(paper, sheet, texts)
  const stored = replaceTickSheet(paper, sheet.key, {...sheet, concluded: {...texts, sha256: hashTickSheet(sheet)}})
  workingPapers.tell(tx, paper, 'concluded', await updateWorkingPaperAsDraft(tx, paper, {...changes, ...stored}))
  return {hasRemnants}
}

/**
 * Removes a tick sheet and its generated text from the working paper. The exceptions found stay in the audit trail, so
 * that an unfavourable sample cannot be replaced unnoticed.
 */
export async function removeTickSheet(tx: Tx, ref: SheetRef, reason: string, version: number) {
  const {paper, sample, sheet} = await lockTickSheet(tx, ref, version)
  const {changes, hasRemnants} = replaceGeneratedText(paper, sheet, {result: '', conclusion: ''})
  const payload = await updateWorkingPaperAsDraft(tx, paper, {...changes, ...replaceTickSheet(paper, sheet.key, null)})
  const exceptions = sample.items.filter((item) => isSampleException(sheet, item))
  const before = {...payload.before, tickSheet: sheet.title, ...ticksPayload(sheet, exceptions)}
  workingPapers.tell(tx, paper, 'ticks-removed', {...payload, before, reason})
  return {hasRemnants}
}

/** The finding that was drafted from a sheet, unless it was deleted or withdrawn. */
export async function loadTickSheetFinding(db: Reader, ability: Ability, sheet: TickSheet) {
  const finding = sheet.finding && (await findings.one(db, ability, sheet.finding.id))
  return finding && finding.state !== 'withdrawn' ? finding : null
}

/**
 * Drafts a finding from the exceptions of a concluded tick sheet. The working paper's sign-offs stay valid.
 * @returns the finding's id
 * @throws Refusal as `lockTickSheet` and `addFinding`; conflict: the sheet is not concluded, has no exceptions or
 * already has a finding
 */
export async function draftFindingFromTickSheet(tx: Tx, deps: Deps, ref: SheetRef): Promise<string> {
  const {engagement, paper, sample, sheet} = await lockTickSheet(tx, ref, null)
  await assertLedgerNotWithdrawn(tx, sample)
  if (!isTickSheetConcluded(sheet)) throw conflict('sampling.problem.notConcluded')
  if (!sample.items.some((item) => isSampleException(sheet, item))) throw conflict('sampling.problem.noException')
  if (await loadTickSheetFinding(tx.db, tx.ability, sheet)) throw conflict('sampling.problem.findingAlready')
  const texts = draftTickSheetFindingTexts(paper, {sample, sheet})
  const id = await draftFindingFromWorkingPapers(tx, engagement, texts, [paper.id])
  const stored = replaceTickSheet(paper, sheet.key, {...sheet, finding: {id}})
  await workingPapers.change(tx, paper, stored, 'finding-drafted', {after: {linkedTo: texts.title}})
  const finding = await findings.locked(tx, id, null)
  await saveLedgerFindingTexts(tx, deps, finding, finding)
  return id
}
