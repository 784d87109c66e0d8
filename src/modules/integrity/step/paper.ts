// Renders the document of a docket step. Its content is stored when the step is taken, and it is archived exactly as
// issued.

import {type Reader, type Translate, translator} from '#core'
import {type DocumentBlock, decisionsOf, namesOf, shownDocument} from '#services/approvals'
import {type DocumentTemplate, readSignatureLines, type Sheet} from '#services/documents'
import {formatDay} from '#thai'
import {docketById, stepById} from '../docket/docket.store.ts'
import {docketPath, stepSubject} from '../docket/docket.ts'
import type {Dossier, Step, StepSummary} from '../docket/dossier.ts'
import {ever, type Whose} from '../docket/standing.ts'
import type {AccusedTable, DocketTable, StepTable} from '../docket/tables.ts'
import {optionalText} from './ask.ts'
import {readStepDocument, type StepDocument} from './step.ts'

/** The translator for official documents, which are in Thai whatever the user's language. */
export const thai = translator('th')

export const longDay = (day: string): string => formatDay(day, 'th', 'long')

export const withPost = ({name, post, agency}: Pick<AccusedTable, 'name' | 'post' | 'agency'>): string =>
  [name, post && `ตำแหน่ง${post}`, agency].filter(Boolean).join(' ')

/** Builds a document block of labelled values, omitting empty values. */
export const facts = (rows: Record<string, string | null | undefined>): DocumentBlock => ({
  kind: 'facts',
  rows: Object.entries(rows).flatMap(([label, value]) => (value ? [{label, value}] : [])),
})

export const describeSummary = (summary: StepSummary, t: Translate) =>
  summary.map(({label, value}) => ({
    label: t(label),
    value: [value]
      .flat()
      .map((each) => (typeof each === 'string' ? each : t(each.key, each.values)))
      .join(', '),
  }))

/** A document as stored in its step, with the office and unit names that applied at the time. */
export type ArchivedDocument = StepDocument & {
  office: string
  /** The unit of the officer who wrote the document. It is absent in documents from earlier releases. */
  responsibleUnit?: string
}

const dots = (count: number) => '.'.repeat(count)

type Signed = Pick<StepTable, 'signature' | 'recordedByName'> & Partial<StepTable>
type Signer = {above: string; lines: string[]}

const isDraft = ({state}: Signed) => state === 'proposed' || state === 'returned'

/** Returns the signer's name for a step recorded from paper, or null for any other step. */
export const paperSigner = ({signature, decisionId}: StepTable): string | null =>
  signature !== null && decisionId === null ? (readSignatureLines(signature)[0]?.slice(1, -1) ?? null) : null

/**
 * Matches the titles of the positions that decide on a memorandum. A memorandum to such a position is signed by its
 * writer and, below that, by the addressee.
 */
const decides = /^((รอง)?ผู้ว่าราชการ|หัวหน้าสำนักงาน)จังหวัด/

/** Appends the province's name to an addressee's title, such as that of the governor, if the title lacks it. */
export const fullAddressee = (to: string, office: string): string =>
  decides.exec(to)?.[0] === to ? to.replace(/จังหวัด$/, () => /จังหวัด.*/.exec(office)?.[0] ?? 'จังหวัด') : to

/** Arranges a document's signature blocks in rows. Committee members sign two to a row. */
function signaturesOf(step: Signed, {form, to = '', signers = [], office, proposer}: ArchivedDocument) {
  const isSubmitted = step.signature !== null || isDraft(step)
  const unsigned = [pen, ...(isSubmitted ? [`ผู้ว่าราชการ${provinceOf(office)}`] : [])]
  const lines = step.signature === null ? unsigned : readSignatureLines(step.signature)
  const alone = (above: string, lines: string[]) => ({beside: false, signers: [{above, lines}]})
  const above = form === 'letter' ? 'ขอแสดงความนับถือ' : ''
  const named: Signer[] = signers.map((lines) => ({above, lines}))
  const rows = [...Map.groupBy(named, (_, at) => Math.floor(at / 2)).values()]
  // A single remaining signer gets the same row layout as the pairs, so that a page break cannot separate that
  // signature from the others.
  const others = rows.map((row) => ({beside: named.length > 1, signers: row}))
  if (!isSubmitted) return others.length > 0 ? others : [alone(above, lines)]
  if (form !== 'memo' || !decides.test(to)) return [alone(above, lines), ...others]
  const writer = {above: '', lines: [`(${proposer?.name ?? step.recordedByName})`, proposer?.post ?? 'ผู้เสนอ']}
  return [{beside: false, signers: [writer]}, alone(step.signature === null ? '' : 'เห็นชอบตามที่เสนอ', lines), ...others]
}

const provinceOf = (office: string) => office.replace(/^สำนักงาน/, '')

function sheetOf(docket: DocketTable, document: ArchivedDocument, step: Signed) {
  const {form, title, to = '', refers = null, enclosed = null, office, opening, blocks, closing} = document
  const draft = isDraft(step)
  return {
    title,
    crumbs: [],
    back: docketPath(docket.id),
    is: {order: form === 'order', letter: form === 'letter', memo: form === 'memo', record: form === 'record'},
    draft,
    reference: docket.reference,
    from: document.proposer?.unit ?? office,
    responsibleUnit: document.responsibleUnit ?? office,
    province: provinceOf(office),
    to,
    refers,
    enclosed,
    letter: step.letter ?? null,
    date: draft || !step.onDay ? dots(40) : longDay(step.onDay),
    document: shownDocument({opening, blocks, closing, ...(document.urgency && {urgency: document.urgency})}),
    signatures: signaturesOf(step, document),
  }
}

/** Builds an unsigned document to be completed by hand, before its step is recorded. */
export const blankSheet = (docket: DocketTable, document: ArchivedDocument) =>
  sheetOf(docket, document, {signature: null, recordedByName: ''})

/**
 * Adds the submitter to a memorandum, with the position frozen in its approval request. A memorandum from an earlier
 * release is left as submitted, because it is rendered again when it gets its number.
 */
async function withProposer(db: Reader, step: StepTable, document: ArchivedDocument): Promise<ArchivedDocument> {
  const {form, proposer, responsibleUnit: unit} = document
  if (form !== 'memo' || proposer || !unit) return document
  const request = (await decisionsOf(db, stepSubject, step.id)).find(({id}) => id === step.decisionId)
  const post = request && namesOf(request)?.proposerPost
  return post ? {...document, proposer: {name: step.recordedByName, post, unit}} : document
}

async function draw(db: Reader, stepId: string) {
  const step = await stepById(db, stepId)
  if (!step?.paper) return null
  const document = await withProposer(db, step, readStepDocument(step.paper) as ArchivedDocument)
  const model = sheetOf(await docketById(db, step.docketId), document, step)
  // Once its approval request has ended, a document keeps the text that was stored at submission.
  const isFrozen = step.decisionId !== null && step.state !== 'proposed'
  return {model, named: [], wording: isFrozen ? undefined : document.wording, requestId: step.decisionId}
}

/** Builds the signing copy of a pending order or letter, without the draft mark and with a blank date. */
export async function stepToSign(db: Reader, stepId: string, lines: string[]): Promise<Sheet | null> {
  const step = await stepById(db, stepId)
  const document = step?.paper && (readStepDocument(step.paper) as ArchivedDocument)
  if (!step || !document || (document.form !== 'order' && document.form !== 'letter')) return null
  const {recordedByName, letter} = step
  const unsigned = {recordedByName, letter, signature: JSON.stringify(lines)}
  return {view: stepTemplate.view, model: sheetOf(await docketById(db, step.docketId), document, unsigned)}
}

export const stepTemplate: DocumentTemplate = {
  name: 'docket-paper',
  view: 'integrity/step/paper',
  draw: (_deps, db, stepId) => draw(db, stepId),
  unkept: async () => [],
  // These imports are lazy to avoid a cycle: both files import the list of step kinds, and every step kind imports this
  // file.
  requireAuthor: async (...args) => (await import('./step-author.ts')).requireStepAuthor(...args),
  recordNumber: async (...args) => (await import('../correction/numbering.actions.ts')).recordNumberAndDate(...args),
}

/** Returns the accusation as the office has stated it in the appointing order or for a manifest offence. */
const statedMatter = (whose: Whose): string | undefined =>
  ever(whose, 'inquiry-ordered', 'manifest')
    .findLast(({details}) => details.matter)
    ?.details.matter?.replace(/\s*\n\s*/g, ' ')

export const categoryName = ({category}: DocketTable): string =>
  category === 'other' ? 'การปฏิบัติหน้าที่หรือความประพฤติของเจ้าหน้าที่' : thai(`docket.category.${category}`)

/**
 * Returns the description of the case for outgoing documents: the stated accusation, or else the category. The
 * complaint's title is never used, because the complainant may have written it.
 */
export const matterOf = (whose: Whose & Pick<Dossier, 'docket'>): string =>
  statedMatter(whose) || categoryName(whose.docket)

/** A dotted placeholder for a signer's name that is written in by hand. */
export const pen = `(${dots(40)})`

/**
 * Builds the form question in which a letter's writer describes the accusation. Its help text warns if only the
 * complaint's category is known.
 */
export const matterAsk = (whose: Parameters<typeof matterOf>[0]) =>
  optionalText(2000, {
    label: 'docket.field.matter',
    help: statedMatter(whose) ? 'docket.help.matter' : 'docket.help.matterIsCategory',
    first: matterOf(whose),
  })

/** Builds the notices, shown beside a step's document, that the document has been amended. */
export const amendmentNotes = (steps: readonly Step[], id: string, t: Translate) =>
  steps
    .filter((step) => step.kind === 'amended' && step.details.paperStepId === id)
    .map(({onDay: day}) => ({text: t('docket.paperAmended', {day}), href: null}))
