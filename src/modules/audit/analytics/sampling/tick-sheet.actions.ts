// Actions that set up, fill in and conclude a tick sheet (the test sheet of a sample). Like any edit, these actions
// return the working paper to draft.
import {isDeepStrictEqual} from 'node:util'
import {type Ability, type Reader, type Tx, translator} from '#core'
import {conflict, orNotFound} from '#lib'
import {cleanLines, formatBaht} from '#thai'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {lockPaperForWriting, writeInPaper} from '../../fieldwork/paper/working-paper.actions.ts'
import {paperFields} from '../../fieldwork/paper/working-paper.fields.ts'
import {papers} from '../../fieldwork/paper/working-paper.store.ts'
import {findings} from '../../follow-up/finding/finding.store.ts'
import {draftFindingFrom} from '../analysis/in-paper.actions.ts'
import {ledgers} from '../ledger/ledger.store.ts'
import {whyUntestable} from '../ledger/ledger.ts'
import {checkLines, conclusionLines, exceptionText, itemText, methodLines, progressText} from './conclusion.ts'
import {samplesIn} from './drawn-sample.ts'
import {evaluate, obstacleOf} from './evaluation.ts'
import {type SetupInput, tickWith} from './tick-sheet.fields.ts'
import {
  type DrawnSample,
  type Examination,
  hashOfSheet,
  type Item,
  isConcluded,
  isException,
  sheetOf,
  sheetsIn,
  type TickSheet,
  tickOf,
  withSheet,
} from './tick-sheet.ts'

const t = translator('th')

type SheetRef = {engagementId: string; paperId: string; key: string}

/**
 * Locks a working paper for editing and loads one of its samples, with its tick sheet if any.
 * @throws Refusal as `lockPaperForWriting`; not-found: the working paper has no such sample
 */
async function lockSample(tx: Tx, {engagementId, paperId, key}: SheetRef, version: number | null) {
  const {engagement, paper} = await lockPaperForWriting(tx, engagementId, paperId, version)
  const samples = await samplesIn(tx.db, tx.ability, paper, {lang: 'th', t})
  const sample = orNotFound(samples.find((each) => each.key === key))
  return {engagement, paper, samples, sample, sheet: sheetOf(paper, key)}
}

/**
 * Locks a working paper for editing and loads one of its tick sheets.
 * @throws Refusal as `lockSample`; conflict: the tick sheet has not been set up
 */
export async function lockSheet(tx: Tx, ref: SheetRef, version: number | null) {
  const {sheet, ...locked} = await lockSample(tx, ref, version)
  if (!sheet) throw conflict('sampling.problem.notSetUp')
  return {...locked, sheet}
}

type InPaper = {paper: {tickSheets: string | null}; samples: readonly DrawnSample[]; sample: DrawnSample}

/**
 * Finds the tick sheet that the setup form starts from: the sample's own, or else the working paper's latest sheet for
 * the same ledger, so that no row is examined twice.
 */
export const startingSheet = ({paper, samples, sample}: InPaper) =>
  sheetOf(paper, sample.key) ??
  sheetsIn(paper).findLast(({key}) => samples.some((each) => each.key === key && each.ledgerId === sample.ledgerId))

export async function setUpSheet(tx: Tx, ref: SheetRef, {changedChecks, ...input}: SetupInput, version: number) {
  const locked = await lockSample(tx, ref, version)
  const {paper, sample, sheet: before} = locked
  const source = startingSheet(locked)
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
  if (before && hashOfSheet(before) === hashOfSheet(sheet)) return
  await writeInPaper(tx, paper, withSheet(paper, sheet.key, sheet))
  papers.tell(tx, paper, 'ticks-set-up', {...(before && {before: setupPayload(before)}), after: setupPayload(sheet)})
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
 * Saves test results in a tick sheet. Each row holds validated values of `tickItemFields`, with the item's number as
 * `key`.
 * @returns how many items changed
 */
export async function saveTicks(
  tx: Tx,
  {paper, sample, sheet: before}: Awaited<ReturnType<typeof lockSheet>>,
  rows: readonly {key: string}[],
): Promise<number> {
  const inputs = new Map(rows.map((row) => [Number(row.key), row]))
  const sheet = {...before, ticks: {...before.ticks}}
  const changed: Item[] = []
  for (const item of sample.items) {
    const tick = tickWith(before, item, inputs.get(item.number) ?? {})
    if (isDeepStrictEqual(tick, tickOf(before, item))) continue
    sheet.ticks[item.number] = tick
    changed.push(item)
  }
  if (changed.length === 0) return 0
  await writeInPaper(tx, paper, withSheet(paper, sheet.key, sheet))
  const corrected = changed.filter(({number}) => number in before.ticks)
  const notable = changed.filter((item) => item.number in before.ticks || isException(sheet, item))
  papers.tell(tx, paper, 'ticked', {
    before: ticksPayload(before, corrected),
    after: {
      tickSheet: `${sheet.title} · ${progressText({sample, sheet}, t)}`,
      tickedItems: changed.map(({place}) => place).join(', '),
      ...ticksPayload(sheet, notable),
    },
  })
  return changed.length
}

function ticksPayload(sheet: TickSheet, items: readonly Item[]) {
  const ticks = items.map((item) => {
    const {marks, book, audited, note} = tickOf(sheet, item)
    const amounts = [book, audited].flatMap((amount) => (amount === null ? [] : formatBaht(amount)))
    const cells = [...marks.map((mark) => t(`sampling.mark.${mark ?? 'open'}`)), ...amounts, ...(note ? [note] : [])]
    return `${t('sampling.item', {place: item.place})}: ${cells.join(' / ')}`
  })
  return ticks.length > 0 ? {ticks} : {}
}

/** The fields of the working paper that a tick sheet writes into when it is concluded. */
const parts = ['result', 'conclusion'] as const
type Texts = Record<(typeof parts)[number], string>

/**
 * Replaces the text that the tick sheet earlier wrote into the working paper, and keeps the auditor's own text. If the
 * auditor has edited the earlier generated text, that text stays too, and `hasRemnants` is true.
 */
function rewrite(paper: WorkingPaperTable, {concluded}: TickSheet, texts: Texts) {
  const changes: Partial<WorkingPaperTable> = {}
  let hasRemnants = false
  for (const part of parts) {
    const present = paper[part] ?? ''
    const earlier = concluded?.[part]
    const isIntact = earlier !== undefined && present.includes(earlier)
    const text = (isIntact ? present.replace(earlier, () => texts[part]) : `${present}\n\n${texts[part]}`).trim()
    if (!paperFields[part].schema.safeParse(text).success) throw conflict('sampling.problem.paperFull')
    if (earlier && present && !isIntact) hasRemnants = true
    changes[part] = text || null
  }
  return {changes, hasRemnants}
}

/** @throws Refusal conflict: the sample was drawn from a ledger that has been withdrawn */
async function requireStandingLedger(tx: Tx, {ledgerId}: Examination['sample']): Promise<void> {
  const why = ledgerId && whyUntestable(await ledgers.locked(tx, ledgerId, null))
  if (why) throw conflict(why)
}

/** The maximum length of the list of exceptions, in characters, so that the list fits into the text of a finding. */
const maxListLength = 7000

function exceptionLines(examination: Examination): string[] {
  const {sample, sheet} = examination
  const all = sample.items
    .filter((item) => isException(sheet, item))
    .map((item) => `- ${itemText(sample, item)}: ${exceptionText(examination, item, t)}`)
  let length = 0
  const listed = all.filter((line) => {
    length += line.length + 1
    return length <= maxListLength
  })
  const more = listed.length < all.length ? [t('sampling.text.more', {more: all.length - listed.length})] : []
  return all.length > 0 ? [t('sampling.text.exceptions', {all: all.length}), ...listed, ...more] : []
}

/**
 * Evaluates the sample and writes the result and conclusion into the working paper.
 * @throws Refusal as `lockTickSheet`; conflict: the sample cannot be evaluated yet, or the working paper already has
 * this conclusion
 */
export async function concludeSheet(tx: Tx, ref: SheetRef, version: number) {
  const locked = await lockSheet(tx, ref, version)
  const {paper, sheet} = locked
  await requireStandingLedger(tx, locked.sample)
  const evaluation = evaluate(locked)
  if (!evaluation) throw conflict(`sampling.obstacle.${obstacleOf(locked)}`)
  if (isConcluded(sheet)) throw conflict('sampling.problem.concluded')
  const name = locked.samples.length > 1 ? [sheet.title] : []
  // Normalise the texts as the working paper's form does, so that they still match after that form is saved.
  const texts = {
    result: cleanLines(
      [...methodLines(locked, evaluation, t), ...checkLines(locked, t), ...exceptionLines(locked)].join('\n'),
    ),
    conclusion: cleanLines([...name, ...conclusionLines(locked, evaluation, t)].join('\n')),
  }
  const {changes, hasRemnants} = rewrite(paper, sheet, texts)
  const stored = withSheet(paper, sheet.key, {...sheet, concluded: {...texts, sha256: hashOfSheet(sheet)}})
  papers.tell(tx, paper, 'concluded', await writeInPaper(tx, paper, {...changes, ...stored}))
  return {hasRemnants}
}

/**
 * Removes a tick sheet and its generated text from the working paper. The exceptions found stay in the audit trail, so
 * that an unfavourable sample cannot be replaced unnoticed.
 */
export async function removeSheet(tx: Tx, ref: SheetRef, reason: string, version: number) {
  const {paper, sample, sheet} = await lockSheet(tx, ref, version)
  const {changes, hasRemnants} = rewrite(paper, sheet, {result: '', conclusion: ''})
  const payload = await writeInPaper(tx, paper, {...changes, ...withSheet(paper, sheet.key, null)})
  const exceptions = sample.items.filter((item) => isException(sheet, item))
  const before = {...payload.before, tickSheet: sheet.title, ...ticksPayload(sheet, exceptions)}
  papers.tell(tx, paper, 'ticks-removed', {...payload, before, reason})
  return {hasRemnants}
}

/** The finding that was drafted from a sheet, unless it was deleted or withdrawn. */
export async function findingOf(db: Reader, ability: Ability, sheet: TickSheet) {
  const finding = sheet.finding && (await findings.one(db, ability, sheet.finding.id))
  return finding && finding.state !== 'withdrawn' ? finding : null
}

/**
 * Drafts a finding from the exceptions of a concluded tick sheet. The working paper's sign-offs stay valid.
 * @returns the finding's id
 * @throws Refusal as `lockTickSheet` and `addFinding`; conflict: the sheet is not concluded, has no exceptions or
 * already has a finding
 */
export async function findingFromSheet(tx: Tx, ref: SheetRef): Promise<string> {
  const {engagement, paper, sample, sheet} = await lockSheet(tx, ref, null)
  await requireStandingLedger(tx, sample)
  if (!sheet.concluded || !isConcluded(sheet)) throw conflict('sampling.problem.notConcluded')
  if (!sample.items.some((item) => isException(sheet, item))) throw conflict('sampling.problem.noException')
  if (await findingOf(tx.db, tx.ability, sheet)) throw conflict('sampling.problem.findingAlready')
  const {conclusion, sha256} = sheet.concluded
  const opening = t('sampling.text.findingOpening', {n: sample.items.length, reference: paper.reference})
  const title = t('sampling.text.findingTitle', {title: paper.title}).slice(0, 240)
  const texts = {title, conditionFound: `${opening} ${exceptionLines({sample, sheet}).join('\n')}`, effect: conclusion}
  const id = await draftFindingFrom(tx, engagement, texts, [paper.id])
  const stored = withSheet(paper, sheet.key, {...sheet, finding: {id, sha256}})
  await papers.change(tx, paper, stored, 'finding-drafted', {after: {linkedTo: title}})
  return id
}
