import {assertVersionUnchanged, can, type Deps, type ReasonOnlyInput, type RowOf, type Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {loadOfficialPositionsOnDate, officialPath} from '#modules/personnel'
import {archiveIssuedDocument} from '#services/documents'
import {
  buildSignerCheckContext,
  loadUnitHeadSigningPolicy,
  recordSignature,
  type SignerCheckContext,
  type SigningPolicy,
  withdrawSignatures,
} from '#services/signatures'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {duties} from '../duty.store.ts'
import {requireOpenDutyYear} from '../item/item.actions.ts'
import {ethicsTemplates} from './document.paper.ts'
import {readEthicsDocumentState} from './document-state.ts'
import {ethicsActivities, ethicsQuestions, ethicsYears, findEthicsYear, readPlannedActivities} from './ethics.store.ts'
import {ethicsActivityKinds, ethicsQuestionSubject} from './ethics.ts'

export const lockEthicsYear = async (tx: Tx, id: string) =>
  requireOpenDutyYear(await duties.lockForUpdate(tx, id, 'edit', null))

export const ethicsResponsiblePersonFields = {
  responsible: field.text(240),
  namedBy: field.text(240, {optional: true}),
  namedOn: field.actDay({optional: true}),
  remarks: field.textarea(4000, {optional: true, help: 'ethics.forAllHelp'}),
}

/**
 * Records who is responsible for ethics in a year.
 * @param version the version of the existing record, or 0 if there is none
 */
export async function setEthicsResponsiblePerson(
  tx: Tx,
  dutyId: string,
  version: number,
  input: Input<typeof ethicsResponsiblePersonFields>,
): Promise<void> {
  const {unitId} = await lockEthicsYear(tx, dutyId)
  const existing = await findEthicsYear(tx.db, dutyId)
  if (existing) assertVersionUnchanged(existing, version)
  await ethicsYears.put(tx, existing, {...input, unitId, dutyId}, 'named')
}

export const ethicsActivityFields = {
  plannedId: field.reference({label: 'duty.field.plannedActivity', optional: true}),
  kind: field.radios(ethicsActivityKinds, 'duty.activityKind', {label: 'duty.field.activityKind'}),
  title: field.text(240, {label: 'duty.field.activity'}),
  heldOn: field.actDay(),
  staff: field.integer(0, 100_000, {label: 'duty.field.attended'}),
  citizens: field.integer(0, 1_000_000),
  words: field.textarea(2000, {optional: true, help: 'ethics.forAllHelp'}),
}

type Activity = Input<typeof ethicsActivityFields>

/** Returns the title of a planned activity, for the history. @throws Refusal invalid if the year's plan lacks it */
async function namePlannedActivity(tx: Tx, dutyId: string, plannedId: string | null) {
  const planned = (await readPlannedActivities(tx.db, dutyId)).find(({id}) => id === plannedId)
  if (plannedId && !planned) throw invalidField('plannedId', 'form.choiceUnknown')
  return {after: {plannedActivity: planned?.title ?? null}}
}

export async function addEthicsActivity(tx: Tx, dutyId: string, input: Activity): Promise<void> {
  const {unitId} = await lockEthicsYear(tx, dutyId)
  await ethicsActivities.add(
    tx,
    {...input, dutyId, unitId},
    'held',
    await namePlannedActivity(tx, dutyId, input.plannedId),
  )
}

/** Corrects a recorded ethics activity, or removes it if `input` is null. */
export async function changeEthicsActivity(
  tx: Tx,
  dutyId: string,
  id: string,
  version: number,
  input: Activity | null,
) {
  await lockEthicsYear(tx, dutyId)
  const row = await ethicsActivities.locked(tx, id, version, {dutyId})
  if (!input) return ethicsActivities.remove(tx, row, 'struck')
  const extras = input.plannedId === row.plannedId ? {} : await namePlannedActivity(tx, dutyId, input.plannedId)
  await ethicsActivities.change(tx, row, input, 'corrected', extras)
}

/**
 * Records that the ethics report was sent. Sending the report again does not replace the letter number and date of the
 * first sending. A report that was not submitted for approval in Mukda is archived with its current content and no
 * signature.
 */
export async function recordEthicsReportSent(tx: Tx, deps: Deps, dutyId: string, input: {sentOn: Day; letter: string}) {
  await lockEthicsYear(tx, dutyId)
  const year = await findEthicsYear(tx.db, dutyId)
  if (!year) throw conflict('ethics.nameFirst')
  const {state, requests} = await readEthicsDocumentState(tx.db, dutyId, 'report')
  const day = requests.findLast((each) => each.state === 'approved')?.closedOn
  if (day && input.sentOn < day) throw invalidField('sentOn', 'ethics.problem.beforeApproval', {day})
  if (year.sentOn && year.sentOn < input.sentOn) ethicsYears.tell(tx, year, 'reported', {after: input})
  else await ethicsYears.change(tx, year, input, 'reported')
  if (state === 'draft' && !day)
    await archiveIssuedDocument(tx, deps, ethicsTemplates.report, dutyId, {on: input.sentOn})
}

export const askEthicsQuestion = (tx: Tx, unitId: string, question: string): Promise<string> =>
  ethicsQuestions.add(tx, null, {unitId, question, accountId: tx.actor.accountId ?? '', askedOn: tx.today}, 'asked')

export async function answerEthicsQuestion(
  tx: Tx,
  id: string,
  version: number,
  input: {answer: string; forAll: string | null},
) {
  const row = await ethicsQuestions.lockForUpdate(tx, id, 'answer', version)
  const by = {answeredOn: row.answeredOn ?? tx.today, answeredByName: tx.actor.name}
  await ethicsQuestions.change(tx, row, {...input, ...by}, 'answered')
}

/** Withdraws the record that the ethics report was sent. The archived report remains as an earlier edition. */
export async function withdrawEthicsReportSending(tx: Tx, dutyId: string, reason: string): Promise<void> {
  await lockEthicsYear(tx, dutyId)
  const year = await findEthicsYear(tx.db, dutyId)
  if (!year?.sentOn) throw conflict('ethics.notSent')
  await ethicsYears.change(tx, year, {sentOn: null, letter: null}, 'sending-withdrawn', {reason})
}

/**
 * Whether the user may withdraw an ethics question or its answer. Advisers may withdraw an answer, and the asker may
 * withdraw an unanswered question.
 */
export const canWithdrawEthicsAdvice = (
  {ability, actor}: Pick<Tx, 'ability' | 'actor'>,
  row: RowOf<'ethicsQuestion'>,
): boolean =>
  row.answer === null
    ? !row.withdrawnOn && row.accountId === actor.accountId
    : can(ability, 'answer', ethicsQuestionSubject, row)

export const ethicsAdviceWithdrawal = ethicsQuestions.withdrawal({
  action: 'read',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    if (!canWithdrawEthicsAdvice(tx, row)) throw forbidden()
    if (row.answer === null) return ethicsQuestions.change(tx, row, {withdrawnOn: tx.today}, 'removed', {reason})
    const unanswered = {answer: null, forAll: null, answeredOn: null, answeredByName: null}
    await ethicsQuestions.change(tx, row, unanswered, 'answer-withdrawn', {reason})
  },
})

const measureOrderAct = 'misconduct-ordered'

type Official = {officialId: string; unitId: string; name: string}

/**
 * Defines who may sign the order for a measure against an official's misconduct: a superior, never that official. These
 * orders exist only on paper. If the superior is an HR user, they may therefore enter the order that they signed
 * themselves.
 */
export const buildConductMeasureSigningPolicy = (
  typing: SignerCheckContext,
  {unitId, ...official}: Official,
): SigningPolicy => ({
  concerned: [official],
  allowsTypist: true,
  // Identify the signed order by the official's ID, because a new ethics breach has no stable ID yet. The form is
  // submitted again after a second person verifies the signature, and the breach then gets a different ID.
  about: {subject: 'Official', subjectId: official.officialId, href: officialPath(official.officialId)},
  async holders(day) {
    const [post] = await loadOfficialPositionsOnDate(typing.db, [official.officialId], day)
    return (
      await loadUnitHeadSigningPolicy(typing, post?.agencyId ?? unitId, measureOrderAct, [
        'governor',
        'deputy-governor',
      ])
    ).holders(day)
  },
})

type Order = {id: string; measure: string; orderedBy: string; orderedOn: Day}

/**
 * Records who ordered the measure for a breach, replacing any signature recorded earlier.
 * @throws Refusal invalid at `orderedBy`
 */
export async function recordMisconductMeasureSigner(tx: Tx, deps: Deps, official: Official, order: Order) {
  const {id, measure, orderedBy, orderedOn} = order
  const on = {subjectId: id, unitId: official.unitId}
  const facts = [{label: 'misconduct.field.measure', value: {key: `misconduct.measure.${measure}`}}]
  const options = {
    power: buildConductMeasureSigningPolicy(buildSignerCheckContext(tx, deps), official),
    field: 'orderedBy',
    facts,
  }
  await withdrawSignatures(tx, on)
  await recordSignature(
    tx,
    deps,
    measureOrderAct,
    on,
    {signer: orderedBy, doneOn: orderedOn, paperNumber: null},
    options,
  )
}
