// The printed working paper and the printed index of papers: in Thai, naming who prepared and who reviewed each paper,
// and how.

import {translator} from '#core'
import {documentCell, headingBlock, numericCell, textBlock} from '#services/approvals'
import {type DocumentBlock, toBlockViews, toDocumentView} from '#services/documents'
import {parseTextIntoBlocks} from '#thai'
import type {EngagementRow} from '../engagement/engagement.store.ts'
import {withAgencyResultsText} from './agency-results.ts'
import {formatCrossReferencedRecord} from './cross-reference.page.ts'
import type {ListedWorkingPaper} from './paper-list.store.ts'
import {formatSampleSummary, formatSignatureDate, shortHash} from './paper-signature.page.ts'
import type {WorkingPaperDetails} from './read-paper.ts'
import {parseStoredSample, type Sample} from './sample.ts'
import {
  formatAddenda,
  parseAttachedLedgerResults,
  serialiseWorkingPaperForSigning,
  workingPaperPath,
  workingPapersPath,
  workingPaperTextFields,
} from './working-paper.ts'

const t = translator('th')

const buildHeader = ({title, agencyName, fiscalYear, number}: EngagementRow, unitName: string) => ({
  unit: unitName,
  engagement: `${number}/${fiscalYear} ${title}`,
  agency: agencyName,
})

/** Builds the printed working paper. `annex` holds the tables of its ledger test results and tick sheets. */
export function buildWorkingPaperPrint(read: WorkingPaperDetails, unitName: string, annex: readonly DocumentBlock[]) {
  const {engagement, paper} = read
  const addenda = formatAddenda(paper, t).flatMap((each) => [
    headingBlock(t('auditCorrection.addendum.one')),
    ...parseTextIntoBlocks(each.text),
    textBlock(each.origin),
  ])
  return {
    title: `${t('paper.one')} ${paper.reference}`,
    crumbs: [],
    back: workingPaperPath(paper),
    head: buildHeader(engagement, unitName),
    name: t('paper.one'),
    reference: paper.reference,
    subject: paper.title,
    signatures: signatureLines(read),
    annex: toBlockViews([...addenda, ...annex]),
    document: toDocumentView({opening: '', blocks: buildBodyBlocks(read), closing: ''}),
  }
}

/**
 * Builds the printed signature blocks of the working paper's preparer and reviewer. A block without a currently valid
 * sign-off is a blank line to sign by hand.
 */
function signatureLines({engagement, paper, evidence, signatures}: WorkingPaperDetails) {
  const now = serialiseWorkingPaperForSigning(paper, evidence)
  return (['preparer', 'reviewer'] as const).map((role) => {
    const reached = role === 'preparer' ? paper.state !== 'draft' : paper.state === 'reviewed'
    const found = reached ? signatures.findLast((each) => each.role === role && each.content === now) : undefined
    return {
      role: t(`paper.role.${role}`),
      name: found?.name ?? null,
      on: found ? formatSignatureDate(found, engagement.fieldworkEndedOn) : null,
      way: found?.way === 'own' ? 'ลงนามในระบบ' : found ? t(`reviewWay.way.${found.way}`) : null,
    }
  })
}

function buildBodyBlocks({paper, procedure, evidence, references, ends, notes}: WorkingPaperDetails): DocumentBlock[] {
  const sample = parseStoredSample(paper.sample)
  const current = evidence.filter(({replacedById}) => replacedById === null)
  const others = references.flatMap(({fromId, toId}) => ends.get(fromId === paper.id ? toId : fromId) ?? [])
  const results = parseAttachedLedgerResults(paper).map(({title}, at) =>
    textBlock(t('analysis.paper.table', {number: at + 1, name: title})),
  )
  const parts = workingPaperTextFields.flatMap((part) => [
    headingBlock(t(`paper.${part}`)),
    ...parseTextIntoBlocks(withAgencyResultsText(paper)[part] ?? '-'),
    ...(part === 'source' && sample ? [headingBlock(t('paper.sample.one')), ...sampleBlocks(sample)] : []),
  ])
  return [
    ...(procedure ? [headingBlock(t('paper.procedure')), textBlock(`${procedure.position}. ${procedure.what}`)] : []),
    ...parts,
    ...(results.length > 0 ? [headingBlock(t('analysis.paper.annexed')), ...results] : []),
    ...(current.length > 0 ? [headingBlock(t('paper.evidence.title')), evidenceTable(current)] : []),
    ...(others.length > 0
      ? [
          headingBlock(t('paper.link.title')),
          ...others.map((other) => textBlock(formatCrossReferencedRecord(other, t))),
        ]
      : []),
    ...(notes.length > 0 ? [headingBlock(t('paper.note.title')), noteTable(notes)] : []),
  ]
}

const sampleBlocks = (sample: Sample): DocumentBlock[] => [
  textBlock(formatSampleSummary(sample, t)),
  ...(sample.source ? [textBlock(t('paper.sample.from', {source: sample.source}))] : []),
  textBlock(
    sample.drawn.map(({number, text: line}) => (line === null ? String(number) : `${number}. ${line}`)).join(', '),
  ),
]

const evidenceTable = (evidence: WorkingPaperDetails['evidence']): DocumentBlock => ({
  kind: 'table',
  head: [numericCell('ที่'), documentCell('หลักฐาน'), numericCell('ฉบับที่'), documentCell('รหัสตรวจสอบเนื้อหา')],
  rows: evidence.map(({name, edition, sha256, originWords: originText}, at) => [
    numericCell(String(at + 1)),
    documentCell(originText === null ? name : `${name} (${originText})`),
    numericCell(String(edition)),
    documentCell(shortHash(sha256)),
  ]),
})

const noteTable = (notes: WorkingPaperDetails['notes']): DocumentBlock => ({
  kind: 'table',
  head: [documentCell('ข้อสังเกตจากการสอบทาน'), documentCell('คำตอบ'), documentCell('ผล')],
  rows: notes.map(({note, notedByName, answer, answeredByName, clearedByName}) => [
    documentCell(`${note} (${notedByName})`),
    documentCell(answer === null ? '-' : `${answer} (${answeredByName ?? ''})`),
    documentCell(clearedByName === null ? t('paper.note.open') : `${t('paper.note.cleared')} (${clearedByName})`),
  ]),
})

export function buildWorkingPaperIndexPrint(
  engagement: EngagementRow,
  rows: readonly ListedWorkingPaper[],
  unitName: string,
) {
  return {
    title: t('paper.index'),
    crumbs: [],
    back: workingPapersPath(engagement.id),
    head: buildHeader(engagement, unitName),
    name: t('paper.index'),
    reference: null,
    subject: null,
    annex: [],
    signatures: [],
    document: toDocumentView({opening: '', blocks: [indexTable(rows)], closing: ''}),
  }
}

const indexTable = (rows: readonly ListedWorkingPaper[]): DocumentBlock => ({
  kind: 'table',
  head: [
    documentCell('อ้างอิง'),
    documentCell('กระดาษทำการ'),
    documentCell('ผู้จัดทำ'),
    documentCell('ผู้สอบทาน'),
    documentCell('สถานะ'),
  ],
  rows: rows.map(({reference, title, preparerName, reviewerName, state}) => [
    documentCell(reference),
    documentCell(title),
    documentCell(preparerName ?? '-'),
    documentCell(reviewerName ?? '-'),
    documentCell(t(`paper.state.${state}`)),
  ]),
})

/** Builds a printable table of the sampled items, with a column for the auditor to note results during fieldwork. */
export function buildSamplePrint({engagement, paper}: WorkingPaperDetails, sample: Sample, unitName: string) {
  return {
    title: `${t('paper.sample.one')} ${paper.reference}`,
    crumbs: [],
    back: workingPaperPath(paper),
    head: buildHeader(engagement, unitName),
    name: t('paper.sample.one'),
    reference: paper.reference,
    subject: paper.title,
    signatures: [],
    annex: [],
    document: toDocumentView({
      opening: formatSampleSummary(sample, t),
      blocks: [
        ...(sample.source ? [textBlock(t('paper.sample.from', {source: sample.source}))] : []),
        textBlock(t('paper.sample.drawnBy', {name: sample.drawnByName, day: sample.drawnOn})),
        {
          kind: 'table' as const,
          head: [numericCell('ที่'), numericCell('ลำดับในประชากร'), documentCell('รายการ'), documentCell('ผลการตรวจ')],
          rows: sample.drawn.map(({number, text: line}, at) => [
            numericCell(String(at + 1)),
            numericCell(String(number)),
            documentCell(line ?? ''),
            documentCell(''),
          ]),
        },
      ],
      closing: t('paper.sample.again'),
    }),
  }
}
