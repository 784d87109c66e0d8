// Formats the amendments and withdrawals of findings, for pages and, in Thai, for documents.

import {type Translate, translator} from '#core'
import {buildLabelledDocumentBlocks, codedFact, type FactRow, headingBlock, textBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {formatBaht, formatDay, type Lang, parseTextIntoBlocks} from '#thai'
import {formatLongDateOrDash} from '../finding.paper.ts'
import {formatFindingNumber} from '../finding.ts'
import type {FindingEditionTable} from '../tables.ts'
import type {IssuedEdition} from './edition.store.ts'
import {
  type AmendableFindingField,
  amendableFindingFields,
  type FindingWording,
  findingEditionPath,
  parseFindingEditionContent,
} from './edition.ts'

export function formatFindingPart(wording: FindingWording, part: AmendableFindingField, lang: Lang): string | null {
  // The field is missing in versions that were stored before the field was introduced.
  const value = wording[part] ?? null
  if (typeof value === 'number') return translator(lang)('audit.baht', {amount: formatBaht(value)})
  return part === 'dueOn' && value !== null ? formatDay(value, lang, 'long') : value
}

/** What an amendment changes, part by part. */
export function describeAmendmentChanges(edition: FindingEditionTable, lang: Lang) {
  const t = translator(lang)
  const {was, changes} = parseFindingEditionContent(edition)
  return amendableFindingFields
    .filter((part) => part in changes)
    .map((part) => ({
      label: t(`finding.field.${part}`),
      before: formatFindingPart(was, part, lang) ?? t('layout.none'),
      after: formatFindingPart({...was, ...changes}, part, lang) ?? t('layout.none'),
    }))
}

/** Lists the changed fields of an amendment as facts of its approval request. */
export function listAmendmentFacts(edition: FindingEditionTable): FactRow[] {
  const {was, changes} = parseFindingEditionContent(edition)
  return amendableFindingFields
    .filter((part) => part in changes)
    .map((part) => ({
      id: part,
      รายการ: codedFact(part, translator('th')(`finding.field.${part}`)),
      เดิม: formatFindingPart(was, part, 'th'),
      แก้ไขเป็น: formatFindingPart({...was, ...changes}, part, 'th'),
    }))
}

/** Builds the note about an amendment or withdrawal that is shown beside a document issued before it. */
export const buildFindingChangedSinceNote = (edition: IssuedEdition, t: Translate) => ({
  text: t(`edition.since.${edition.kind}`, {number: formatFindingNumber(edition, t), day: edition.endedOn ?? ''}),
  href: findingEditionPath(edition.id),
})

/** Builds the printed text of an amendment or withdrawal: the reason, and each changed field before and after. */
export const buildFindingEditionPrintBlocks = (edition: FindingEditionTable): DocumentBlock[] => [
  headingBlock('เหตุผล'),
  ...parseTextIntoBlocks(edition.reason),
  ...describeAmendmentChanges(edition, 'th').flatMap(({label, before, after}) => [
    headingBlock(label),
    ...buildLabelledDocumentBlocks('เดิม', before),
    ...buildLabelledDocumentBlocks('แก้ไขเป็น', after),
  ]),
]

/**
 * Builds the notes that the audit report adds to an amended or withdrawn finding, where they apply. One says that no
 * second auditor reviewed the change. The other says that the finding had already been reported to the governor as
 * serious.
 */
const disclosureBlocks = ({way, seriousReportedOn, seriousLetter, endedOn}: IssuedEdition): DocumentBlock[] => [
  ...(way === 'second-look'
    ? [textBlock('ผู้เสนอทบทวนซ้ำด้วยตนเองหลังเว้นระยะเวลา เนื่องจากไม่มีผู้ตรวจสอบภายในคนอื่นที่สอบทานได้')]
    : []),
  ...(seriousReportedOn !== null && seriousReportedOn <= (endedOn ?? '')
    ? [textBlock(`ข้อตรวจพบนี้เคยรายงานด่วนตามหนังสือที่ ${seriousLetter} ลงวันที่ ${formatLongDateOrDash(seriousReportedOn)}`)]
    : []),
]

/** Builds the paragraphs under a finding in a report that state when and why it was amended. */
export const findingAmendmentBlocks = (issued: readonly IssuedEdition[], findingId: string): DocumentBlock[] =>
  issued
    .filter((each) => each.findingId === findingId && each.kind === 'amendment')
    .flatMap((each) => {
      const parts = describeAmendmentChanges(each, 'th').map(({label}) => label)
      const what = `แก้ไขเพิ่มเติมเป็นฉบับที่ ${each.edition} เมื่อวันที่ ${formatLongDateOrDash(each.endedOn)} (${parts.join(', ')})`
      return [textBlock(what), ...buildLabelledDocumentBlocks('เหตุผล', each.reason), ...disclosureBlocks(each)]
    })

/**
 * Builds the report's list of withdrawn findings with the reasons. They keep their numbers, so the list explains the
 * gaps in the numbering.
 */
export function withdrawnFindingBlocks(issued: readonly IssuedEdition[]): DocumentBlock[] {
  const blocks = issued
    .filter(({kind}) => kind === 'withdrawal')
    .flatMap((each) => [
      textBlock(
        `ข้อตรวจพบที่ ${formatFindingNumber(each, translator('th'))} ${each.title} ถอนเมื่อวันที่ ${formatLongDateOrDash(each.endedOn)}`,
      ),
      ...buildLabelledDocumentBlocks('เหตุผล', each.reason),
      ...disclosureBlocks(each),
    ])
  return blocks.length === 0 ? [] : [headingBlock('ข้อตรวจพบที่ถอนภายหลังส่งร่างรายงาน'), ...blocks]
}
