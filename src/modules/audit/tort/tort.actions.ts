import type {z} from 'zod'
import {can, differs, type Work} from '#core'
import {conflict, forbidden, invalidField, type Keys, notFound} from '#lib'
import {type Attached, attachAll} from '#services/files'
import type {State, Upload} from '#web'
import {readForm, zodProblems} from '#web/fields'
import {visibleAuditor} from '../auditor/auditor.store.ts'
import {barsOf, requireUnbarred} from '../finding/bars.ts'
import {findings} from '../finding/finding.store.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {StepKind, TortCaseTable, TortStepTable} from './tables.ts'
import {caseOf, cases, stepFiles, steps, stepsOf} from './tort.store.ts'
import {counting, hasDamage, nextStage, possibleSteps} from './tort.ts'
import {type handover, seenVersion, stepInput, withReason} from './tort-step.ts'

type Held = {finding: FindingTable; row: TortCaseTable | undefined; taken: TortStepTable[]}

/**
 * Locks the finding, which has at most one case. Whoever records the first step is in charge of it.
 * @throws Refusal not-found; forbidden: not in charge, or not independent of the agency; conflict: changed meanwhile
 */
async function held(work: Work, findingId: string, action: 'keep' | 'settle', version: number): Promise<Held> {
  const finding = await findings.held(work, findingId, 'follow-up', null)
  await requireUnbarred(work, finding)
  const row = await caseOf(work.db, work.ability, findingId)
  if (!row && !hasDamage(finding)) throw notFound()
  if ((row?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (!can(work.ability, action, 'TortCase', row ?? {unitId: finding.unitId, auditorId: work.actor.officialId}))
    throw forbidden('tort.problem.notInCharge')
  return {finding, row, taken: row ? counting(await stepsOf(work.db, row.id)) : []}
}

async function open(work: Work, finding: FindingTable): Promise<TortCaseTable> {
  const id = await cases.add(
    work,
    'keep',
    {unitId: finding.unitId, findingId: finding.id, auditorId: work.actor.officialId},
    'opened',
  )
  return cases.locked(work, id, null)
}

/** Closing a finding does not end the liability for its damage: whoever closes it is in charge, unless somebody is. */
export async function keepInSight(work: Work, finding: FindingTable): Promise<void> {
  if (!hasDamage(finding) || (await caseOf(work.db, work.ability, finding.id))) return
  await cases.add(
    work,
    null,
    {unitId: finding.unitId, findingId: finding.id, auditorId: work.actor.officialId},
    'opened',
  )
}

/** The files of a step name who may be liable, so they are encrypted. */
type StepFiles = {uploads: readonly Upload[]; keys: Keys}

const attach = (work: Work, {unitId}: TortCaseTable, subjectId: string, {uploads, keys}: StepFiles) =>
  attachAll(work, uploads, {subject: stepFiles, subjectId, unitId, sealWith: keys})

/**
 * Records a step. Its form is read here, because what is valid depends on the steps before it.
 * @throws Refusal conflict: not a step that can come now; forbidden: only the head ends a case early; invalid
 */
export async function recordStep(
  work: Work,
  findingId: string,
  kind: StepKind,
  body: State['body'],
  files: StepFiles,
): Promise<Attached> {
  const {finding, row: there, taken} = await held(work, findingId, 'keep', readForm(seenVersion, body).version)
  if (!possibleSteps(finding, taken).includes(kind)) throw conflict('tort.problem.notNow')
  const early = kind === 'closed' && nextStage(finding, taken) !== 'closing'
  if (early && !can(work.ability, 'settle', 'TortCase', finding)) throw forbidden('tort.problem.endsEarly')
  const given = readForm(stepInput(kind, {before: taken, later: [], today: work.today}), body)
  const row = there ?? (await open(work, finding))
  const {id, said} = await steps.insert(work, {caseId: row.id, kind, ...given})
  await cases.change(work, row, {closedOn: kind === 'closed' ? given.onDay : null}, 'step-recorded', said)
  return attach(work, row, id, files)
}

/**
 * Corrects what was mistyped in a step, or adds files to it, with a reason.
 * @throws Refusal not-found; conflict: nothing differs; invalid
 */
export async function correctStep(
  work: Work,
  findingId: string,
  stepId: string,
  body: State['body'],
  files: StepFiles,
): Promise<Attached> {
  const {row, taken} = await held(work, findingId, 'keep', readForm(seenVersion, body).version)
  const at = taken.findIndex(({id}) => id === stepId)
  const step = taken[at]
  if (!row || !step) throw notFound()
  const around = {before: taken.slice(0, at), later: taken.slice(at + 1), today: work.today}
  const why = withReason.safeParse({...body})
  const given = readForm(stepInput(step.kind, around), body, why.success ? [] : zodProblems(why.error))
  if (row.closedOn !== null && step.kind !== 'closed' && given.amount !== step.amount)
    throw invalidField('amount', 'tort.problem.closedAmount')
  if (!differs(step, given) && files.uploads.length === 0) throw conflict('followUp.problem.nothingCorrected')
  const said = {...(await steps.update(work, step, given)), reason: readForm(withReason, body).reason}
  await cases.change(work, row, step.kind === 'closed' ? {closedOn: given.onDay} : {}, 'step-corrected', said)
  return attach(work, row, stepId, files)
}

/** Withdraws the last step, which stays to be read. Withdrawing the closing opens the case again. */
export async function withdrawStep(work: Work, findingId: string, {reason, version}: z.output<typeof withReason>) {
  const {row, taken} = await held(work, findingId, 'keep', version)
  const step = taken.at(-1)
  if (!row || !step) throw conflict('tort.problem.noStep')
  const said = await steps.update(work, step, {withdrawnReason: reason})
  await cases.change(work, row, {closedOn: null}, 'step-withdrawn', {...said, reason})
}

/** Puts another auditor in charge. @throws Refusal invalid: not of this unit, or not independent of the agency */
export async function handOver(work: Work, findingId: string, {auditorId, reason, version}: z.output<typeof handover>) {
  const {finding, row} = await held(work, findingId, 'settle', version)
  if (!row) throw conflict('tort.problem.noStep')
  const auditor = await visibleAuditor(work.db, work.ability, auditorId)
  if (auditor?.unitId !== row.unitId) throw invalidField('auditorId', 'form.choiceUnknown')
  if (auditorId === row.auditorId) throw invalidField('auditorId', 'tort.problem.inChargeAlready')
  const [bar] = auditorId === work.actor.officialId ? [] : await barsOf(work.db, finding, auditorId, work.today)
  if (bar) throw invalidField('auditorId', 'tort.problem.otherBarred', {what: bar.what})
  await cases.change(work, row, {auditorId}, 'handed-over', {reason})
}
