// Corrects and withdraws docket steps. A correction resubmits the step's form against the docket as it was before that
// step. The step keeps its ID and position.
import {type Deps, differs, type Reader, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, Refusal} from '#lib'
import {archiveIssued} from '#services/documents'
import {attachAll, filesOfRecord, removeFile, uploadsFrom, uploadsOf} from '#services/files'
import {
  markFromPaper,
  noteLateEntry,
  paperEntriesOf,
  removeScans,
  typingIn,
  withdrawMarks,
  wrongScans,
} from '#services/from-paper'
import {freeOutsideNumber} from '#services/registers'
import {correctionReason, type State, type Upload} from '#web'
import {stepRowsOf, steps} from '../docket/docket.store.ts'
import {stepSubject} from '../docket/docket.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {guard} from '../docket/guard.ts'
import {lockDocket, lockDocketFor, restand} from '../docket/lock.ts'
import {raiseAlert} from '../docket/oversight.ts'
import type {StepTable} from '../docket/tables.ts'
import {everNamed, followMembers} from '../inquiry/follow.ts'
import {kindOf} from '../kinds.ts'
import {isOrder, registerOrderNumber} from '../step/order-number.ts'
import {paperSigner, stepTemplate} from '../step/paper.ts'
import {stepPower} from '../step/signer.ts'
import {follow} from '../step/step.actions.ts'
import type {At, Draft} from '../step/step.ts'
import {readAsks, readStep, storedAnswers} from '../step/step-form.ts'
import {columnsOf, stepContext} from '../step/step-write.ts'
import {earliestDay, recordedUntil, typedDay} from '../step/true-day.ts'
import {
  asBefore,
  leftWithoutGround,
  mayCorrect,
  mayDeleteFiles,
  mayWithdraw,
  wasPossible,
  withDependents,
} from './correction.ts'

export const correctionFields = {wrongScans, reason: correctionReason}

export const correcting = <A extends At>(now: A, row: StepTable): A => ({
  ...asBefore(now, row),
  fromPaper: Boolean(kindOf(row.kind)?.signed),
  isCorrection: true,
})

/** Returns a step's version number, by counting the copies that earlier corrections left at its position. */
export const versionOf = async (db: Reader, {docketId, place}: StepTable): Promise<number> =>
  1 + (await stepRowsOf(db, docketId)).filter((row) => row.state === 'corrected' && row.place === place).length

type Sent = Pick<State, 'body' | 'uploads'> & {version: number}

/**
 * Corrects a recorded step and recalculates what follows from it.
 * @throws Refusal not-found; forbidden; invalid; conflict if a later step would no longer be valid
 */
export async function correctStep(tx: Tx, deps: Deps, {id, docketId, kind: name}: StepTable, sent: Sent) {
  const kind = kindOf(name)
  const before = await lockDocketFor(tx, docketId, kind?.by ?? 'edit')
  const row = await steps.locked(tx, id, null)
  const old = before.steps.find((step) => step.id === id)
  if (!kind || !old || !mayCorrect(row)) throw conflict('docket.problem.stays')
  if (sent.version !== (await versionOf(tx.db, row))) throw conflict('refusal.changed')

  await kind.revert?.(tx, correcting(stepContext(tx, deps, before), row), old)
  await freeOutsideNumber(tx, stepSubject, id)
  const now = stepContext(tx, deps, await lockDocket(tx, docketId))
  const at = {...correcting(now, row), today: typedDay(now, sent.body.onDay) ?? row.onDay}
  const {answers, problems} = await readAsks(correctionFields, sent.body)
  const correction = {wrongScans: [], ...answers} as unknown as {wrongScans: string[]; reason: string}
  if (correction.wrongScans.length > 0 && !mayDeleteFiles(kind)) throw forbidden()
  const {scanIds, uploads} = await filesLeft(tx, deps, id, correction.wrongScans)
  const {step, mark} = await readStep(kind, at, sent.body, [...uploads, ...sent.uploads]).catch((error) => {
    throw error instanceof Refusal && error.kind === 'invalid' ? invalid([...error.problems, ...problems]) : error
  })
  if (problems.length > 0) throw invalid(problems)
  keepSeats(at, old, step)
  const accusedId = kind.whose?.(step) ?? at.who?.id ?? null
  requireFitting(before, old, {...old, accusedId, onDay: step.onDay, details: step.details} as Step)

  const {unitId} = before.docket
  const {reason} = correction
  // The audit trail stores none of a docket's text, so the previous version is kept as a copy in the docket.
  const copy = {...row, state: 'corrected', paper: null, typed: null, withdrawnReason: reason} as const
  await steps.add(tx, copy, 'step-withdrawn', {unitId})
  await steps.change(tx, row, {...(await columnsOf(tx, at, step)), accusedId}, 'step-corrected', {unitId})
  if (isOrder(kind, step) && step.letter) await registerOrderNumber(tx, at, id, step.letter)
  // The accused can read an edition's reason, so a fixed text is used instead of the officer's reason.
  if (step.paper) await archiveIssued(tx, deps, stepTemplate, id, {on: tx.today, reason: 'บันทึกผิด', isSamePaper: true})

  const record = {subjectId: id, unitId}
  await removeScans(tx, stepSubject, id, correction)
  await attachAll(tx, step.uploads, {...record, subject: stepSubject, sealWith: deps.keys})
  const isSamePaper = step.onDay === row.onDay && step.letter === row.letter && step.signer === paperSigner(row)
  const power = at.fromPaper && (await stepPower(typingIn(tx, deps), kind, at, id))
  // Record the paper entry again, because a second person's verification or alert covered the step's old content.
  if (power && (!isSamePaper || power.isOwnMatter || power.alert || uploadsOf(sent.uploads, 'scans').length > 0)) {
    // The new paper entry stores these scans again.
    for (const scanId of scanIds) await removeFile(tx, scanId)
    await withdrawMarks(tx, {subject: stepSubject, id}, reason)
    await markFromPaper(tx, deps, 'docket-step', record, mark, {power, fileIds: scanIds})
  } else if (step.onDay !== row.onDay) await noteLateEntry(tx, deps, 'docket-step', record, step.onDay)

  await follow(tx, {...at, ...(await restand(tx, docketId))}, id)
  await settle(tx, deps, before, old)
}

/** Loads the step's files, except those in `wrong`, as uploads to resubmit with the correction. */
async function filesLeft({db}: Tx, {keys}: Deps, id: string, wrong: readonly string[]) {
  const [mark] = await paperEntriesOf(db, {subject: stepSubject, id})
  const files = (await filesOfRecord(db, stepSubject, id)).filter((file) => !wrong.includes(file.id))
  const scanIds = files.flatMap((file) => (mark?.scans.includes(file.id) ? file.id : []))
  const uploads: Upload[] = []
  for (const file of files)
    for await (const upload of uploadsFrom({db, keys}, [file]))
      uploads.push({...upload, field: scanIds.includes(file.id) ? 'scans' : 'files'})
  return {scanIds, uploads}
}

/**
 * Preserves committee members' keys through a correction, because later steps refer to them. A replacement takes the
 * key of the member who was named by mistake.
 */
function keepSeats(at: At, {details: old}: Step, {details}: Draft): void {
  if (!('members' in old && 'members' in details)) return
  const isNew = ({key}: {key: string}) => !everNamed(at).some((earlier) => earlier.key === key)
  const personOf = ({officialId, name}: (typeof old.members)[number]) => officialId ?? name
  const seats = old.members.filter(isNew)
  const vacated = seats.filter((seat) => !details.members.map(personOf).includes(personOf(seat)))
  for (const member of details.members.filter(isNew))
    member.key = (seats.find((seat) => personOf(seat) === personOf(member)) ?? vacated.shift() ?? member).key
}

function isTooEarly(dossier: Dossier, step: Step): boolean {
  const kind = kindOf(step.kind)
  return Boolean(kind && wasPossible(dossier, step) && step.onDay < (earliestDay(kind, asBefore(dossier, step)) ?? ''))
}

function requireFitting(before: Dossier, old: Step, corrected: Step): void {
  const place = before.steps.indexOf(old)
  const after = {...before, steps: before.steps.with(place, corrected)}
  if (wasPossible(before, old) && !wasPossible(after, corrected)) throw invalidField('onDay', 'docket.problem.notThen')
  const [groundless] = leftWithoutGround(before, after.steps)
  if (groundless) throw restsOnIt(groundless)
  const passed = before.steps.slice(place + 1).find((step) => isTooEarly(after, step) && !isTooEarly(before, step))
  if (passed) throw invalidField('onDay', 'docket.problem.afterLater', {kind: passed.kind, day: passed.onDay})
}


/**
 * The unsigned step types on which a case depends. Withdrawing one raises an alert, as withdrawing a signed step does.
 */
const incriminating: Step['kind'][] = ['finding-received', 'fact-finding-reported', 'inquiry-reported', 'resolved']

/**
 * Withdraws steps that were recorded by mistake, together with the steps that depend on them.
 * @throws Refusal forbidden; conflict
 */
export async function withdrawSteps(tx: Tx, deps: Deps, docketId: string, ids: readonly string[], reason: string) {
  const opened = await lockDocketFor(tx, docketId, 'inquire')
  const falling = withDependents(opened, ids)
  if (falling.some(({kind}) => !opened.allowed[kindOf(kind)?.by ?? 'edit'])) throw forbidden()
  const signed = falling.find(({decisionId}) => decisionId !== null)
  if (signed)
    throw new Refusal('conflict', {key: 'docket.problem.signed', values: {kind: signed.kind, day: signed.onDay}})
  if (!ids.every((id) => falling.some((step) => step.id === id && mayWithdraw(step))))
    throw conflict('docket.problem.stays')
  await takeOut(tx, deps, opened, falling, {state: 'withdrawn', reason})
  const weighty = falling.filter(({kind}) => kindOf(kind)?.signed || incriminating.includes(kind))
  const values = {steps: weighty.map(({kind}) => ({key: `docket.step.${kind}`}))}
  if (weighty.length > 0) await raiseAlert(tx, opened, {key: 'dockets.alert.stepsWithdrawn', values})
}

type Why = {state: 'withdrawn' | 'revoked'; reason: string}

/**
 * Marks steps as withdrawn or revoked, reverts their effects and recalculates the docket. The steps remain in the
 * docket. A revoked document was really issued, so it keeps its number and paper entry.
 */
export async function takeOut(tx: Tx, deps: Deps, before: Dossier, falling: readonly Step[], {state, reason}: Why) {
  const {id: docketId, unitId} = before.docket
  for (const step of falling.toReversed()) {
    const row = await steps.locked(tx, step.id, null)
    await steps.change(tx, row, {state, withdrawnReason: reason}, 'step-withdrawn', {unitId})
    await kindOf(step.kind)?.revert?.(tx, stepContext(tx, deps, await lockDocket(tx, docketId), step.accusedId), step)
    if (state === 'revoked') continue
    await freeOutsideNumber(tx, stepSubject, step.id)
    await withdrawMarks(tx, {subject: stepSubject, id: step.id}, reason)
  }
  if (falling[0]) await settle(tx, deps, before, falling[0])
}

/**
 * Recalculates and revalidates a docket's stored data after the step `changed` was corrected. Deadlines and rule
 * results are derived from the steps and need no update.
 */
async function settle(tx: Tx, deps: Deps, before: Dossier, changed: Step): Promise<void> {
  if (kindOf(changed.kind)?.aside) return
  const {id} = before.docket
  const dossier = await restand(tx, id)
  const later = dossier.steps.filter(({place}) => (place ?? 0) > (changed.place ?? 0))
  for (const step of later) await recount(tx, deps, dossier, step)
  const at = stepContext(tx, deps, await guard(tx, id))
  for (const step of later)
    if ((await isFaulty(at, step)) && !(await isFaulty({...at, ...before}, step))) throw restsOnIt(step)
  await followMembers(tx, {...at, today: recordedUntil(at)}, everNamed(before))
  await guard(tx, id)
}

/**
 * Whether a recorded step now fails its own validation, such as a defence marked as waived before its deadline had
 * passed. Signed steps are never revalidated.
 */
async function isFaulty(at: At, step: Step): Promise<boolean> {
  const kind = kindOf(step.kind)
  if (!kind?.problems || kind.signed || !wasPossible(at, step)) return false
  return (await kind.problems(asBefore(at, step), step)).length > 0
}

async function recount(tx: Tx, deps: Deps, dossier: Dossier, step: Step): Promise<void> {
  const kind = kindOf(step.kind)
  if (!kind?.recounted) return
  const row = await steps.locked(tx, step.id, null)
  const at = asBefore(stepContext(tx, deps, dossier), step)
  const read = await readStep(kind, at, await storedAnswers(kind, at, row), []).catch((error) => {
    if (!(error instanceof Refusal)) throw error
    throw restsOnIt(step)
  })
  const changes = {details: JSON.stringify(read.step.details), said: JSON.stringify(read.step.said)}
  if (differs(row, changes)) await steps.change(tx, row, changes, 'step-corrected', {unitId: dossier.docket.unitId})
}

const restsOnIt = ({kind, onDay: day}: Step) =>
  new Refusal('conflict', {key: 'docket.problem.restsOnIt', values: {kind, day}})
