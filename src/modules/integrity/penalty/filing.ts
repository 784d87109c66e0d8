// Applies a docket's disciplinary orders to the personnel file. An order is entered in the personnel register only when
// it is signed.

import type {Tx} from '#core'
import {conflict, type Problem} from '#lib'
import {
  type DisciplinaryOrderInput,
  type DisciplinePlan,
  planDisciplinaryOrderEffects,
  recordDisciplinaryOrder,
  revertDisciplinaryOrder,
} from '#modules/personnel'
import {formatDocumentNumber, issueRegisterNumber, orderRegisterCode} from '#services/registers'
import {loadSignatureLines, signatureById} from '#services/signatures'
import {type Day, formatDay} from '#thai'
import {civilServiceAct} from '../acts.ts'
import {findAccusedLeavingDate} from '../branch/basis.ts'
import type {PersonnelFileEffect} from '../docket/details.ts'
import {docketSteps} from '../docket/docket.store.ts'
import {docketStepSubject} from '../docket/docket.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {listStepsIncludingEarlierProceedings} from '../docket/state.ts'
import * as ask from '../step/ask.ts'
import {formatDocketDocumentDate} from '../step/paper.ts'
import type {DocketSnapshot, DocketStepContext, StepDraft} from '../step/step.ts'
import {findPenaltyInForce, findSuspensionInForce} from './case-status.ts'

export type DisciplinaryOrderTerms = Pick<DisciplinaryOrderInput, 'kind' | 'cut'> & {
  effect: PersonnelFileEffect | undefined
}

export const toFirstDayOfMonth = (day: Day): Day => `${day.slice(0, 8)}01`

const isSuspendedOrDismissed = (now: DocketSnapshot): boolean =>
  findSuspensionInForce(now) !== undefined || findPenaltyInForce(now)?.details.serious === true

/**
 * Returns the accused's status once a suspension or dismissal ends: `back` at work, or `out` after leaving the service
 * or dying. Returns null if the accused is neither suspended nor dismissed.
 */
export function getStatusAfterSuspensionOrDismissal(now: DocketSnapshot): PersonnelFileEffect['becomes'] {
  if (!isSuspendedOrDismissed(now)) return null
  return findAccusedLeavingDate(now) !== null || listStepsIncludingEarlierProceedings(now, 'accused-died').length > 0
    ? 'out'
    : 'back'
}

/** Returns the monthly amount, in satang, by which a salary reduction in force lowers the accused's salary. */
export function getMonthlySalaryReduction(now: DocketSnapshot): number {
  const details = findPenaltyInForce(now)?.details
  return details?.penalty === 'ลดเงินเดือน' ? (details.cutAMonth ?? 0) : 0
}

function buildDisciplineInput(
  now: DocketStepContext,
  orderedOn: Day,
  {effect, ...order}: DisciplinaryOrderTerms,
): DisciplinaryOrderInput | null {
  const {who, fromPaper = false} = now
  const officialId = who?.officialId
  if (!officialId || !effect) return null
  const {becomes, from, positionNumber = null, salaryBy = 0} = effect
  const earlier = listStepsIncludingEarlierProceedings(now, 'suspended', 'penalty-ordered').flatMap(
    ({details}) => details.orderId ?? [],
  )
  const effectiveOn = from === 'month' ? toFirstDayOfMonth(orderedOn) : (from ?? orderedOn)
  return {...order, officialId, orderedOn, effectiveOn, becomes, earlier, positionNumber, salaryBy, fromPaper}
}

/**
 * Calculates how an order would change the accused's personnel file. Returns null if the accused is not in the
 * personnel register.
 */
export async function previewPersonnelFileChanges(
  at: DocketStepContext,
  orderedOn: Day,
  order: DisciplinaryOrderTerms,
): Promise<DisciplinePlan | null> {
  const discipline = buildDisciplineInput(at, orderedOn, order)
  return discipline && planDisciplinaryOrderEffects(at.db, discipline)
}

/**
 * Reads the accused's personnel data, such as salary and position number, on a date. The data is obtained by previewing
 * an order that changes nothing.
 */
export const loadAccusedPersonnelData = (at: DocketStepContext, day = at.today) =>
  previewPersonnelFileChanges(at, day, {kind: 'punish', effect: {becomes: null, from: null}})

/**
 * Returns the accused's salary in the register on the order's date, or null if the penalty is not calculated from that
 * salary.
 */
async function loadRegisteredSalary(
  at: DocketStepContext,
  {details: {salary, since, alreadyReduced}, onDay}: StepDraft<'penalty-ordered'>,
) {
  return salary === null || since || alreadyReduced ? null : (await loadAccusedPersonnelData(at, onDay))?.salary
}

/**
 * Returns the changes that a signed penalty order makes to the personnel file. For a salary reduction, the amount is
 * adjusted so that the new salary is the one stated in the order, even if the salary on file has changed since the
 * order was drafted.
 */
export async function calculateSignedPenaltyEffect(at: DocketStepContext, step: StepDraft<'penalty-ordered'>) {
  const {penalty, effect, salary, cutAMonth} = step.details
  const filed = penalty === 'ลดเงินเดือน' && (await loadRegisteredSalary(at, step))
  return effect && filed && salary ? {...effect, salaryBy: salary - (cutAMonth ?? 0) - filed} : effect
}

export async function salaryMismatchWarnings(at: DocketStepContext, draft: StepDraft<'penalty-ordered'>) {
  const filed = await loadRegisteredSalary(at, draft)
  const values = {salary: (filed ?? 0) + getMonthlySalaryReduction(at), was: draft.details.salary ?? 0}
  return filed && values.salary !== values.was ? [{key: 'penalty.problem.otherSalary', values}] : []
}

/**
 * Returns `effect` (an order's changes to the personnel file) with the `returns` flag added. If the flag is true, the
 * printed order says that the accused returns to work.
 */
export async function addReturnToWorkFlag(
  at: DocketStepContext,
  effect: PersonnelFileEffect,
): Promise<PersonnelFileEffect> {
  const plan = await previewPersonnelFileChanges(at, at.today, {kind: 'bring-back', effect})
  return {...effect, returns: plan?.returns ?? effect.becomes === 'back'}
}

export const buildEffectiveDateQuestion = (label: string, day?: Day) =>
  ask.optionalDateQuestion({
    label,
    help: `penalty.${day ? 'noGapHelp' : 'effectiveOnHelp'}`,
    first: day ? formatDay(day, 'th', 'numeric') : '',
  })

/**
 * Returns the effective date of the dismissal in force. Reinstatement starts from this date, leaving no gap in service,
 * unless its order states a later date.
 */
export function findDismissalDate(now: DocketSnapshot): Day | undefined {
  const order = findPenaltyInForce(now)
  return order?.details.serious ? (order.details.effect?.from ?? order.onDay) : undefined
}

/**
 * Builds the form questions for an order that may reinstate the accused. The position number is requested only after a
 * removal from service, because only then can the position have been lost.
 */
export async function buildReinstatementQuestions(at: DocketStepContext) {
  const isOut = findSuspensionInForce(at)?.details.removed === true || findPenaltyInForce(at)?.details.serious === true
  const file = getStatusAfterSuspensionOrDismissal(at) === 'back' ? await loadAccusedPersonnelData(at) : undefined
  const post = {label: 'penalty.positionNumber', help: 'penalty.positionNumberHelp', width: 'medium'} as const
  return {
    ...(file !== undefined && {effectiveOn: buildEffectiveDateQuestion('penalty.backOn', findDismissalDate(at))}),
    ...(file && isOut && {positionNumber: ask.optionalText(60, {...post, first: file.positionNumber ?? ''})}),
  } as {effectiveOn: ask.StepQuestion<Day | null>; positionNumber: ask.StepQuestion<string | null>}
}

type ReinstatementInput = {effectiveOn?: Day | null; positionNumber?: string | null}

/**
 * Works out the changes to the personnel file for an order that ends a suspension, dismissal or salary reduction and
 * imposes nothing new.
 */
export function buildSanctionEndEffect(
  at: DocketStepContext,
  {effectiveOn = null, positionNumber = null}: ReinstatementInput,
): Promise<PersonnelFileEffect> {
  const becomes = getStatusAfterSuspensionOrDismissal(at)
  const salaryBy = getMonthlySalaryReduction(at)
  const ended =
    becomes === 'out' ? listStepsIncludingEarlierProceedings(at, 'accused-left', 'accused-died')[0]?.onDay : undefined
  const order = findPenaltyInForce(at)
  const reducedOn = order && salaryBy > 0 ? toFirstDayOfMonth(order.details.since ?? order.onDay) : null
  const since = (becomes === 'back' ? findDismissalDate(at) : null) ?? reducedOn
  const from = ended && ended >= (findSuspensionInForce(at)?.onDay ?? '') ? ended : (effectiveOn ?? since)
  return addReturnToWorkFlag(at, {becomes, from, positionNumber, salaryBy})
}

export const formatEffectiveFromClause = ({from}: Pick<PersonnelFileEffect, 'from'>): string =>
  from === null ? 'ตั้งแต่วันที่มีคำสั่งนี้' : from === 'month' ? 'ตั้งแต่เดือนที่มีคำสั่งนี้' : `ตั้งแต่วันที่ ${formatDocketDocumentDate(from)}`

/**
 * Returns an order's sentence on the accused's return to work, or null if the accused was neither suspended nor
 * dismissed.
 */
export function formatReturnToWorkSentence(
  now: DocketSnapshot,
  effect: PersonnelFileEffect | undefined,
): string | null {
  if (!effect || !isSuspendedOrDismissed(now)) return null
  const suspension = findSuspensionInForce(now)
  const ends = suspension
    ? `ให้คำสั่ง${suspension.details.removed ? 'ให้ออกจากราชการไว้ก่อน' : 'พักราชการ'} ${formatDocketDocumentCitation(suspension)} สิ้นผล`
    : null
  const post = effect.positionNumber ? `ในตำแหน่งเลขที่ ${effect.positionNumber}` : 'ในตำแหน่งเดิม'
  const back = `ให้กลับเข้า${suspension && !suspension.details.removed ? 'ปฏิบัติ' : 'รับ'}ราชการ${post} ${formatEffectiveFromClause(effect)}`
  const stays = effect.becomes === 'out' && !suspension ? null : 'โดยไม่ต้องกลับเข้ารับราชการ เพราะพ้นจากราชการแล้ว'
  return [ends, effect.returns ? `${ends ? 'และ' : ''}${back}` : stays].filter(Boolean).join(' ') || null
}

/**
 * Cites a document by number and date. The prefix ที่ is omitted if the number already starts with a form of it, such
 * as ครั้งที่ or เรื่องแดงที่.
 */
export const formatDocketDocumentCitation = ({letter, onDay}: Pick<DocketStep, 'letter' | 'onDay'>): string =>
  `${letter ? `${/^\S*ที่/.test(letter) ? '' : 'ที่ '}${letter} ` : ''}ลงวันที่ ${formatDocketDocumentDate(onDay)}`

export const buildPenaltyFieldError = (field: string, key: string, values = {}): Problem => ({
  field,
  message: {key: `penalty.problem.${key}`, values},
})

/**
 * Validates that a disciplinary order can take effect on `onDay`. `becomes` is the employment status that the accused
 * would get if the order were drafted now. If the order states a different status, it is rejected as out of date.
 */
export async function validateDisciplinaryOrderEffect(
  at: DocketStepContext,
  onDay: Day,
  order: DisciplinaryOrderTerms,
  becomes: PersonnelFileEffect['becomes'],
) {
  const {effect} = order
  if (effect?.from && effect.from !== 'month' && effect.from > onDay)
    return [buildPenaltyFieldError('effectiveOn', 'ahead')]
  const plan = await previewPersonnelFileChanges(at, onDay, order)
  if (effect?.becomes !== becomes || (plan && plan.returns !== (effect.returns ?? false)))
    return [{field: '', message: {key: 'docket.problem.overtaken'}}]
  return (plan?.problems ?? []).map(({about, message}) => ({field: about === 'post' ? 'positionNumber' : '', message}))
}

type RegisterOrderInput = DisciplinaryOrderTerms &
  Pick<Parameters<typeof recordDisciplinaryOrder>[2], 'subject' | 'cites' | 'cancels' | 'note' | 'notedOn'>

/**
 * Enters a signed disciplinary order in the personnel register, and copies its order number to the docket step. If the
 * accused has no personnel file, a number is allocated but no order is entered. An order signed on paper and entered
 * later keeps its existing number.
 * @returns The order's ID in the register, or null if no order was entered.
 */
export async function registerDisciplinaryOrder(
  tx: Tx,
  at: DocketStepContext,
  {id, onDay}: DocketStep,
  entered: RegisterOrderInput,
): Promise<string | null> {
  const {kind, cut = null, effect, ...description} = entered
  const provinceId = at.docket.unitId
  const row = await docketSteps.locked(tx, id, null)
  const discipline = buildDisciplineInput(at, onDay, {kind, cut, effect})
  // The form of a step from paper asks only for the signer's name, so the order states no position.
  const signature = at.fromPaper
    ? [`(${(await signatureById(tx.db, row.signatureId ?? ''))?.signer})`]
    : ((await loadSignatureLines(tx.db, row.signatureId)) ?? [])
  const paperNumber = at.fromPaper ? row.letter : null
  const order =
    discipline &&
    (await recordDisciplinaryOrder(tx, at.deps, {...discipline, ...description, provinceId, signature, paperNumber}))
  if (at.fromPaper) return order?.id ?? null
  const holder = {subject: docketStepSubject, subjectId: id, label: description.subject, on: onDay}
  const letter =
    order?.written ??
    formatDocumentNumber(
      await issueRegisterNumber(tx, at.deps, {provinceId, code: orderRegisterCode}, {manner: 'next'}, holder),
    )
  await docketSteps.change(tx, row, {letter}, 'step-numbered', {unitId: provinceId})
  return order?.id ?? null
}

/**
 * Returns the subject and citation of the register entry that ends a suspension. The entry does not state why the
 * suspension ended.
 */
export const describeSuspensionEnd = ({returns}: PersonnelFileEffect) => ({
  subject: returns ? 'ให้กลับเข้าปฏิบัติราชการ' : 'ให้การพักราชการหรือการออกจากราชการไว้ก่อนสิ้นสุด',
  cites: `มาตรา 101 แห่ง${civilServiceAct}`,
})

/**
 * Records in the personnel register that an official's suspension has ended. It runs as the `done` handler of case
 * decisions that also lift a suspension, such as clearing the accused.
 */
export async function registerSuspensionEnd(
  tx: Tx,
  at: DocketStepContext,
  step: DocketStep<'discharged' | 'grounds-decided'>,
) {
  const {effect} = step.details
  return (
    effect && {
      orderId: await registerDisciplinaryOrder(tx, at, step, {
        kind: 'bring-back',
        effect,
        ...describeSuspensionEnd(effect),
      }),
    }
  )
}

/**
 * Undoes an order's effect on the personnel file. It is the `revert` handler of every order entered by
 * `registerDisciplinaryOrder`.
 */
export async function revertRegisteredOrder(
  tx: Tx,
  _at: DocketStepContext,
  {details}: {details: {effect?: PersonnelFileEffect; orderId?: string | null}},
) {
  // When a step ended a suspension, older Mukda versions did not save the ID of the resulting personnel order. Without
  // that ID, the step cannot be undone.
  if (details.effect && details.orderId === undefined) throw conflict('docket.problem.stays')
  if (details.orderId) await revertDisciplinaryOrder(tx, details.orderId)
}
