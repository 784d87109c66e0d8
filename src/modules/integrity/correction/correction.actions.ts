// A step is corrected by sending its form again, into the docket as the step found it. It keeps its id and its place.

import type {Deps, Reader, Tx} from '#core'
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
import type {State, Upload} from '#web'
import {correctionReason} from '#web'
import {stepRowsOf, steps} from '../docket/docket.store.ts'
import {stepSubject} from '../docket/docket.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {lockDocket, lockDocketFor, restand} from '../docket/lock.ts'
import type {StepTable} from '../docket/tables.ts'
import {everNamed} from '../inquiry/follow.ts'
import {kindOf} from '../kinds.ts'
import {isOrder, registerOrderNumber} from '../step/order-number.ts'
import {paperSigner, stepTemplate} from '../step/paper.ts'
import {stepPower} from '../step/signer.ts'
import {follow} from '../step/step.actions.ts'
import type {At, Draft} from '../step/step.ts'
import {readAsks, readStep} from '../step/step-form.ts'
import {columnsOf, stepContext} from '../step/step-write.ts'
import {earliestDay, typedDay} from '../step/true-day.ts'
import {asBefore, leftWithoutGround, mayCorrect, mayDeleteFiles, wasPossible} from './correction.ts'
import {restsOnIt, settle} from './withdrawal.actions.ts'

export const correctionFields = {wrongScans, reason: correctionReason}

export const correcting = <A extends At>(now: A, row: StepTable): A => ({
  ...asBefore(now, row),
  fromPaper: Boolean(kindOf(row.kind)?.signed),
  isCorrection: true,
})

/** Each correction leaves a copy in the step's place. */
export const versionOf = async (db: Reader, {docketId, place}: StepTable): Promise<number> =>
  1 + (await stepRowsOf(db, docketId)).filter((row) => row.state === 'corrected' && row.place === place).length

type Sent = Pick<State, 'body' | 'uploads'> & {version: number}

/** @throws Refusal not-found; forbidden; invalid; conflict: a later step would lose its ground */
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
  // the trail keeps no words of a docket, so the docket itself keeps what stood there
  const copy = {...row, state: 'corrected', paper: null, typed: null, withdrawnReason: reason} as const
  await steps.add(tx, copy, 'step-withdrawn', {unitId})
  await steps.change(tx, row, {...(await columnsOf(tx, at, step)), accusedId}, 'step-corrected', {unitId})
  if (isOrder(kind, step) && step.letter) await registerOrderNumber(tx, at, id, step.letter)
  // the accused reads the note on an edition, so it does not give the officer's reason
  if (step.paper) await archiveIssued(tx, deps, stepTemplate, id, {on: tx.today, reason: 'บันทึกผิด'})

  const record = {subjectId: id, unitId}
  await removeScans(tx, stepSubject, id, correction)
  await attachAll(tx, step.uploads, {...record, subject: stepSubject, sealWith: deps.keys})
  const isSamePaper = step.onDay === row.onDay && step.letter === row.letter && step.signer === paperSigner(row)
  const power = at.fromPaper && (await stepPower(typingIn(tx, deps), kind, at, id))
  // what a second person compared includes the step's content
  if (power && (!isSamePaper || power.isOwnMatter || uploadsOf(sent.uploads, 'scans').length > 0)) {
    // the new mark stores them again
    for (const scanId of scanIds) await removeFile(tx, scanId)
    await withdrawMarks(tx, {subject: stepSubject, id}, reason)
    await markFromPaper(tx, deps, 'docket-step', record, mark, {power, fileIds: scanIds})
  } else if (step.onDay !== row.onDay) await noteLateEntry(tx, deps, 'docket-step', record, step.onDay)

  await follow(tx, {...at, ...(await restand(tx, docketId))}, id)
  await settle(tx, deps, before, old)
}

/** The files that stay, as if they were sent again. */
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

/** Later steps name members by key. Each keeps his own, and the right person takes that of the one named by mistake. */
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
