// An edition in words: on pages, and in Thai on papers.

import {type Translate, translator} from '#core'
import {type DocumentBlock, heading, labelled, text} from '#services/approvals'
import {formatBaht, formatDay, type Lang, typedBlocks} from '#thai'
import {longDay} from '../finding.paper.ts'
import type {FindingEditionTable} from '../tables.ts'
import type {IssuedEdition} from './edition.store.ts'
import {type Amendable, amendable, contentOf, editionPath, type Wording} from './edition.ts'

export function describePart(wording: Wording, part: Amendable, lang: Lang): string | null {
  // an edition that was stored before a part existed lacks it
  const value = wording[part] ?? null
  if (typeof value === 'number') return translator(lang)('audit.baht', {amount: formatBaht(value)})
  return part === 'dueOn' && value !== null ? formatDay(value, lang, 'long') : value
}

/** What an amendment changes, part by part. */
export function describeChanges(edition: FindingEditionTable, lang: Lang) {
  const t = translator(lang)
  const {was, changes} = contentOf(edition)
  return amendable
    .filter((part) => part in changes)
    .map((part) => ({
      label: t(`finding.field.${part}`),
      before: describePart(was, part, lang) ?? t('layout.none'),
      after: describePart({...was, ...changes}, part, lang) ?? t('layout.none'),
    }))
}

/** Stands beside a paper that went out before the edition. */
export const editionNote = ({id, kind, number, endedOn}: IssuedEdition, t: Translate) => ({
  text: t(`edition.since.${kind}`, {number, day: endedOn ?? ''}),
  href: editionPath(id),
})

/** The reason and all that changes. */
export const editionBlocks = (edition: FindingEditionTable): DocumentBlock[] => [
  heading('เหตุผล'),
  ...typedBlocks(edition.reason),
  ...describeChanges(edition, 'th').flatMap(({label, before, after}) => [
    heading(label),
    ...labelled('เดิม', before),
    ...labelled('แก้ไขเป็น', after),
  ]),
]

/** What a report says of an edition besides: a review by its own proposer, and what the governor was told before. */
const disclosed = ({way, seriousReportedOn, seriousLetter, endedOn}: IssuedEdition): DocumentBlock[] => [
  ...(way === 'second-look' ? [text('ผู้เสนอทบทวนซ้ำด้วยตนเองหลังเว้นระยะเวลา เนื่องจากไม่มีผู้ตรวจสอบภายในคนอื่นที่สอบทานได้')] : []),
  ...(seriousReportedOn !== null && seriousReportedOn <= (endedOn ?? '')
    ? [text(`ข้อตรวจพบนี้เคยรายงานด่วนตามหนังสือที่ ${seriousLetter} ลงวันที่ ${longDay(seriousReportedOn)}`)]
    : []),
]

/** Under a finding in a report: when and why it was amended. */
export const amendedBlocks = (issued: readonly IssuedEdition[], findingId: string): DocumentBlock[] =>
  issued
    .filter((each) => each.findingId === findingId && each.kind === 'amendment')
    .flatMap((each) => {
      const parts = describeChanges(each, 'th').map(({label}) => label)
      const what = `แก้ไขเพิ่มเติมเป็นฉบับที่ ${each.edition} เมื่อวันที่ ${longDay(each.endedOn)} (${parts.join(', ')})`
      return [text(what), ...labelled('เหตุผล', each.reason), ...disclosed(each)]
    })

/** A withdrawn finding keeps its number, and the governor is told why it is missing. */
export function withdrawnBlocks(issued: readonly IssuedEdition[]): DocumentBlock[] {
  const blocks = issued
    .filter(({kind}) => kind === 'withdrawal')
    .flatMap((each) => [
      text(`ข้อตรวจพบที่ ${each.number} ${each.title} ถอนเมื่อวันที่ ${longDay(each.endedOn)}`),
      ...labelled('เหตุผล', each.reason),
      ...disclosed(each),
    ])
  return blocks.length === 0 ? [] : [heading('ข้อตรวจพบที่ถอนภายหลังส่งร่างรายงาน'), ...blocks]
}
