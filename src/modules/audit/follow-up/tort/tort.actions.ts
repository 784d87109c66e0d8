import {can, hasChangedFields, type Tx} from '#core'
import {conflict, forbidden, invalid, invalidField, type Keys, notFound} from '#lib'
import {assertOfficialRemainsInUnit} from '#modules/personnel'
import {type AttachResult, attachUploads} from '#services/files'
import {fullName} from '#thai'
import type {Upload} from '#web'
import {visibleAuditor} from '../../planning/auditor/auditor.store.ts'
import {assertNotBarredFromFinding, listDisqualifyingAuditorImpairments} from '../finding/barring-impairments.ts'
import {withDebtIncreaseAlert} from '../finding/debt.actions.ts'
import {findings} from '../finding/finding.store.ts'
import type {FindingTable} from '../finding/tables.ts'
import type {TortCaseTable, TortStepKind, TortStepTable} from './tables.ts'
import {findTortCaseByFinding, listTortSteps, tortCases, tortStepFileSubject, tortSteps} from './tort.store.ts'
import {activeTortSteps, hasDamage, listAllowedTortSteps, nextTortStage} from './tort.ts'
import {type TortStepInput, validateTortOutcome} from './tort-step.ts'

type WithReason = {reason: string; version: number}
type LockedTort = {finding: FindingTable; row: TortCaseTable | undefined; taken: TortStepTable[]}

/**
 * Locks a finding and loads its tort case, if any. The auditor who records the first step takes charge of the case.
 * @throws Refusal not-found; forbidden: the user is not in charge, or not independent of the agency; conflict: the case
 * has changed meanwhile
 */
async function lockForUpdate(
  tx: Tx,
  findingId: string,
  action: 'edit' | 'settle',
  version: number,
): Promise<LockedTort> {
  const finding = await findings.lockForUpdate(tx, findingId, 'follow-up', null)
  await assertNotBarredFromFinding(tx, finding)
  const row = await findTortCaseByFinding(tx.db, tx.ability, findingId)
  if (!row && !hasDamage(finding)) throw notFound()
  if ((row?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (!can(tx.ability, action, 'TortCase', row ?? {unitId: finding.unitId, auditorId: tx.actor.officialId}))
    throw forbidden('tort.problem.notInCharge')
  return {finding, row, taken: row ? activeTortSteps(await listTortSteps(tx.db, row.id)) : []}
}

async function openTortCase(tx: Tx, finding: FindingTable): Promise<TortCaseTable> {
  const id = await tortCases.add(
    tx,
    'edit',
    {unitId: finding.unitId, findingId: finding.id, auditorId: tx.actor.officialId},
    'opened',
  )
  return tortCases.locked(tx, id, null)
}

/**
 * Opens a tort case for a finding with damage, unless one exists, and puts the current user in charge. Called when a
 * finding is closed, because closing does not end the liability.
 */
export async function ensureTortCase(tx: Tx, finding: FindingTable): Promise<void> {
  if (!hasDamage(finding) || (await findTortCaseByFinding(tx.db, tx.ability, finding.id))) return
  await tortCases.add(
    tx,
    null,
    {unitId: finding.unitId, findingId: finding.id, auditorId: tx.actor.officialId},
    'opened',
  )
}

/** A step's uploads and the keys to encrypt them, because the files name people who may be liable. */
type StepFiles = {uploads: readonly Upload[]; keys: Keys}

const attach = (tx: Tx, {unitId}: TortCaseTable, subjectId: string, {uploads, keys}: StepFiles) =>
  attachUploads(tx, uploads, {subject: tortStepFileSubject, subjectId, unitId, sealWith: keys})

/**
 * Builds the alert to the oversight officers when a recorded ruling or other event reduces or cancels someone's
 * liability. An auditor enters the ruling from a letter, and its signer never confirms the entry, so a false entry
 * could otherwise go unnoticed. The alert names no person.
 */
const buildLiabilityReliefAlert = (kind: TortStepKind, {onDay: day}: TortStepInput) => ({
  alert: {key: 'auditPaper.alert.tortRelieved', values: {step: {key: `tort.kind.${kind}`}, day}},
})

/**
 * Records the next step of a tort case, and opens the case if necessary.
 * @throws Refusal conflict: this type of step is not allowed now; forbidden: only the chief audit executive may close a
 * case early; invalid
 */
export async function recordTortStep(
  tx: Tx,
  findingId: string,
  kind: TortStepKind,
  {version, ...input}: TortStepInput & {version: number},
  files: StepFiles,
): Promise<AttachResult> {
  const {finding, row: existing, taken} = await lockForUpdate(tx, findingId, 'edit', version)
  if (!listAllowedTortSteps(finding, taken).includes(kind)) throw conflict('tort.problem.notNow')
  const early = kind === 'closed' && nextTortStage(finding, taken) !== 'closing'
  if (early && !can(tx.ability, 'settle', 'TortCase', finding)) throw forbidden('tort.problem.endsEarly')
  const problems = validateTortOutcome(input)
  if (problems.length > 0) throw invalid(problems)
  const row = existing ?? (await openTortCase(tx, finding))
  const {id, payload} = await tortSteps.insert(tx, {caseId: row.id, kind, ...input})
  const isLowered = kind === 'order' && (input.amount ?? 0) < (finding.damage ?? 0)
  const frees = early || isLowered || kind === 'no-liability' || input.outcome === 'not-liable'
  const event = {...payload, ...(frees && buildLiabilityReliefAlert(kind, input))}
  await tortCases.change(tx, row, {closedOn: kind === 'closed' ? input.onDay : null}, 'step-recorded', event)
  return attach(tx, row, id, files)
}

/**
 * Corrects a tort step or adds files to it, with a reason.
 * @throws Refusal not-found; conflict: nothing has changed; invalid
 */
export async function correctTortStep(
  tx: Tx,
  findingId: string,
  stepId: string,
  {version, reason, ...input}: TortStepInput & WithReason,
  files: StepFiles,
): Promise<AttachResult> {
  const {row, taken} = await lockForUpdate(tx, findingId, 'edit', version)
  const step = taken.find(({id}) => id === stepId)
  if (!row || !step) throw notFound()
  const problems = validateTortOutcome(input)
  if (problems.length > 0) throw invalid(problems)
  if (row.closedOn !== null && step.kind !== 'closed' && input.amount !== step.amount)
    throw invalidField('amount', 'tort.problem.closedAmount')
  if (!hasChangedFields(step, input) && files.uploads.length === 0) throw conflict('followUp.problem.nothingCorrected')
  const isLowered = step.kind !== 'payment' && (input.amount ?? 0) < (step.amount ?? 0)
  const changed = await withDebtIncreaseAlert(tx, findingId, () => tortSteps.update(tx, step, input))
  const payload = {...changed, reason, ...(isLowered && buildLiabilityReliefAlert(step.kind, input))}
  await tortCases.change(tx, row, step.kind === 'closed' ? {closedOn: input.onDay} : {}, 'step-corrected', payload)
  return attach(tx, row, stepId, files)
}

/** Withdraws the last step of a tort case. The step remains visible. Withdrawing the closing step reopens the case. */
export async function withdrawTortStep(tx: Tx, findingId: string, {reason, version}: WithReason) {
  const {row, taken} = await lockForUpdate(tx, findingId, 'edit', version)
  const step = taken.at(-1)
  if (!row || !step) throw conflict('tort.problem.noStep')
  const payload = await withDebtIncreaseAlert(tx, findingId, () =>
    tortSteps.update(tx, step, {withdrawnReason: reason}),
  )
  await tortCases.change(tx, row, {closedOn: null}, 'step-withdrawn', {...payload, reason})
}

/**
 * Puts another auditor in charge of a tort case.
 * @throws Refusal invalid: the auditor is not in this audit unit, or not independent of the agency
 */
export async function handOverTortCase(
  tx: Tx,
  findingId: string,
  {auditorId, reason, version}: WithReason & {auditorId: string},
) {
  const {finding, row} = await lockForUpdate(tx, findingId, 'settle', version)
  if (!row) throw conflict('tort.problem.noStep')
  const auditor = await visibleAuditor(tx.db, tx.ability, auditorId)
  if (auditor?.unitId !== row.unitId) throw invalidField('auditorId', 'form.choiceUnknown')
  await assertOfficialRemainsInUnit(
    tx.db,
    'auditorId',
    {officialId: auditorId, unitId: row.unitId, name: fullName(auditor)},
    tx.today,
  )
  if (auditorId === row.auditorId) throw invalidField('auditorId', 'tort.problem.inChargeAlready')
  const [bar] =
    auditorId === tx.actor.officialId
      ? []
      : await listDisqualifyingAuditorImpairments(tx.db, finding, auditorId, tx.today)
  if (bar) throw invalidField('auditorId', 'tort.problem.otherBarred', {what: bar.what})
  await tortCases.change(tx, row, {auditorId}, 'handed-over', {reason})
}
