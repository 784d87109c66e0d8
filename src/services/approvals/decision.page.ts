// An approval request's page: what is proposed, its route, and the form for whoever has to sign it now.

import type {Translate} from '#core'
import {newId} from '#lib'
import type {DocumentNote} from '#services/documents'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {lineChatMessagePath} from '#services/notifications'
import {formatSignerNote, type Signer, type SigningAuthority, signaturePath} from '#services/signatures'
import {bangkokDay, type Day, daysBetween} from '#thai'
import {buildFormWidgets, callout, type FormState, formModel, type Panel, pageHead} from '#web'
import {toBlockViews, toDocumentView} from './approval-request.ts'
import {signatureFields} from './decision.fields.ts'
import type {VisibleDecision} from './decision.store.ts'
import {
  currentStep,
  decisionPath,
  decisionsPath,
  listLatestApprovalSteps,
  listStepOutcomes,
  parseDecisionContent,
} from './decision.ts'
import {isLongDocument, splitLongDocument} from './long-document.ts'
import {getSignedRequestId, isRecalledForSignerEdits, type RequestStateAndNames} from './signer-changes.ts'
import type {DecisionStepTable, DecisionTable, StepOutcome} from './tables.ts'

export type {VisibleDecision}

type Tone = 'good' | 'attention' | 'neutral'

const stateTones: Record<DecisionTable['state'], Tone> = {
  open: 'attention',
  approved: 'good',
  noted: 'good',
  ordered: 'good',
  rejected: 'neutral',
  returned: 'attention',
  recalled: 'neutral',
  withdrawn: 'neutral',
}

export const approvalOutcomeBadgeTones: Record<StepOutcome, Tone> = {
  agree: 'good',
  sign: 'good',
  approve: 'good',
  note: 'good',
  order: 'good',
  disagree: 'attention',
  decline: 'neutral',
  reject: 'neutral',
  return: 'attention',
}

export const decisionStates = Object.keys(stateTones)

export const decisionStateBadge = (state: DecisionTable['state'], t: Translate) => ({
  tone: stateTones[state],
  label: t(`decision.state.${state}`),
})

/**
 * Returns the status badge for a document that the signer corrected by hand. Such a document has two approval requests:
 * the signed one, and a later one that stores the corrected content. Each gets a badge; any other request gets null.
 */
export function signerChangesBadge(request: RequestStateAndNames, t: Translate): {tone: Tone; label: string} | null {
  const isSuperseded = isRecalledForSignerEdits(request)
  if (!getSignedRequestId(request)) return isSuperseded ? {tone: 'good', label: t('decision.byHand.signed')} : null
  return isSuperseded
    ? {tone: 'neutral', label: t('decision.byHand.correctedAgain')}
    : {tone: 'good', label: t('decision.byHand.facts')}
}

function signerChangesNotice(decision: VisibleDecision, t: Translate) {
  const signedId = getSignedRequestId(decision)
  if (!signedId)
    return isRecalledForSignerEdits(decision) ? callout('info', null, t('decision.byHand.signedText')) : null
  const items = [{text: t('decision.byHand.openSigned'), href: decisionPath(signedId)}]
  return {tone: 'info', title: t('decision.byHand.factsText'), text: null, items}
}

/**
 * A signer's handwritten corrections are stored as a separate approval request. Returns only the tables of such a
 * request, because nobody submitted or signed the rest of its text.
 */
function correctedFacts(decision: VisibleDecision) {
  return {opening: '', blocks: parseDecisionContent(decision).blocks.filter(({kind}) => kind === 'table'), closing: ''}
}

type Route = {
  steps: readonly DecisionStepTable[]
  able: readonly Signer[]
  readable: boolean
  may: DecisionPageData['may']
}

/**
 * Builds the display rows for a request's approval steps. `able` lists the people who may sign the current step.
 * Signers' comments are shown only to users who may read the request's content.
 */
function stepItems({steps, able, readable, may}: Route, today: Day, t: Translate) {
  return steps
    .filter(({state}) => state !== 'dropped')
    .map((step) => ({
      id: step.id,
      place: step.place,
      post: t(`decision.office.${step.office}`),
      kind: t(`decision.kind.${step.kind}`),
      current: step.state === 'current',
      badge: buildStepBadge(step, t),
      who: step.signedByName,
      capacity: step.capacity && step.capacity !== 'holder' ? t(`decision.capacity.${step.capacity}`) : null,
      signedOn: step.signedOn,
      onPaper: step.onPaper === 1 ? t('decision.onPaperBy', {name: step.recordedByName ?? ''}) : null,
      signerNote: formatSignerNote(step, t),
      correct: step.onPaper && may.correct.includes(step) ? buildSignatureFormPath(step, 'correction') : null,
      withdraw: may.withdraw.includes(step) ? buildSignatureFormPath(step, 'withdrawal') : null,
      words: readable ? step.words : null,
      waits: step.state === 'current' ? describeWait(step, able, today, t) : null,
    }))
}

const buildSignatureFormPath = ({signatureId}: DecisionStepTable, form: string) =>
  `${signaturePath(signatureId ?? '')}/${form}`

function buildStepBadge(step: DecisionStepTable, t: Translate) {
  if (step.outcome) return {tone: approvalOutcomeBadgeTones[step.outcome], label: t(`decision.outcome.${step.outcome}`)}
  const tone: Tone = step.state === 'current' ? 'attention' : 'neutral'
  return {tone, label: t(`decision.step.${step.state}`)}
}

function describeWait({sinceOn}: DecisionStepTable, able: readonly Signer[], today: Day, t: Translate): string {
  const count = daysBetween(sinceOn ?? today, today)
  const names = able.map(({name}) => name).join(', ')
  if (names === '') return t('decision.vacantNow')
  if (!able.some(({onScreen}) => onScreen)) return t('decision.waitsOnPaper', {names})
  return count > 0 ? t('decision.waitsFor', {names, count}) : t('decision.waitsToday', {names})
}

/** Lists the options for returning a request: the submitter, and each earlier office that has signed. */
const listReturnOptions = (steps: readonly DecisionStepTable[], place: number, t: Translate) => [
  {value: proposer, label: t('decision.proposer'), help: t('decision.follows.toProposer')},
  ...listLatestApprovalSteps(steps)
    .filter((step) => step.place < place && step.state === 'done')
    .map((step) => ({
      value: String(step.place),
      label: t(`decision.office.${step.office}`),
      help: t('decision.follows.toOffice'),
    })),
]

const proposer = '0'

/**
 * The signature form's default values. If the signer sends the request back, it goes to its proposer unless someone
 * else is chosen.
 */
export const defaultApprovalFormValues = {returnTo: proposer}

/** Lists the outcomes available at a step as form options, each with help text that explains its effect. */
function listOutcomeOptions(step: DecisionStepTable, steps: readonly DecisionStepTable[], t: Translate) {
  const above = listLatestApprovalSteps(steps).find(({place}) => place > step.place)
  const next = above ? t(`decision.office.${above.office}`) : ''
  return listStepOutcomes(step.kind).map((value) => ({
    value,
    label: t(`decision.act.${value}`),
    help: t(`decision.follows.${value}`, {next}),
  }))
}

/** Builds the options of the `outcome` and `returnTo` fields for a step. */
export const signatureWidgets = (step: DecisionStepTable, steps: readonly DecisionStepTable[], t: Translate) => ({
  outcome: {options: listOutcomeOptions(step, steps, t)},
  returnTo: {options: listReturnOptions(steps, step.place, t)},
})

type DecisionPageData = {
  decision: VisibleDecision
  steps: DecisionStepTable[]
  able: Signer[]
  /** The capacity in which the user may sign now, or null if the user may not sign. */
  mine: SigningAuthority | null
  /** The oldest request in the user's inbox, offered when the displayed request needs no action from the user. */
  next: {title: string; href: string} | null
  /** `correct` and `withdraw` list the steps whose signatures the user may change. */
  may: {recall: boolean; record: boolean; correct: DecisionStepTable[]; withdraw: DecisionStepTable[]}
  kindLabel: string
  wordsHelp?: string | undefined
  subjectHref: string | null
  files: object[]
  /** Other modules' panels about the record while the request is open, such as compliance results. */
  panels: Panel[]
  since: DocumentNote[]
  history: RecordTimeline
  formState: FormState
}

export function decisionPage(read: DecisionPageData, today: Day, t: Translate) {
  const {decision, steps, able, mine, may, formState} = read
  const step = currentStep(steps)
  const path = decisionPath(decision.id)
  const items = stepItems({steps, able, readable: decision.readable, may}, today, t)
  const scanned = may.correct.at(-1)
  const isCorrection = getSignedRequestId(decision) !== undefined
  const typedOn = bangkokDay(decision.proposedAt)
  const lead = typedOn > decision.proposedOn ? 'decision.leadTypedLater' : 'decision.lead'
  const lacksScan =
    decision.readable && read.files.length === 0 && steps.some(({onPaper, scans}) => onPaper && scans === '[]')
  const sign = mine && step ? {...signForm(mine, step, read, t), said: items.filter(({who}) => who)} : null
  const content = decision.readable ? parseDecisionContent(decision) : null
  const body = content && isCorrection ? correctedFacts(decision) : content
  return {
    ...pageHead(decision.title, {label: t('decision.nav'), href: decisionsPath}),
    lead: t(isCorrection ? 'decision.byHand.lead' : lead, {
      kind: read.kindLabel,
      name: decision.proposedByName,
      day: decision.proposedOn,
      typedOn,
    }),
    badge: signerChangesBadge(decision, t) ?? decisionStateBadge(decision.state, t),
    signerChanges: signerChangesNotice(decision, t),
    documentName: isCorrection ? null : read.kindLabel,
    documentTitle: t(isCorrection ? 'decision.byHand.facts' : 'decision.document'),
    since:
      read.since.length > 0
        ? {tone: 'attention', title: t('decision.changedAfter'), text: null, items: read.since}
        : null,
    note: decision.readable ? decision.note : null,
    document: body && toDocumentView(body),
    // Whoever is to sign sees the whole text.
    foldedDocument: body && !sign ? splitLongDocument(body.blocks) : null,
    attached: toBlockViews(content?.attached ?? []),
    isAttachedLong: isLongDocument(content?.attached ?? []),
    subjectHref: read.subjectHref,
    hash: (decision.readable && decision.contentHash.slice(0, 16)) || null,
    steps: items,
    sign,
    next: read.next,
    refused:
      formState.refused &&
      callout(
        'attention',
        t(formState.refused.key, formState.refused.values),
        readEnteredComment(formState.values) ? t('decision.typedKept') : null,
      ),
    // Preserves the user's text when the form that it was entered in is no longer shown.
    typed: formState.refused && !sign ? (readEnteredComment(formState.values) ?? null) : null,
    // The message for the LINE chat app links to the list of requests, because even the URL of a single request may be
    // confidential.
    line: may.recall || may.record ? lineChatMessagePath('paper', decisionsPath) : null,
    recall: may.recall ? `${path}/recall` : null,
    correctDate: may.recall ? `${path}/date` : null,
    record: may.record ? `${path}/paper` : null,
    addScan: scanned ? buildSignatureFormPath(scanned, 'correction') : null,
    recordNumber: decision.isOwn ? `${path}/number` : null,
    lacksScan,
    hasScans: read.files.length > 0 || lacksScan || scanned !== undefined,
    print: decision.readable ? `${path}/print` : null,
    files: read.files,
    panels: read.panels,
    ...toHistoryViewModel(read.history),
  }
}

const readEnteredComment = (values: FormState['values']) => [values?.words, values?.reason].flat().find(Boolean)

function signForm(
  mine: SigningAuthority,
  step: DecisionStepTable,
  {decision, steps, formState, wordsHelp}: DecisionPageData,
  t: Translate,
) {
  const {outcome, returnTo} = signatureWidgets(step, steps, t)
  const changes = {
    outcome: {...outcome, label: `decision.form.${step.kind}`},
    returnTo,
    words: wordsHelp ? {help: wordsHelp} : {},
  }
  const fields = buildFormWidgets(signatureFields, 'decision', t, changes).visible
  const definition = {fields, submission: newId(), version: decision.version}
  return {
    action: `${decisionPath(decision.id)}/signature`,
    capacity: mine.mandate ? t(`decision.signAs.${mine.mandate.kind}`, {position: mine.mandate.position}) : null,
    title: t(`decision.signTitle.${step.kind}`, {post: t(`decision.office.${step.office}`)}),
    go: t(`decision.go.${step.kind}`),
    form: formModel(definition, formState.values ?? defaultApprovalFormValues, formState.problems, t),
  }
}
