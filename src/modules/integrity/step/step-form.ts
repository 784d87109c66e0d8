// Builds and parses the form of a docket step, which combines the step's own questions with the fields that many steps
// share.

import {z} from 'zod'
import type {Translate} from '#core'
import {invalid, type Problem, readJson} from '#lib'
import {buildAcceptAttribute} from '#lib/file-kinds'
import {buildDocumentSignerWidget, proposeDocumentSigner} from '#services/documents'
import {filterUploadsByField} from '#services/files'
import {optionalSignerField, requiredScansField, signerField} from '#services/signatures'
import {formatDay} from '#thai'
import {buildFormWidgets, type Ctx, type Fields, field, type RequestState, type Upload} from '#web'
import {zodErrorToFieldErrors} from '#web/fields'
import {listSecretComplainants} from '../complainant/complainant.store.ts'
import type {StepSummary} from '../docket/dossier.ts'
import type {DocketStepTable} from '../docket/tables.ts'
import {validateWitnessAnonymity} from '../inquiry/anonymity.ts'
import {inquiryFieldLabels} from '../inquiry/appointees.ts'
import {isSignerBarred} from '../power/commander.ts'
import * as ask from './ask.ts'
import {getEarliestStepDate} from './backdating.ts'
import {type OutgoingTexts, selectOutgoingTexts, selectTextsForAccused} from './disclosure.ts'
import {loadStepDocumentSigning} from './document-signing.ts'
import {isDocketOrderStep, validateDocketOrderNumber} from './order-number.ts'
import {docketStepDocumentTemplate} from './paper.ts'
import {buildStepSignerWidget} from './signer.ts'
import type {
  CommonStepFormInput,
  DocketStepContext,
  FieldErrorCallback,
  StepDocument,
  StepDraft,
  StepKind,
} from './step.ts'

const sharedNames = ['onDay', 'letter', 'words', 'files', 'signer']

function getFieldLabelKey({area, kind, own = []}: StepKind, name: string, {widget}: field.Field): string {
  const isShared = sharedNames.includes(name) && !(own as readonly string[]).includes(name)
  return widget.label ?? (isShared ? `docket.field.${name}` : `${area}.${kind}.${name}`)
}

const maxTextLength = 20_000

/**
 * Builds the date, document number and signer fields for a docket step that was already signed on paper. The number is
 * required only for orders. A step kind without a `letter` option is also an order, one that Mukda normally numbers
 * itself.
 */
const buildPaperQuestions = ({isOrder, letter}: StepKind) => ({
  onDay: ask.dateQuestion({label: 'paperRecord.field.doneOn', help: 'paperRecord.help.doneOn'}),
  letter: (isOrder || !letter ? ask.text : ask.optionalText)(60, {width: 'medium'}),
  signer: {...signerField, say: () => null},
})

/** Builds the questions that let a namesake or an everyday word past the guard of a secret complainant's name. */
async function buildSecrecyQuestions(kind: StepKind, {db, docket}: DocketStepContext): Promise<ask.StepQuestions> {
  const mayLeaveDocket = kind.handed || kind.kind === 'sent-on' || (kind.paper && kind.kind !== 'told')
  if (!mayLeaveDocket || (await listSecretComplainants(db, docket.id)).length === 0) return {}
  // The answers are left out of the step's summary, where they would hint at the complainant's name.
  const say = () => null
  return {
    otherNames: {...ask.optionalTextareaQuestion(1000, {...inquiryFieldLabels('otherNames'), rows: 2}), say},
    complainantChecked: {...ask.checkboxQuestion(inquiryFieldLabels('complainantChecked')), say},
  }
}

async function buildStepQuestions(kind: StepKind, at: DocketStepContext): Promise<ask.StepQuestions> {
  const {signed, letter, words: text} = kind
  const isTyped = !at.fromPaper && !kind.takenFrom?.(at)
  return {
    ...(at.fromPaper && buildPaperQuestions(kind)),
    ...(isTyped && !signed && {onDay: ask.dateQuestion({first: formatDay(at.today, 'th', 'numeric')})}),
    ...(isTyped && letter && {letter: (letter === 'required' ? ask.text : ask.optionalText)(120, {width: 'medium'})}),
    ...(await kind.asks?.(at)),
    ...(text && {
      words: (text === 'required' ? ask.multilineTextQuestion : ask.optionalTextareaQuestion)(maxTextLength, {rows: 6}),
    }),
    ...(kind.handed && {namesChecked: ask.checkboxQuestion(inquiryFieldLabels('namesChecked'))}),
    ...(await buildSecrecyQuestions(kind, at)),
  }
}

/** Only typed text needs a confirmation. A choice from a list does not. */
function collectOutgoingTexts(
  kind: StepKind,
  asks: ask.StepQuestions,
  answers: Record<string, unknown>,
  paper?: StepDocument | null,
): OutgoingTexts {
  const typed = Object.keys(asks).filter((name) => ['text', 'textarea'].includes(asks[name]?.widget.kind ?? ''))
  const unconfirmed = answers.complainantChecked === true ? [] : typed
  return {texts: selectOutgoingTexts(kind, answers, paper), unconfirmed, otherNames: answers.otherNames}
}

/** Collects the outgoing texts of a stored form, for the check at signature. */
export async function restoreOutgoingTexts(
  kind: StepKind,
  at: DocketStepContext,
  body: RequestState['body'],
  paper: StepDocument | null,
): Promise<OutgoingTexts> {
  const {answers} = await parseStepAnswers(await buildSecrecyQuestions(kind, at), body)
  const asks = 'complainantChecked' in answers ? await buildStepQuestions(kind, at) : {}
  return collectOutgoingTexts(kind, asks, {...body, ...answers}, paper)
}

/**
 * Converts questions to form fields that accept any input. `parseStepAnswers` validates them later under the docket's
 * lock, because some query the database. Only dates are parsed beforehand, so that the user can be asked to confirm a
 * distant date.
 */
export const questionsToFields = (asks: ask.StepQuestions, labels: string): Fields =>
  Object.fromEntries(
    Object.entries(asks).map(([name, {widget, schema}]) => [
      name,
      field.custom({label: `${labels}.${name}`, ...widget}, widget.kind === 'date' ? schema.catch(null) : z.unknown()),
    ]),
  )

const anyDay = ask.dateQuestion({label: 'docket.field.onDay'})

/**
 * The date fields of a docket step's form in which the user must confirm a date that is far from today. Used by the
 * form's `adapt` function.
 */
export const stepDateFields = questionsToFields(
  {onDay: anyDay, effectiveOn: anyDay, absentFrom: anyDay},
  'docket.field',
)

export const getInitialAnswers = (asks: ask.StepQuestions) =>
  Object.fromEntries(Object.entries(asks).flatMap(([name, {first}]) => (first === undefined ? [] : [[name, first]])))

/** Loads the signers whom a new step's form offers. A stored step's signer is corrected with its letter's number. */
const loadOfferedSigning = async (kind: StepKind, at: DocketStepContext) =>
  !at.isCorrection && !at.fromPaper && kind.asksSigner?.(at)
    ? loadStepDocumentSigning(at.deps, at.db, at, at.today)
    : undefined

/** Builds the fields of a step's form and their initial values. */
export async function buildStepForm(kind: StepKind, at: DocketStepContext, t: Translate, ctx?: Ctx) {
  const asks = await buildStepQuestions(kind, at)
  const files = field.files({accept: buildAcceptAttribute(), optional: at.isCorrection || kind.files === 'optional'})
  const scans = at.isCorrection
    ? field.files({...requiredScansField.widget, optional: true, help: 'docket.help.otherScan'})
    : requiredScansField
  const signing = await loadOfferedSigning(kind, at)
  const all: Fields = {
    ...asks,
    ...(signing && {signer: signerField}),
    ...(kind.files && !kind.takenFrom?.(at) && {files}),
    ...(at.fromPaper && {scans}),
  }
  const labels = Object.entries(all).map(([name, each]) => [name, {label: getFieldLabelKey(kind, name, each)}])
  const changes = {
    ...Object.fromEntries(labels),
    ...(at.fromPaper && ctx && {signer: await buildStepSignerWidget(kind, at, ctx)}),
    ...(signing && {signer: await buildDocumentSignerWidget(signing)}),
  }
  const address = {kind: docketStepDocumentTemplate.name, subjectId: ''}
  const first = getInitialAnswers(asks)
  if (signing) first.signer = await proposeDocumentSigner(at.db, address, signing)
  return {
    fields: buildFormWidgets(all, kind.area, t, changes).visible,
    first,
  }
}

/**
 * Returns the form input of a stored step. For steps from earlier releases, which did not store it, the input is
 * reconstructed from the step's summary.
 */
export async function restoreStepAnswers(
  kind: StepKind,
  at: DocketStepContext,
  row: DocketStepTable,
): Promise<RequestState['body']> {
  const shared = {onDay: formatDay(row.onDay, 'th', 'numeric'), letter: row.letter ?? '', words: row.words ?? ''}
  if (row.typed !== null) return {...readJson(row.typed), ...shared}
  const summary = readJson<StepSummary>(row.said)
  const answers = Object.entries(await buildStepQuestions(kind, at)).map(([name, each]) => {
    const value = summary.find(({label}) => label === getFieldLabelKey(kind, name, each))?.value
    return [name, value === undefined ? (each.first ?? '') : ask.stepSummaryToFormValue(each, value)]
  })
  return {...Object.fromEntries(answers), ...shared}
}

/** Parses a form's answers, and returns the valid answers together with the errors of the rest. */
export async function parseStepAnswers(asks: Fields, body: RequestState['body']) {
  const answers: Record<string, unknown> = {}
  const problems: Problem[] = []
  for (const [name, {schema}] of Object.entries(asks)) {
    const read = await z.object({[name]: schema}).safeParseAsync({[name]: body[name]})
    if (read.success) answers[name] = read.data[name]
    else problems.push(...zodErrorToFieldErrors(read.error))
  }
  return {answers, problems}
}

/**
 * Parses and validates a step's submitted form.
 * @throws Refusal invalid, listing all errors.
 */
export async function parseStepForm(
  kind: StepKind,
  at: DocketStepContext,
  body: RequestState['body'],
  sent: readonly Upload[],
) {
  const uploads = kind.files ? filterUploadsByField(sent) : []
  const scans = filterUploadsByField(sent, 'scans')
  const today = at.deps.clock.today()
  const asks = await buildStepQuestions(kind, at)
  const {answers, problems} = await parseStepAnswers(asks, body)
  const isReadable = problems.every(({field}) => sharedNames.includes(field))
  const refuse: FieldErrorCallback = (field, key, values) =>
    void problems.push({field, message: values ? {key, values} : {key}})
  const from = kind.takenFrom?.(at)
  const input = {
    onDay: from?.onDay ?? at.today,
    letter: from?.letter ?? null,
    words: null,
    ...answers,
    uploads,
  } as ask.StepAnswers<ask.StepQuestions> & CommonStepFormInput
  const {onDay, letter, words: text} = input
  // The date of receipt can be in the future, because a complaint that arrives after office hours counts as received on
  // a later day.
  const receivedOn = at.docket.receivedOn < today ? at.docket.receivedOn : today
  const earliest = 'onDay' in answers && (getEarliestStepDate(kind, at) ?? receivedOn)
  if (onDay > today) refuse('onDay', 'docket.problem.notYet')
  if (earliest && onDay < earliest) refuse('onDay', 'docket.problem.tooEarly', {day: earliest})
  if (at.fromPaper && scans.length === 0) refuse('scans', 'paperRecord.problem.scan')
  if (at.fromPaper && (await isSignerBarred(at, String(answers.signer))))
    refuse('signer', 'docket.problem.signerBarred')
  if (kind.files === 'required' && uploads.length === 0 && !from) refuse('files', 'docket.problem.noFile')
  problems.push(...validateWitnessAnonymity(at, selectTextsForAccused(kind, answers), answers.namesChecked === true))
  const isDated = !problems.some(({field}) => field === 'onDay')
  const numberProblems = async () => (letter && isDated ? validateDocketOrderNumber(at, letter) : [])
  if (!isReadable) throw invalid([...problems, ...(kind.isOrder || !kind.letter ? await numberProblems() : [])])
  const draft = {
    kind: kind.kind,
    onDay,
    letter,
    words: text,
    details: await kind.details(at, input, refuse),
  } as StepDraft
  if (isDocketOrderStep(kind, draft)) problems.push(...(await numberProblems()))
  problems.push(...((await kind.problems?.(at, draft)) ?? []))
  for (const message of (await kind.outdated?.(at, draft)) ?? []) problems.push({field: '', message})
  if (problems.length > 0) throw invalid(problems)
  const summary: StepSummary = Object.entries(asks).flatMap(([name, each]) => {
    const value = sharedNames.includes(name) ? null : each.say(answers[name])
    return value === null ? [] : [{label: getFieldLabelKey(kind, name, each), value}]
  })
  const isProposed = Boolean(kind.signed && !at.fromPaper)
  // A completed step's free text is left out of the stored form input, so that no copy survives if the text is later
  // redacted.
  const names = Object.keys(asks).filter((name) => isProposed || name !== 'words')
  const signer = at.fromPaper ? String(answers.signer) : null
  // No document is generated for a step signed on paper, because only the scan shows what was signed.
  const paper = at.fromPaper ? undefined : await kind.paper?.(at, draft, input)
  const step = {
    ...draft,
    said: kind.says?.(at, draft, summary) ?? summary,
    paper,
    outgoingTexts: collectOutgoingTexts(kind, asks, answers, paper),
    typed: Object.fromEntries(names.map((name) => [name, body[name]])),
    uploads,
    isProposed,
    signerId: !at.fromPaper && kind.asksSigner?.(at) ? optionalSignerField.schema.safeParse(body.signer).data : null,
  }
  return {step, mark: {doneOn: onDay, paperNumber: letter, signer, scans}}
}
