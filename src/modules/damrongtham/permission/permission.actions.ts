import {assertVersionUnchanged, type Deps, hasChangedFields, type Reader, type Tx} from '#core'
import {conflict, encryptFieldText, newId} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {lockProvince} from '#modules/personnel'
import {archiveIssuedDocument} from '#services/documents'
import {addDays, fiscalYearOf} from '#thai'
import type {RequestState} from '#web'
import {loadServiceCounterDeadlines} from '../counter/law.ts'
import {
  type CaseStepWithdrawalInput,
  type CompletedCaseStep,
  listCaseStepsToWithdraw,
  requireOwnProperty,
  runCaseStep,
} from '../counter/step.ts'
import {readPermitRecordsStartDate} from './explanations.ts'
import type {
  DelayCorrectionInput,
  PermitCorrectionInput,
  PermitManualInput,
  PermitRequestInput,
} from './permission.fields.ts'
import {permitTemplates} from './permission.papers.ts'
import {permitSteps} from './permission.steps.ts'
import {
  listPermitDelays,
  loadPermitManual,
  nextPermitRequestNumber,
  permitDelays,
  permitManuals,
  permitRequests,
} from './permission.store.ts'
import {applicantEncryptionPurpose, hasResultLetter, type PermitCase, parseJsonStringList} from './permission.ts'
import type {PermitDelayTable, PermitRequestTable} from './tables.ts'

/**
 * Registers a permit application, and issues the note that confirms it is complete or lists the missing documents.
 * @returns the application's ID
 */
export async function receivePermitRequest(
  tx: Tx,
  deps: Deps,
  manualId: string,
  input: PermitRequestInput,
): Promise<string> {
  const manual = await permitManuals.lockForUpdate(tx, manualId, 'edit', null)
  if (manual.state !== 'current') throw conflict('manual.notCurrent')
  const {applicant, contact, receivedOn, supplyBy} = input
  const gaps = parseJsonStringList(manual.papers).filter((document) => !input.papers.includes(document))
  const id = newId()
  const {unitId} = manual
  const fiscalYear = fiscalYearOf(receivedOn)
  await lockProvince(tx.db, unitId)
  const row = {
    ...{unitId, fiscalYear, manualId, applicant, receivedOn},
    number: await nextPermitRequestNumber(tx.db, unitId, fiscalYear),
    contactSealed: encryptFieldText(deps.keys, applicantEncryptionPurpose(id), contact),
    gaps: JSON.stringify(gaps),
    lacking: JSON.stringify(gaps),
    ...(gaps.length > 0
      ? ({state: 'incomplete', supplyBy} as const)
      : ({state: 'complete', completeOn: receivedOn, dueOn: addDays(receivedOn, manual.days)} as const)),
  }
  permitRequests.tell(tx, {id, unitId}, 'received', (await permitRequests.insert(tx, row, id)).payload)
  await archiveIssuedDocument(tx, deps, permitTemplates.note, id, {on: receivedOn})
  return id
}

export async function loadPermitCase(deps: Deps, db: Reader, request: PermitRequestTable): Promise<PermitCase> {
  const [manual, delays, law, recordsBeginOn] = await Promise.all([
    loadPermitManual(db, request.manualId),
    listPermitDelays(db, [request.id]),
    loadServiceCounterDeadlines(deps, db),
    readPermitRecordsStartDate(deps, db, [request]),
  ])
  return {request, manual, delays, law, recordsBeginOn, today: deps.clock.today()}
}

/**
 * Records the named processing step on a permit application.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function recordPermitStep(
  tx: Tx,
  deps: Deps,
  id: string,
  name: string,
  body: RequestState['body'],
): Promise<void> {
  const it = await loadPermitCase(deps, tx.db, await permitRequests.lockForUpdate(tx, id, 'edit', null))
  await runCaseStep(tx, deps, requireOwnProperty(permitSteps, name), {...it, today: tx.today}, it.request.version, body)
}

type RequestStep = CompletedCaseStep & {changes?: Partial<PermitRequestTable>; delay?: PermitDelayTable}

const stepByDecision = {granted: 'decision', refused: 'decision', returned: 'return', withdrawn: 'withdrawal'}

/** Lists the recorded steps of a permit application in order, each with the changes that would undo it. */
export function listRecordedPermitSteps({request, delays: letters, today}: PermitCase): RequestStep[] {
  const {gaps, lacking, completeOn, decision, toldOn} = request
  const step = (name: string, more: Partial<RequestStep>) => ({name, label: `permission.step.${name}.title`, ...more})
  const unnotified = {toldOn: null, letter: null}
  const undecided = {
    ...unnotified,
    state: completeOn ? 'complete' : 'incomplete',
    decision: null,
    decidedOn: null,
    grounds: null,
  } as const
  if (decision === 'mistaken') return [{name: 'mistake', label: 'permission.decision.mistaken', changes: undecided}]
  const ending = decision && stepByDecision[decision]
  // An application withdrawn as a mistake gets a notification date (`toldOn`) although no one is notified. The date is
  // needed because an application's retention period is counted from it.
  const mistaken = {state: 'ended', decision: 'mistaken', decidedOn: today, toldOn: today} as const
  const unsupplied = {state: 'incomplete', lacking: gaps, completeOn: null, dueOn: null} as const
  return [
    {name: 'request', label: 'centreCorrection.wholeRequest', changes: mistaken},
    ...(lacking === gaps ? [] : [step('papers', {changes: unsupplied})]),
    ...letters.map((delay, at) => step('delay', {delay, round: at + 1})),
    ...(ending ? [step(ending, {changes: undecided})] : []),
    ...(ending === 'decision' && toldOn ? [step('telling', {changes: {...unnotified, state: 'decided'}})] : []),
  ]
}

async function lockRequest(tx: Tx, id: string, version: number | null): Promise<PermitRequestTable> {
  const request = await permitRequests.lockForUpdate(tx, id, 'edit', null)
  if (version !== null) assertVersionUnchanged({version: request.version}, version)
  return request
}

/**
 * Withdraws a step of a permit application, together with the later steps that depend on it.
 * @throws Refusal not-found; forbidden; conflict
 */
export const permitStepWithdrawal = permitRequests.withdrawal({
  lock: lockRequest,
  async apply(tx, request, {step, reason}: CaseStepWithdrawalInput, {deps}) {
    const more = {unitId: request.unitId, reason}
    const later = listCaseStepsToWithdraw(listRecordedPermitSteps(await loadPermitCase(deps, tx.db, request)), step)
    // Withdrawing a step normally withdraws all later steps too. A letter that explains a delay is withdrawn alone,
    // because no later step depends on it.
    const steps = later[0]?.delay ? later.slice(0, 1) : later.toReversed()
    for (const {delay} of steps)
      if (delay) await permitDelays.change(tx, delay, {withdrawnOn: tx.today}, 'step-withdrawn', more)
    await permitRequests.change(
      tx,
      request,
      Object.assign({}, ...steps.map(({changes}) => changes)),
      'step-withdrawn',
      more,
    )
  },
})

/**
 * Corrects a permit application and archives new editions of its documents, keeping the earlier editions. An
 * application that moves to another fiscal year gets that year's next number.
 * @throws Refusal not-found; forbidden; conflict
 */
export const permitRequestCorrection = permitRequests.correction({
  lock: lockRequest,
  async apply(tx, request, {contact, reason, ...input}: PermitCorrectionInput, {deps}) {
    const {id, unitId} = request
    const {manual} = await loadPermitCase(deps, tx.db, request)
    await lockProvince(tx.db, unitId)
    const fiscalYear = fiscalYearOf(input.receivedOn)
    const completeOn = request.gaps === '[]' ? input.receivedOn : input.completeOn
    const changes = {
      ...input,
      completeOn,
      dueOn: completeOn && addDays(completeOn, manual.days),
      ...(fiscalYear !== request.fiscalYear && {
        fiscalYear,
        number: await nextPermitRequestNumber(tx.db, unitId, fiscalYear),
      }),
      ...(contact && {contactSealed: encryptFieldText(deps.keys, applicantEncryptionPurpose(id), contact)}),
    }
    await permitRequests.change(tx, request, changes, 'corrected', {reason})
    await archiveIssuedDocument(tx, deps, permitTemplates.note, id, {on: input.receivedOn, reason, isSamePaper: true})
    if (input.toldOn && hasResultLetter(request))
      await archiveIssuedDocument(tx, deps, permitTemplates.result, id, {on: input.toldOn, reason, isSamePaper: true})
  },
})

/**
 * Corrects a letter that explains a delay, and archives a new edition of it.
 * @throws Refusal not-found; forbidden; conflict
 */
export const permitDelayCorrection = permitDelays.correction({
  parent: lockRequest,
  version: 'parent',
  async apply(tx, delay, {reason, ...input}: DelayCorrectionInput, {deps, parent: request}) {
    await permitDelays.change(tx, delay, input, 'corrected', {unitId: request.unitId, reason})
    await permitRequests.update(tx, request, {})
    await archiveIssuedDocument(tx, deps, permitTemplates.delay, delay.id, {
      on: input.explainedOn,
      reason,
      isSamePaper: true,
    })
  },
})

/**
 * Publishes the first edition of a citizens' manual.
 * @returns the manual's ID
 */
export async function publishPermitManual(tx: Tx, input: PermitManualInput): Promise<string> {
  const unitId = (await findRootUnitId(tx.db)) ?? ''
  const row = {...input, unitId, edition: 1, state: 'current', publishedOn: tx.today} as const
  return permitManuals.add(tx, 'edit', row, 'published')
}

/**
 * Publishes the next edition of a current or withdrawn manual. An unchanged current manual keeps its edition.
 * @returns the ID of the current edition
 * @throws Refusal conflict
 */
export async function reviseManual(tx: Tx, id: string, input: PermitManualInput): Promise<string> {
  const old = await permitManuals.lockForUpdate(tx, id, 'edit', null)
  if (old.state === 'replaced') throw conflict('manual.replaced')
  if (old.state === 'current' && !hasChangedFields(old, input)) return id
  await permitManuals.change(tx, old, {state: 'replaced'}, 'replaced')
  const edition = {unitId: old.unitId, firstId: old.firstId ?? id, edition: old.edition + 1}
  return permitManuals.add(tx, null, {...input, ...edition, state: 'current', publishedOn: tx.today}, 'published')
}

export async function withdrawPermitManual(tx: Tx, id: string): Promise<void> {
  const manual = await permitManuals.lockForUpdate(tx, id, 'edit', null)
  if (manual.state !== 'current') throw conflict('manual.notCurrent')
  await permitManuals.change(tx, manual, {state: 'withdrawn'}, 'withdrawn')
}
