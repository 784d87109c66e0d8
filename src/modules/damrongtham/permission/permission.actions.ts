import {assertUnchanged, type Deps, differs, type Reader, type Tx} from '#core'
import {conflict, newId, seal} from '#lib'
import {provinceUnit} from '#modules/compliance'
import {lockProvince} from '#modules/personnel'
import {archiveIssued} from '#services/documents'
import {addDays, fiscalYearOf} from '#thai'
import type {State} from '#web'
import {lawOf} from '../counter/law.ts'
import {named, type StepWithdrawal, stepsFrom, type Taken, takeStep} from '../counter/step.ts'
import {readRecordsBegin} from './explanations.ts'
import type {DelayCorrection, ManualInput, RequestCorrection, RequestInput} from './permission.fields.ts'
import {requestTemplates} from './permission.papers.ts'
import {requestSteps} from './permission.steps.ts'
import {delays, delaysOf, manualOf, manuals, nextRequestNumber, requests} from './permission.store.ts'
import {type Case, contactPurpose, hasResultLetter, listIn} from './permission.ts'
import type {DelayTable, RequestTable} from './tables.ts'

/**
 * Registers a permit application, and issues the note that confirms it is complete or lists the missing documents.
 * @returns the application's ID
 */
export async function receiveRequest(tx: Tx, deps: Deps, manualId: string, input: RequestInput): Promise<string> {
  const manual = await manuals.lockForUpdate(tx, manualId, 'edit', null)
  if (manual.state !== 'current') throw conflict('manual.notCurrent')
  const {applicant, contact, receivedOn, supplyBy} = input
  const gaps = listIn(manual.papers).filter((document) => !input.papers.includes(document))
  const id = newId()
  const {unitId} = manual
  const fiscalYear = fiscalYearOf(receivedOn)
  await lockProvince(tx.db, unitId)
  const row = {
    ...{unitId, fiscalYear, manualId, applicant, receivedOn},
    number: await nextRequestNumber(tx.db, unitId, fiscalYear),
    contactSealed: seal(deps.keys, contactPurpose(id), contact),
    gaps: JSON.stringify(gaps),
    lacking: JSON.stringify(gaps),
    ...(gaps.length > 0
      ? ({state: 'incomplete', supplyBy} as const)
      : ({state: 'complete', completeOn: receivedOn, dueOn: addDays(receivedOn, manual.days)} as const)),
  }
  requests.tell(tx, {id, unitId}, 'received', (await requests.insert(tx, row, id)).payload)
  await archiveIssued(tx, deps, requestTemplates.note, id, {on: receivedOn})
  return id
}

export async function caseOf(deps: Deps, db: Reader, request: RequestTable): Promise<Case> {
  const [manual, delays, law, recordsBeginOn] = await Promise.all([
    manualOf(db, request.manualId),
    delaysOf(db, [request.id]),
    lawOf(deps, db),
    readRecordsBegin(deps, db, [request]),
  ])
  return {request, manual, delays, law, recordsBeginOn, today: deps.clock.today()}
}

/**
 * Records the named processing step on a permit application.
 * @throws Refusal not-found, forbidden, conflict, invalid
 */
export async function takeRequestStep(
  tx: Tx,
  deps: Deps,
  id: string,
  name: string,
  body: State['body'],
): Promise<void> {
  const it = await caseOf(deps, tx.db, await requests.lockForUpdate(tx, id, 'edit', null))
  await takeStep(tx, deps, named(requestSteps, name), {...it, today: tx.today}, it.request.version, body)
}


type RequestStep = Taken & {changes?: Partial<RequestTable>; delay?: DelayTable}

const endings = {granted: 'decision', refused: 'decision', returned: 'return', withdrawn: 'withdrawal'}

/** Lists the recorded steps of a permit application in order, each with the changes that would undo it. */
export function stepsTaken({request, delays: letters, today}: Case): RequestStep[] {
  const {gaps, lacking, completeOn, decision, toldOn} = request
  const step = (name: string, more: Partial<RequestStep>) => ({name, label: `permission.step.${name}.title`, ...more})
  const untold = {toldOn: null, letter: null}
  const undecided = {
    ...untold,
    state: completeOn ? 'complete' : 'incomplete',
    decision: null,
    decidedOn: null,
    grounds: null,
  } as const
  if (decision === 'mistaken') return [{name: 'mistake', label: 'permission.decision.mistaken', changes: undecided}]
  const ending = decision && endings[decision]
  // `toldOn` is set because the retention period of an ended application starts on that date.
  const mistaken = {state: 'ended', decision: 'mistaken', decidedOn: today, toldOn: today} as const
  const unsupplied = {state: 'incomplete', lacking: gaps, completeOn: null, dueOn: null} as const
  return [
    {name: 'request', label: 'centreCorrection.wholeRequest', changes: mistaken},
    ...(lacking === gaps ? [] : [step('papers', {changes: unsupplied})]),
    ...letters.map((delay, at) => step('delay', {delay, round: at + 1})),
    ...(ending ? [step(ending, {changes: undecided})] : []),
    ...(ending === 'decision' && toldOn ? [step('telling', {changes: {...untold, state: 'decided'}})] : []),
  ]
}

async function lockRequest(tx: Tx, id: string, version: number | null): Promise<RequestTable> {
  const request = await requests.lockForUpdate(tx, id, 'edit', null)
  if (version !== null) assertUnchanged({version: request.version}, version)
  return request
}

/**
 * Withdraws a step of a permit application, together with the later steps that depend on it.
 * @throws Refusal not-found; forbidden; conflict
 */
export const requestStepWithdrawal = requests.withdrawal({
  lock: lockRequest,
  async apply(tx, request, {step, reason}: StepWithdrawal, {deps}) {
    const more = {unitId: request.unitId, reason}
    const later = stepsFrom(stepsTaken(await caseOf(deps, tx.db, request)), step)
    // No other step depends on a delay letter, so it is withdrawn alone.
    const steps = later[0]?.delay ? later.slice(0, 1) : later.toReversed()
    for (const {delay} of steps)
      if (delay) await delays.change(tx, delay, {withdrawnOn: tx.today}, 'step-withdrawn', more)
    await requests.change(tx, request, Object.assign({}, ...steps.map(({changes}) => changes)), 'step-withdrawn', more)
  },
})

/**
 * Corrects a permit application and archives new editions of its documents, keeping the earlier editions. An
 * application that moves to another fiscal year gets that year's next number.
 * @throws Refusal not-found; forbidden; conflict
 */
export const requestCorrection = requests.correction({
  lock: lockRequest,
  async apply(tx, request, {contact, reason, ...input}: RequestCorrection, {deps}) {
    const {id, unitId} = request
    const {manual} = await caseOf(deps, tx.db, request)
    await lockProvince(tx.db, unitId)
    const fiscalYear = fiscalYearOf(input.receivedOn)
    const completeOn = request.gaps === '[]' ? input.receivedOn : input.completeOn
    const changes = {
      ...input,
      completeOn,
      dueOn: completeOn && addDays(completeOn, manual.days),
      ...(fiscalYear !== request.fiscalYear && {
        fiscalYear,
        number: await nextRequestNumber(tx.db, unitId, fiscalYear),
      }),
      ...(contact && {contactSealed: seal(deps.keys, contactPurpose(id), contact)}),
    }
    await requests.change(tx, request, changes, 'corrected', {reason})
    await archiveIssued(tx, deps, requestTemplates.note, id, {on: input.receivedOn, reason, isSamePaper: true})
    if (input.toldOn && hasResultLetter(request))
      await archiveIssued(tx, deps, requestTemplates.result, id, {on: input.toldOn, reason, isSamePaper: true})
  },
})

/**
 * Corrects a letter that explains a delay, and archives a new edition of it.
 * @throws Refusal not-found; forbidden; conflict
 */
export const delayCorrection = delays.correction({
  parent: lockRequest,
  version: 'parent',
  async apply(tx, delay, {reason, ...input}: DelayCorrection, {deps, parent: request}) {
    await delays.change(tx, delay, input, 'corrected', {unitId: request.unitId, reason})
    await requests.update(tx, request, {})
    await archiveIssued(tx, deps, requestTemplates.delay, delay.id, {on: input.explainedOn, reason, isSamePaper: true})
  },
})

/**
 * Publishes the first edition of a citizens' manual.
 * @returns the manual's ID
 */
export async function publishManual(tx: Tx, input: ManualInput): Promise<string> {
  const unitId = (await provinceUnit(tx.db)) ?? ''
  const row = {...input, unitId, edition: 1, state: 'current', publishedOn: tx.today} as const
  return manuals.add(tx, 'edit', row, 'published')
}

/**
 * Publishes the next edition of a current or withdrawn manual. An unchanged current manual keeps its edition.
 * @returns the ID of the current edition
 * @throws Refusal conflict
 */
export async function reviseManual(tx: Tx, id: string, input: ManualInput): Promise<string> {
  const old = await manuals.lockForUpdate(tx, id, 'edit', null)
  if (old.state === 'replaced') throw conflict('manual.replaced')
  if (old.state === 'current' && !differs(old, input)) return id
  await manuals.change(tx, old, {state: 'replaced'}, 'replaced')
  const edition = {unitId: old.unitId, firstId: old.firstId ?? id, edition: old.edition + 1}
  return manuals.add(tx, null, {...input, ...edition, state: 'current', publishedOn: tx.today}, 'published')
}

export async function withdrawManual(tx: Tx, id: string): Promise<void> {
  const manual = await manuals.lockForUpdate(tx, id, 'edit', null)
  if (manual.state !== 'current') throw conflict('manual.notCurrent')
  await manuals.change(tx, manual, {state: 'withdrawn'}, 'withdrawn')
}
