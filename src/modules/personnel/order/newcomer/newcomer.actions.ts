import type {Tx} from '#core'
import {conflict, invalid, invalidField, type Keys, type Problem, Refusal} from '#lib'
import {formatDay} from '#thai'
import type {OfficialFormBody} from '../../official/change/index.ts'
import {createOfficial} from '../../official/official.actions.ts'
import {civilServant} from '../../official/official.ts'
import {notAppointedStatus} from '../../official/official-status.ts'
import {areUnusualValuesConfirmed, unusualConfirmationField} from '../../official/unusual.ts'
import {positions} from '../../position/position.store.ts'
import type {PositionLevel, PositionType} from '../../position/position-level.ts'
import type {PositionTable} from '../../position/tables.ts'
import {draftOrder} from '../draft/draft.actions.ts'
import {listProblemsPreventingEntry} from '../effect/effect.ts'
import {addOrderLine, requireOrderLineAction} from '../line/line.actions.ts'
import {blankOrderLine} from '../line/line.ts'
import {lockDraftOrder} from '../order.actions.ts'
import {type AppointmentInput, type NewcomerInput, newcomerPersonFields} from './newcomer.fields.ts'

/** A submitted form: its parsed fields, and the raw body from which the person's details are read. */
type Submitted<Input> = {input: Input; body: OfficialFormBody}

async function requirePosition(tx: Tx, id: string): Promise<PositionTable> {
  const post = await positions.one(tx.db, tx.ability, id)
  if (!post) throw invalidField('positionId', 'form.choiceUnknown')
  return post
}

/**
 * Drafts the province's order that appoints a newcomer.
 * @returns the order's ID
 * @throws Refusal as `draftOrder` and `addNewcomer`
 */
export async function draftAppointment(
  tx: Tx,
  keys: Keys,
  province: {id: string; name: string},
  submitted: Submitted<AppointmentInput>,
): Promise<string> {
  const {positionId, effectiveOn, preamble, cites} = submitted.input
  const {kind} = await requirePosition(tx, positionId)
  const id = await draftOrder(tx, province.id, province.name, {
    kind: 'instate',
    subject: null,
    personnelType: kind,
    effectiveOn,
    preamble,
    cites,
    correctsOrderId: null,
    secret: false,
  })
  await addNewcomer(tx, keys, id, submitted)
  return id
}

/**
 * Opens a newcomer's personnel file, with the status 'not yet appointed', and adds the newcomer to a draft appointment.
 * @throws Refusal `not-found`, `forbidden`, `conflict`; `invalid` also if the position is not free on the order's date
 */
export async function addNewcomer(tx: Tx, keys: Keys, orderId: string, {input, body}: Submitted<NewcomerInput>) {
  const order = await lockDraftOrder(tx, orderId)
  if ((await requireOrderLineAction(tx.db, order)) !== 'instate') throw conflict('newcomer.problem.otherKind')
  const post = await requirePosition(tx, input.positionId)
  const hasLevel = post.kind === civilServant
  const type = hasLevel ? (post.positionType as PositionType | null) : null
  const level = hasLevel ? (input.toPositionLevel ?? (post.levelLow as PositionLevel | null)) : null
  const officialId = await createOfficial(tx, keys, {
    ...Object.fromEntries(Object.entries(body).filter(([name]) => passedFields.includes(name))),
    enteredOn: formatDay(order.effectiveOn, 'th', 'numeric'),
    status: notAppointedStatus,
    personnelType: post.kind,
    unitId: post.unitId,
    positionNumber: post.number,
    positionTitle: post.title,
    positionType: type ?? '',
    positionLevel: level ?? '',
  }).catch((error) => {
    throw error instanceof Refusal && error.problems.length > 0 ? invalid(error.problems.map(toOwnField)) : error
  })
  await addOrderLine(tx, orderId, {
    ...blankOrderLine(officialId),
    toUnitId: post.unitId,
    toPositionNumber: post.number,
    toPositionTitle: post.title,
    toPositionType: type,
    toPositionLevel: level,
    toSalary: input.toSalary,
    confirmed: areUnusualValuesConfirmed(body),
  })
  const obstacles = (await listProblemsPreventingEntry(tx.db, order)).filter((line) => line.officialId === officialId)
  const problems = obstacles.flatMap(({problems}) => problems.map((message) => ({field: 'positionId', message})))
  if (problems.length > 0) throw invalid(problems)
}

const passedFields = [...Object.keys(newcomerPersonFields), unusualConfirmationField]

/** Moves a problem of the personnel file to the field of this form from which the value came. */
function toOwnField({field, message}: Problem): Problem {
  if (passedFields.includes(field)) return {field, message}
  const own: Record<string, string> = {enteredOn: 'birthDate', positionLevel: 'toPositionLevel'}
  return {field: own[field] ?? 'positionId', message}
}
