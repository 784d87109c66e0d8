import type {Translate} from '#core'
import {readJson} from '#lib'
import {type Day, formatDay} from '#thai'
import type {SignOffTable} from '../engagement/tables.ts'
import {findAvailableReviewMethod, listReviewMethodStatuses} from '../programme/review-method.ts'
import type {WorkingPaperDetails} from './read-paper.ts'
import type {Sample} from './sample.ts'
import {
  parseSignedContent,
  type SignedContent,
  serialiseWorkingPaperForSigning,
  workingPaperTextFields,
} from './working-paper.ts'

/** Returns the first 12 characters of a hash, enough to compare by eye. The page also includes the full hash. */
export const shortHash = (sha256: string): string => sha256.slice(0, 12)

/** Formats a signature's date for print. A signature in Mukda that is later than the work is marked as the date of entry. */
export const formatSignatureDate = ({way, signedOn}: SignOffTable, workDoneOn: Day | null): string =>
  `${way !== 'paper' && workDoneOn && workDoneOn < signedOn ? 'บันทึกเข้าระบบเมื่อ ' : ''}${formatDay(signedOn, 'th', 'long')}`

/**
 * Builds the list of a working paper's signatures, each with its method. A signature on an earlier version also shows
 * that version's content.
 */
export function buildWorkingPaperSignatureRows(
  {paper, evidence, signatures}: Pick<WorkingPaperDetails, 'paper' | 'evidence' | 'signatures'>,
  t: Translate,
) {
  const now = serialiseWorkingPaperForSigning(paper, evidence)
  return signatures.toReversed().map((signature) => {
    const isValid = signature.content === now && paper.state !== 'draft'
    return {
      id: signature.id,
      role: t(`paper.role.${signature.role}`),
      way: t(`reviewWay.way.${signature.way}`),
      name: signature.name,
      on: signature.signedOn,
      version: signature.signedVersion,
      state: isValid
        ? {label: t('paper.signature.holds'), tone: 'good'}
        : {label: t('paper.signature.asOf', {version: signature.signedVersion}), tone: 'neutral'},
      checklist: checklistOf(signature, t),
      note: signature.note,
      content: isValid ? null : contentView(parseSignedContent(signature), t),
    }
  })
}

const checklistOf = ({checklist}: SignOffTable, t: Translate): string[] =>
  checklist === null ? [] : readJson(checklist).map((key) => t(`paper.check.${key}`))

function contentView(content: SignedContent, t: Translate) {
  const sample = content.sample as Sample | null
  const sheets = (content.tickSheets ?? []).map((sheet) => ({
    ...sheet,
    title: `${t('sampling.sheet')}: ${sheet.title}`,
  }))
  return {
    title: `${content.reference} ${content.title}`,
    texts: workingPaperTextFields.map((part) => ({label: t(`paper.${part}`), text: content[part] ?? ''})),
    sample: sample && formatSampleSummary(sample, t),
    results: [...(content.results ?? []), ...sheets].map(({title, sha256}) => ({title, hash: shortHash(sha256)})),
    evidence: content.evidence.map(({name, edition, sha256}) => ({name, edition, hash: shortHash(sha256), sha256})),
  }
}

export const formatSampleSummary = ({count, size, method, seed}: Sample, t: Translate): string =>
  t('paper.sample.line', {count, size, seed, method: t(`paper.sample.method.${method}`)})

/**
 * Builds a display row for each way to review a working paper: by a colleague, by a peer reviewer or by self-check.
 * Each row says whether that method is available and why. The method that this user can use is marked.
 */
export function reviewMethodRows(
  {asked: params, paper}: Pick<WorkingPaperDetails, 'asked' | 'paper'>,
  accountId: string | null,
  t: Translate,
) {
  if (paper.state === 'reviewed') return null
  const mine = findAvailableReviewMethod(params, accountId)
  return listReviewMethodStatuses(params).map(({way, open, reason}) => ({
    way: t(`reviewWay.way.${way}`),
    reason: t(reason.key, reason.values),
    mine: way === mine ? t('paper.review.yourWay') : null,
    state: {label: t(`reviewWay.state.${open ? 'open' : 'closed'}`), tone: open ? 'good' : 'neutral'},
  }))
}
