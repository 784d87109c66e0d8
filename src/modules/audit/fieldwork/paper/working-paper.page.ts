import {can, type Translate} from '#core'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {callout, confirmButton, factOrDash, type PageViewerContext, pageHead} from '#web'
import {formatEngagementAgencies} from '../engagement/engagement.store.ts'
import {findAvailableReviewMethod, isReviewer} from '../programme/review-method.ts'
import {withAgencyResultsText} from './agency-results.ts'
import {buildCrossReferenceItems, referencesPath} from './cross-reference.page.ts'
import {workingPaperBadge, workingPaperListCrumbs} from './paper-index.page.ts'
import {
  buildWorkingPaperSignatureRows,
  formatSampleSummary,
  reviewMethodRows,
  shortHash,
} from './paper-signature.page.ts'
import type {WorkingPaperDetails} from './read-paper.ts'
import {parseStoredSample} from './sample.ts'
import {
  acceptsAddenda,
  canClearReviewNote,
  formatAddenda,
  getWorkingPaperReadOnlyReason,
  missingWorkingPaperParts,
  signatureCoversEvidence,
  workingPaperPath,
  workingPaperTextFields,
} from './working-paper.ts'

type Reader = PageViewerContext & {accountId: string | null}

/** One working paper with everything that belongs to it, and what this reader can do next. */
export function workingPaperPage(read: WorkingPaperDetails, history: RecordTimeline, {ability, accountId, t}: Reader) {
  const {engagement, paper, writes, asked: params, notes} = read
  const path = workingPaperPath(paper)
  const written = getWorkingPaperReadOnlyReason(engagement)
  const missing = missingWorkingPaperParts(paper, read.evidence.length > 0)
  const open = notes.filter(({clearedAt}) => clearedAt === null).length
  const method = written === null && paper.state === 'prepared' ? findAvailableReviewMethod(params, accountId) : null
  const reviewer = written === null && can(ability, 'review', 'WorkingPaper', paper)
  return {
    ...pageHead(`${paper.reference} ${paper.title}`, ...workingPaperListCrumbs(engagement, t)),
    badge: workingPaperBadge(paper.state, t),
    lead: [formatEngagementAgencies(engagement), t('paper.version', {version: paper.version})].join(' · '),
    why: written ? t(written.key) : null,
    waits: buildBlockerNotice(read, {missing, open, writes}, t),
    facts: buildFactRows(read, t),
    texts: workingPaperTextFields.map((part) => ({
      part,
      label: t(`paper.${part}`),
      text: withAgencyResultsText(paper)[part],
    })),
    addenda: formatAddenda(paper, t),
    addAddendum:
      acceptsAddenda(engagement) && can(ability, 'lead', 'Engagement', engagement) ? `${path}/addendum` : null,
    sample: buildSampleView(read, path, t),
    drawSample: writes ? `${path}/sample` : null,
    evidence: evidenceRows(read, path, t),
    addEvidence: writes ? `${path}/evidence/new` : null,
    useSent: writes ? `${path}/evidence/sent` : null,
    notes: noteItems(read, {accountId, reviews: reviewer, t}),
    addNote: reviewer && paper.state !== 'reviewed' && isReviewer(params, accountId) ? `${path}/notes/new` : null,
    references: buildCrossReferenceItems(read, {id: paper.id, writes}, t),
    addReference: writes ? `${referencesPath(engagement.id, paper.id)}/new` : null,
    signatures: buildWorkingPaperSignatureRows(read, t),
    ways: reviewMethodRows(read, accountId, t),
    edit: writes ? `${path}/edit` : null,
    sign: writes && missing.length === 0 ? signButton(read, t) : null,
    review: method !== null && open === 0 ? {href: `${path}/review`, label: t(`paper.review.${method}`)} : null,
    removal: removalButton(read, t),
    print: `${path}/print`,
    can: {write: writes, review: method !== null && open === 0},
    version: paper.version,
    ...toHistoryViewModel(history),
  }
}

/**
 * Builds the preparer's sign button. Returns null if the working paper is already signed or the user may not sign it.
 */
const signButton = ({paper, unsigned}: WorkingPaperDetails, t: Translate) =>
  paper.state === 'draft' && unsigned === null
    ? confirmButton(
        {
          action: `${workingPaperPath(paper)}/signature`,
          label: t('paper.sign'),
          what: t('paper.signWhat', {reference: paper.reference}),
          follows: [t('paper.signFollows')],
          version: paper.version,
        },
        t,
      )
    : null

/** A paper can be deleted only while it has no signatures, evidence, notes or tick sheets. */
const removalButton = ({paper, writes, signatures, evidence, notes}: WorkingPaperDetails, t: Translate) =>
  writes && signatures.length === 0 && evidence.length === 0 && notes.length === 0 && !paper.tickSheets
    ? confirmButton(
        {
          action: `${workingPaperPath(paper)}/removal`,
          label: t('paper.remove'),
          what: t('paper.removeWhat', {reference: paper.reference}),
          danger: true,
        },
        t,
      )
    : null

type Waiting = {missing: readonly string[]; open: number; writes: boolean}

/** Builds the notice that explains what blocks the working paper's next signature, or returns null. */
function buildBlockerNotice({paper, unsigned}: WorkingPaperDetails, {missing, open, writes}: Waiting, t: Translate) {
  if (paper.state === 'draft' && missing.length > 0 && writes)
    return {
      tone: 'info',
      title: t('paper.unsignable'),
      text: null,
      items: missing.map((part) => ({text: t(`paper.${part}`), href: `${workingPaperPath(paper)}/edit#f-${part}`})),
    }
  if (unsigned) return callout('info', t(unsigned.key, unsigned.values))
  if (paper.state === 'prepared' && open > 0) return callout('attention', t('paper.problem.notesOpen', {count: open}))
  return null
}

function buildFactRows({paper, procedure}: WorkingPaperDetails, t: Translate) {
  const paperFact = (label: string, value: string | null, href: string | null = null) =>
    factOrDash(t(label), value, {href})
  return [
    paperFact('paper.reference', paper.reference),
    paperFact(
      'paper.procedure',
      procedure && `${procedure.position}. ${procedure.what}`,
      procedure && `/audit/engagements/${paper.engagementId}/programme`,
    ),
    paperFact('paper.preparer', paper.preparerName),
    paperFact('paper.reviewer', paper.reviewerName),
  ]
}

function buildSampleView({paper}: WorkingPaperDetails, path: string, t: Translate) {
  const sample = parseStoredSample(paper.sample)
  if (!sample) return null
  return {
    line: formatSampleSummary(sample, t),
    seed: sample.seed,
    source: sample.source,
    hash: sample.populationHash && shortHash(sample.populationHash),
    drawnOn: sample.drawnOn,
    by: sample.drawnByName,
    drawn: sample.drawn.slice(0, maxShownSampleItems),
    numbers:
      sample.lines === null
        ? sample.drawn
            .slice(0, maxShownSampleItems)
            .map(({number}) => number)
            .join(', ')
        : null,
    more: sample.drawn.length > maxShownSampleItems ? t('paper.sample.more', {count: sample.drawn.length}) : null,
    print: `${path}/sample/print`,
    export: `${path}/sample.xlsx`,
  }
}

const maxShownSampleItems = 25

function evidenceRows({evidence, signatures, writes}: WorkingPaperDetails, path: string, t: Translate) {
  const byId = new Map(evidence.map((row) => [row.id, row]))
  const rowOf = (row: (typeof evidence)[number]) => ({
    id: row.id,
    name: row.name,
    href: row.origin === null ? `/files/${row.fileId}` : `${path}/evidence/${row.id}/file`,
    origin: row.originWords,
    edition: t('paper.evidence.edition', {number: row.edition}),
    hash: shortHash(row.sha256),
    sha256: row.sha256,
    by: row.recordedByName,
    at: row.recordedAt,
  })
  const earlier = (row: (typeof evidence)[number]) => {
    const found: ReturnType<typeof rowOf>[] = []
    for (let id = row.replacesId; id !== null; id = byId.get(id)?.replacesId ?? null) {
      const old = byId.get(id)
      if (old) found.push(rowOf(old))
    }
    return found
  }
  return evidence
    .filter(({replacedById}) => replacedById === null)
    .map((row) => ({
      ...rowOf(row),
      earlier: earlier(row),
      replace: writes ? `${path}/evidence/${row.id}/replacement` : null,
      removal:
        writes && !signatures.some((signature) => signatureCoversEvidence(signature, row.id))
          ? confirmButton(
              {
                action: `${path}/evidence/${row.id}/removal`,
                label: t('paper.evidence.remove'),
                what: t('paper.evidence.removeWhat', {name: row.name}),
                danger: true,
              },
              t,
            )
          : null,
    }))
}

type Note = WorkingPaperDetails['notes'][number]
type NoteReader = {accountId: string | null; reviews: boolean; t: Translate}

/**
 * Builds the list of review notes with their actions. `reviews` is true if the user may review this working paper and
 * the engagement's papers can still be changed.
 */
function noteItems({paper, notes, writes, asked: params}: WorkingPaperDetails, {accountId, reviews, t}: NoteReader) {
  const reviewer = isReviewer(params, accountId)
  return notes.map((note) => {
    const path = `${workingPaperPath(paper)}/notes/${note.id}`
    const open = note.clearedAt === null
    const clears = reviews && open && note.answer !== null && canClearReviewNote(note, reviewer, accountId)
    return {
      id: note.id,
      note: note.note,
      by: note.notedByName,
      at: note.notedAt,
      answer: note.answer,
      answeredBy: note.answeredByName,
      answeredAt: note.answeredAt,
      clearedBy: note.clearedByName,
      clearedAt: note.clearedAt,
      state: noteState(note, t),
      reply:
        writes && open && note.notedBy !== accountId
          ? {href: `${path}/answer`, label: t(note.answer === null ? 'paper.note.reply' : 'paper.note.replyAnew')}
          : null,
      mistake: reviews && open && note.notedBy === accountId ? `${path}/mistake` : null,
      clear: clears ? clearButton(note, path, t) : null,
    }
  })
}

const clearButton = ({version}: Note, path: string, t: Translate) =>
  confirmButton({action: `${path}/clearing`, label: t('paper.note.clear'), what: t('paper.note.clearWhat'), version}, t)

function noteState({answer, clearedAt}: Note, t: Translate) {
  if (clearedAt !== null) return {label: t('paper.note.cleared'), tone: 'good'}
  return answer === null
    ? {label: t('paper.note.open'), tone: 'attention'}
    : {label: t('paper.note.answered'), tone: 'info'}
}
