// A working paper: its reference, what it must contain before it is signed, and what exactly a signature covers.

import {z} from 'zod'
import type {Translate} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader, type Message, readJson} from '#lib'
import {arabicDigits, type Day} from '#thai'
import {requiredText} from '#web/fields'
import {hashTickSheet, parseTickSheets} from '../../analytics/sampling/tick-sheet.ts'
import {engagementPath, isConsulting} from '../engagement/engagement.ts'
import type {
  EngagementTable,
  EvidenceTable,
  ReviewNoteTable,
  SignOffTable,
  WorkingPaperTable,
} from '../engagement/tables.ts'
import type {ProcedureTexts} from '../programme/procedure.ts'
import {withAgencyResultsText} from './agency-results.ts'
import {parseStoredSample} from './sample.ts'
import {signedContentSchema} from './signed-content.schema.ts'

export const workingPapersPath = (engagementId: string): string => `${engagementPath(engagementId)}/papers`
export const workingPaperPath = ({engagementId, id}: Pick<WorkingPaperTable, 'engagementId' | 'id'>): string =>
  `${workingPapersPath(engagementId)}/${id}`
export const paperReviewsPath = (engagementId: string): string => `${engagementPath(engagementId)}/paper-reviews`
export const tickSheetPath = (paper: Pick<WorkingPaperTable, 'engagementId' | 'id'>, key: string): string =>
  `${workingPaperPath(paper)}/ticks/${key}`

export const workingPaperStates = [
  'draft',
  'prepared',
  'reviewed',
] as const satisfies readonly WorkingPaperTable['state'][]

/**
 * Returns the reason why an engagement's working papers cannot be edited now. Returns null from the start of fieldwork
 * until the final report.
 */
export function getWorkingPaperReadOnlyReason({kind, state}: Pick<EngagementTable, 'kind' | 'state'>): Message | null {
  if (state === 'closed' || state === 'cancelled') return {key: 'paper.problem.over'}
  const written = isConsulting({kind}) ? ['fieldwork'] : ['fieldwork', 'draft-report', 'response']
  if (written.includes(state)) return null
  const before = ['planned', 'notified', 'programme-approved'].includes(state)
  return {key: before ? 'paper.problem.notYet' : 'paper.problem.final'}
}

const referencePattern = /^([A-Z]{1,4})-?(\d{1,4})(?:[./](\d{1,3}))?$/

/**
 * Normalises a working paper reference: `a 01.2` becomes `A-1.2`. Returns null if the text is not a valid reference.
 */
function readReference(text: string): string | null {
  const [, letters, number, part] = referencePattern.exec(arabicDigits(text).replaceAll(/\s/g, '').toUpperCase()) ?? []
  if (!letters || Number(number) === 0) return null
  return `${letters}-${Number(number)}${part === undefined ? '' : `.${Number(part)}`}`
}

/** Builds the sort key of a working paper reference, so that `A-2` sorts before `A-10`, and `A-9` before `AA-1`. */
export function referenceSortKey(reference: string): string {
  const [, letters = '', number = '', part = ''] = referencePattern.exec(reference) ?? []
  return `${letters}-${number.padStart(4, '0')}.${part.padStart(3, '0')}`
}

/** Suggests the working paper reference that follows `last`, such as `A-3` after `A-2`. */
export function nextWorkingPaperReference(last: string | null): string {
  const [, letters = 'A', number = '0'] = referencePattern.exec(last ?? '') ?? []
  return Number(number) < 9999 ? `${letters}-${Number(number) + 1}` : ''
}

export const workingPaperReferenceSchema = requiredText(12).transform((text, context) => {
  const usual = readReference(text)
  if (usual !== null) return usual
  context.addIssue({code: 'custom', message: 'paper.problem.reference'})
  return z.NEVER
})

export const workingPaperTextFields = ['purpose', 'source', 'workDone', 'result', 'conclusion'] as const

/**
 * Lists the text fields that must still be filled in before the preparer signs. The source is needed only if no
 * evidence is attached, and the conclusion is optional.
 */
export const missingWorkingPaperParts = (
  paper: Partial<Pick<WorkingPaperTable, (typeof workingPaperTextFields)[number] | 'agencyResults'>>,
  hasEvidence: boolean,
) =>
  workingPaperTextFields.filter(
    (part) =>
      withAgencyResultsText(paper)[part] === null && part !== 'conclusion' && !(part === 'source' && hasEvidence),
  )

/** Proposes the texts of a working paper that follow from its procedure. */
export const proposeTextsFromProcedure = ({subject, purpose, what, population, sample}: ProcedureTexts) => ({
  title: subject,
  purpose,
  source: population,
  workDone: [what, sample].filter(Boolean).join('\n'),
})

/**
 * A ledger test result or ledger sample attached to a working paper. The hash covers the ledger's rows, the test's
 * parameters and its outcome.
 */
export type AttachedLedgerAnalysis = {
  id: string
  title: string
  sha256: string
  /**
   * Auditors can explain the items that a ledger test flagged, and each change to those explanations gets a revision
   * number. This is the revision at the time the result was attached. Absent if none of its flagged items had been
   * explained.
   */
  revision?: number
}

export const parseAttachedLedgerResults = ({
  ledgerResults,
}: Pick<WorkingPaperTable, 'ledgerResults'>): AttachedLedgerAnalysis[] =>
  readJson<AttachedLedgerAnalysis[]>(ledgerResults ?? '[]')

export type SignedContent = Pick<
  WorkingPaperTable,
  'reference' | 'title' | 'procedureId' | (typeof workingPaperTextFields)[number]
> & {
  sample: object | null
  results?: AttachedLedgerAnalysis[]
  tickSheets?: {title: string; sha256: string}[]
  evidence: Pick<EvidenceTable, 'id' | 'name' | 'edition' | 'sha256'>[]
}

export const readSignedContent = createImmutableJsonReader<
  AssertSchemaAccepts<typeof signedContentSchema, SignedContent>
>('signed content', signedContentSchema)

/**
 * Serialises, as JSON, the content of a working paper that a signature covers: all its text, the drawn sample, and the
 * hashes of its ledger test results, sample test sheets and evidence files.
 */
export function serialiseWorkingPaperForSigning(paper: WorkingPaperTable, evidence: readonly EvidenceTable[]): string {
  const {reference, title, procedureId, purpose, source, workDone, result, conclusion} = withAgencyResultsText(paper)
  const sample = parseStoredSample(paper.sample)
  const content: SignedContent = {
    reference,
    title,
    procedureId,
    purpose,
    source,
    // Leave out the full list of items from which the sample was drawn. The signature still covers that list through
    // `populationHash`.
    sample: sample && {...sample, lines: null},
    ...(paper.ledgerResults && {results: parseAttachedLedgerResults(paper)}),
    ...(paper.tickSheets && {
      tickSheets: parseTickSheets(paper).map((sheet) => ({title: sheet.title, sha256: hashTickSheet(sheet)})),
    }),
    workDone,
    result,
    conclusion,
    evidence: evidence
      .filter(({replacedById}) => replacedById === null)
      .map(({id, name, edition, sha256}) => ({id, name, edition, sha256})),
  }
  return JSON.stringify(content)
}

export const parseSignedContent = ({content}: Pick<SignOffTable, 'content'>): SignedContent =>
  readSignedContent(content)

/** Whether the signature covered this file. */
export const signatureCoversEvidence = (signature: Pick<SignOffTable, 'content'>, evidenceId: string): boolean =>
  parseSignedContent(signature).evidence.some(({id}) => id === evidenceId)

export const workingPaperAuthorIds = ({hands}: Pick<WorkingPaperTable, 'hands'>): string[] => readJson(hands)

/**
 * The checklist for a self-check, in which an auditor reviews their own working paper. The labels have the message keys
 * `paper.check.<key>`.
 */
export const workingPaperSelfReviewChecklist = [
  'purpose',
  'source',
  'sample',
  'evidence',
  'figures',
  'conclusion',
] as const

/** Whether a user may clear a review note: only its author or another reviewer may. */
export const canClearReviewNote = ({notedBy}: ReviewNoteTable, reviewer: boolean, accountId: string | null): boolean =>
  reviewer || (notedBy !== null && notedBy === accountId)

/**
 * A correction added to a working paper after the report. The report relies on the paper as signed, so the original
 * text stays unchanged.
 */
type Addendum = {text: string; reason: string; name: string; day: Day}

export const acceptsAddenda = ({reportSubmittedOn}: EngagementTable): boolean => reportSubmittedOn !== null

export const parseAddenda = ({addenda}: WorkingPaperTable): Addendum[] => readJson<Addendum[]>(addenda ?? '[]')

export const formatAddenda = (paper: WorkingPaperTable, t: Translate) =>
  parseAddenda(paper).map(({text, ...origin}) => ({text, origin: t('auditCorrection.addendum.origin', origin)}))
