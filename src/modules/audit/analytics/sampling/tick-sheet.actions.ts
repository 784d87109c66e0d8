// Setting up a tick sheet and ticking it. Like any change of a paper, each makes it a draft again.
import {isDeepStrictEqual} from 'node:util'
import {type Tx, translator} from '#core'
import {conflict, notFound} from '#lib'
import {formatBaht} from '#thai'
import {lockPaperForWriting, writeInPaper} from '../../fieldwork/paper/working-paper.actions.ts'
import {papers} from '../../fieldwork/paper/working-paper.store.ts'
import {progressText} from './conclusion.ts'
import {samplesIn} from './drawn-sample.ts'
import {type SetupInput, tickWith} from './tick-sheet.fields.ts'
import {
  type DrawnSample,
  hashOfSheet,
  type Item,
  isException,
  sheetOf,
  sheetsIn,
  type TickSheet,
  tickOf,
  withSheet,
} from './tick-sheet.ts'

const t = translator('th')

export type SheetRef = {engagementId: string; paperId: string; key: string}

/** @throws Refusal as `lockPaperForWriting`; not-found: the paper has no such sample */
async function lockSample(tx: Tx, {engagementId, paperId, key}: SheetRef, version: number | null) {
  const {engagement, paper} = await lockPaperForWriting(tx, engagementId, paperId, version)
  const samples = await samplesIn(tx.db, tx.ability, paper, {lang: 'th', t})
  const sample = samples.find((each) => each.key === key)
  if (!sample) throw notFound()
  return {engagement, paper, samples, sample, sheet: sheetOf(paper, key)}
}

/** @throws Refusal as `lockSample`; conflict: it is not set up */
export async function lockSheet(tx: Tx, ref: SheetRef, version: number | null) {
  const {sheet, ...locked} = await lockSample(tx, ref, version)
  if (!sheet) throw conflict('sampling.problem.notSetUp')
  return {...locked, sheet}
}

type InPaper = {paper: {tickSheets: string | null}; samples: readonly DrawnSample[]; sample: DrawnSample}

/** The sample's sheet, or else the paper's latest one of the same ledger, so that no row is examined twice. */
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

/** `rows`: valid values of `itemFields`, with the item's number as `key`. @returns how many items changed */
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

export function ticksPayload(sheet: TickSheet, items: readonly Item[]) {
  const ticks = items.map((item) => {
    const {marks, book, audited, note} = tickOf(sheet, item)
    const amounts = [book, audited].flatMap((amount) => (amount === null ? [] : formatBaht(amount)))
    const cells = [...marks.map((mark) => t(`sampling.mark.${mark ?? 'open'}`)), ...amounts, ...(note ? [note] : [])]
    return `${t('sampling.item', {place: item.place})}: ${cells.join(' / ')}`
  })
  return ticks.length > 0 ? {ticks} : {}
}
