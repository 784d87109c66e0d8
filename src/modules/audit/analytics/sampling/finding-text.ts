// Drafts the texts that a tick sheet's exceptions give its working paper and its finding.
import {type Reader, translator} from '#core'
import type {WorkingPaperTable} from '../../fieldwork/paper/tables.ts'
import {describeItemExceptions, formatSampleItem} from './conclusion.ts'
import {loadWorkingPaperSamples} from './drawn-sample.ts'
import {findPaperOfTickSheetFinding} from './tick-sheet.store.ts'
import {isSampleException, parseTickSheets, type SampleExamination} from './tick-sheet.ts'

const t = translator('th')

/** The maximum length of the list of exceptions, in characters, so that the list fits into the text of a finding. */
const maxListLength = 7000

export function listExceptionLines(examination: SampleExamination): string[] {
  const {sample, sheet} = examination
  const all = sample.items
    .filter((item) => isSampleException(sheet, item))
    .map((item) => `- ${formatSampleItem(sample, item)}: ${describeItemExceptions(examination, item, t)}`)
  let length = 0
  const listed = all.filter((line) => {
    length += line.length + 1
    return length <= maxListLength
  })
  const more = listed.length < all.length ? [t('sampling.text.more', {more: all.length - listed.length})] : []
  return all.length > 0 ? [t('sampling.text.exceptions', {all: all.length}), ...listed, ...more] : []
}

export function draftTickSheetFindingTexts(paper: WorkingPaperTable, examination: SampleExamination) {
  const opening = t('sampling.text.findingOpening', {n: examination.sample.items.length, reference: paper.reference})
  return {
    title: t('sampling.text.findingTitle', {title: paper.title}).slice(0, 240),
    conditionFound: `${opening} ${listExceptionLines(examination).join('\n') || t('sampling.text.noExceptionLeft')}`,
    effect: examination.sheet.concluded?.conclusion ?? '',
  }
}

/** Drafts a finding's texts again from its tick sheet. Returns null if it has none. */
export async function redraftTickSheetFindingTexts(
  db: Reader,
  {id, engagementId}: {id: string; engagementId: string | null},
) {
  const paper = engagementId && (await findPaperOfTickSheetFinding(db, engagementId, id))
  const sheet = paper && parseTickSheets(paper).find(({finding}) => finding?.id === id)
  if (!paper || !sheet) return null
  const sample = (await loadWorkingPaperSamples(db, null, paper, {lang: 'th', t})).find(({key}) => key === sheet.key)
  return sample ? draftTickSheetFindingTexts(paper, {sample, sheet}) : null
}
