// Renders the document of a docket step. Its content is stored when the step is taken, and it is archived exactly as
// issued.

import {type Deps, type Reader, type Translate, translator} from '#core'
import {listRecordDecisions, parseNamesAtSubmission} from '#services/approvals'
import {
  type DocumentBlock,
  type DocumentTemplate,
  type DocumentViewAndModel,
  loadLetterFieldChanges,
  toDocumentView,
} from '#services/documents'
import {loadSignatureLines} from '#services/signatures'
import {formatDay} from '#thai'
import {docketById, docketStepById, loadDossier} from '../docket/docket.store.ts'
import {docketPath, docketStepSubject} from '../docket/docket.ts'
import type {DocketStep, Dossier, StepSummary} from '../docket/dossier.ts'
import {type AccusedProceedings, listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import type {AccusedTable, DocketStepTable, DocketTable} from '../docket/tables.ts'
import {optionalText} from './ask.ts'
import {findExpectedStepSigner, loadStepDocumentSigning} from './document-signing.ts'
import {readStepDocument, type StepDocument} from './step.ts'

/** The translator for official documents, which are in Thai whatever the user's language. */
export const thai = translator('th')

export const formatDocketDocumentDate = (day: string): string => formatDay(day, 'th', 'long')

export const formatNamePositionAndAgency = ({
  name,
  post,
  agency,
}: Pick<AccusedTable, 'name' | 'post' | 'agency'>): string =>
  [name, post && `ตำแหน่ง${post}`, agency].filter(Boolean).join(' ')

/** Builds a document block of labelled values, omitting empty values. */
export const buildStepLabelledValuesBlock = (rows: Record<string, string | null | undefined>): DocumentBlock => ({
  kind: 'facts',
  rows: Object.entries(rows).flatMap(([label, value]) => (value ? [{label, value}] : [])),
})

export const translateStepSummary = (summary: StepSummary, t: Translate) =>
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

type StepSignatureData = Pick<DocketStepTable, 'recordedByName'> &
  Partial<DocketStepTable> & {
    /** The lines under the step's signature, or null if it has none. */
    signature: string[] | null
    /** The lines of the person who is expected to sign a step that needs approval. */
    expected?: string[] | undefined
  }
type Signer = {above: string; lines: string[]}

const isDraft = ({state}: Partial<DocketStepTable>) => state === 'proposed' || state === 'returned'

/**
 * Matches the Thai titles of the governor, a deputy governor and the Chief of the Provincial Office. These officials
 * decide on memoranda addressed to them, so they sign below the writer.
 */
const deciderTitlePattern = /^((รอง)?ผู้ว่าราชการ|หัวหน้าสำนักงาน)จังหวัด/

/** Appends the province's name to an addressee's title, such as that of the governor, if the title lacks it. */
export const addProvinceToAddressee = (to: string, office: string): string =>
  deciderTitlePattern.exec(to)?.[0] === to ? to.replace(/จังหวัด$/, () => /จังหวัด.*/.exec(office)?.[0] ?? 'จังหวัด') : to

/** Arranges a document's signature blocks in rows. Committee members sign two to a row. */
function buildSignatureRows(step: StepSignatureData, {form, to = '', signers = [], proposer}: ArchivedDocument) {
  const isSubmitted = step.signature !== null || isDraft(step)
  const lines = step.signature ?? step.expected ?? [signerNamePlaceholder]
  const alone = (above: string, lines: string[]) => ({beside: false, signers: [{above, lines}]})
  const above = form === 'letter' ? 'ขอแสดงความนับถือ' : ''
  const named: Signer[] = signers.map((lines) => ({above, lines}))
  const rows = [...Map.groupBy(named, (_, at) => Math.floor(at / 2)).values()]
  // A single remaining signer gets the same row layout as the pairs, so that a page break cannot separate that
  // signature from the others.
  const others = rows.map((row) => ({beside: named.length > 1, signers: row}))
  if (!isSubmitted) return others.length > 0 ? others : [alone(above, lines)]
  if (form !== 'memo' || !deciderTitlePattern.test(to)) return [alone(above, lines), ...others]
  const writer = {above: '', lines: [`(${proposer?.name ?? step.recordedByName})`, proposer?.post ?? 'ผู้เสนอ']}
  return [{beside: false, signers: [writer]}, alone(step.signature === null ? '' : 'เห็นชอบตามที่เสนอ', lines), ...others]
}

const getProvinceName = (office: string) => office.replace(/^สำนักงาน/, '')

function buildSheetModel(docket: DocketTable, document: ArchivedDocument, step: StepSignatureData) {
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
    province: getProvinceName(office),
    to,
    refers,
    enclosed,
    letter: step.letter ?? null,
    date: draft || !step.onDay ? dots(40) : formatDocketDocumentDate(step.onDay),
    document: toDocumentView({opening, blocks, closing, ...(document.urgency && {urgency: document.urgency})}),
    signatures: buildSignatureRows(step, document),
  }
}

/** Builds an unsigned document to be completed by hand, before its step is recorded. */
export const buildBlankStepSheet = (docket: DocketTable, document: ArchivedDocument) =>
  buildSheetModel(docket, document, {signature: null, recordedByName: ''})

/**
 * Adds the submitting officer to a memorandum, with the job title saved in the approval request. Memorandums submitted
 * under an earlier release are left unchanged. They are rendered again when numbered, and must not gain text that the
 * signer never saw.
 */
async function withProposer(db: Reader, step: DocketStepTable, document: ArchivedDocument): Promise<ArchivedDocument> {
  const {form, proposer, responsibleUnit: unit} = document
  if (form !== 'memo' || proposer || !unit) return document
  const request = (await listRecordDecisions(db, docketStepSubject, step.id)).find(({id}) => id === step.decisionId)
  const post = request && parseNamesAtSubmission(request)?.proposerPost
  return post ? {...document, proposer: {name: step.recordedByName, post, unit}} : document
}

async function draw(deps: Deps, db: Reader, stepId: string) {
  const step = await docketStepById(db, stepId)
  if (!step?.paper) return null
  const document = await withProposer(db, step, readStepDocument(step.paper) as ArchivedDocument)
  const docket = await docketById(db, step.docketId)
  const signing = document.isSignedForGovernor
    ? await loadStepDocumentSigning(deps, db, await loadDossier(db, docket), step.onDay)
    : undefined
  const signers = [...(signing ? [signing.model.signature] : []), ...(document.signers ?? [])]
  const expected = isDraft(step)
    ? await findExpectedStepSigner(deps, db, await loadDossier(db, docket), stepId)
    : undefined
  const signature = await loadSignatureLines(db, step.signatureId)
  const model = {
    ...buildSheetModel(docket, {...document, signers}, {...step, signature, expected: expected?.lines}),
    ...signing?.model,
  }
  // Once its approval request has ended, a document keeps the text that was stored at submission.
  const isFrozen = step.decisionId !== null && step.state !== 'proposed'
  return {model, signing, named: [], wording: isFrozen ? undefined : document.wording, requestId: step.decisionId}
}

/** Loads what the author changed in the head and foot of a step's letter. */
export const loadStepLetterChanges = async (db: Reader, stepId: string) =>
  (await loadLetterFieldChanges(db, {kind: docketStepDocumentTemplate.name, subjectId: stepId}))[0] ?? {}

/** Builds the signing copy of a pending order or letter, without the draft mark and with a blank date. */
export async function buildStepSigningCopy(
  db: Reader,
  stepId: string,
  lines: string[],
): Promise<DocumentViewAndModel | null> {
  const step = await docketStepById(db, stepId)
  const document = step?.paper && (readStepDocument(step.paper) as ArchivedDocument)
  if (!step || !document || (document.form !== 'order' && document.form !== 'letter')) return null
  const {recordedByName, letter} = step
  const unsigned = {recordedByName, letter, signature: lines}
  const model = {
    ...buildSheetModel(await docketById(db, step.docketId), document, unsigned),
    letterChanges: [await loadStepLetterChanges(db, stepId)],
  }
  return {view: docketStepDocumentTemplate.view, model}
}

/** Draws and archives a step's document. To show the document, use `issuedStepDocumentTemplate`, which adds the hooks. */
export const docketStepDocumentTemplate: DocumentTemplate = {
  name: 'docket-paper',
  view: 'integrity/step/paper',
  draw,
  unkept: async () => [],
}

/**
 * Returns the office's latest wording of the accusation, on one line. It comes from the order that appointed the
 * inquiry, or from the step that recorded a manifest (self-evident) offence.
 */
const statedMatter = (whose: AccusedProceedings): string | undefined =>
  listStepsIncludingEarlierProceedings(whose, 'inquiry-ordered', 'manifest')
    .findLast(({details}) => details.matter)
    ?.details.matter?.replace(/\s*\n\s*/g, ' ')

export const formatComplaintCategoryInThai = ({category}: DocketTable): string =>
  category === 'other' ? 'การปฏิบัติหน้าที่หรือความประพฤติของเจ้าหน้าที่' : thai(`docket.category.${category}`)

/**
 * Returns the description of the case for outgoing documents: the stated accusation, or else the category. The
 * complaint's title is never used, because the complainant may have written it.
 */
export const describeAccusation = (whose: AccusedProceedings & Pick<Dossier, 'docket'>): string =>
  statedMatter(whose) || formatComplaintCategoryInThai(whose.docket)

/** A dotted placeholder for a signer's name that is written in by hand. */
export const signerNamePlaceholder = `(${dots(40)})`

/**
 * Builds the form question in which a letter's writer describes the accusation. Its help text warns if only the
 * complaint's category is known.
 */
export const buildAccusationQuestion = (whose: Parameters<typeof describeAccusation>[0]) =>
  optionalText(2000, {
    label: 'docket.field.matter',
    help: statedMatter(whose) ? 'docket.help.matter' : 'docket.help.matterIsCategory',
    first: describeAccusation(whose),
  })

/** Builds the notices, shown beside a step's document, that the document has been amended. */
export const buildAmendmentNotices = (steps: readonly DocketStep[], id: string, t: Translate) =>
  steps
    .filter((step) => step.kind === 'amended' && step.details.paperStepId === id)
    .map(({onDay: day}) => ({text: t('docket.paperAmended', {day}), href: null}))
