// The API operations that read one order and draft one. Proposing, numbering and issuing are left to people.
import {z} from 'zod'
import {type Ability, approverOffices, can, canSome} from '#core'
import {invalidField, orNotFound} from '#lib'
import {type ApiRequest, formOperation, input, output, readOperation} from '#services/api'
import {fullName} from '#thai'
import type {OfficialRow} from '../official/official-row.ts'
import {positionLevels, positionTypes} from '../position/position-level.ts'
import {parseGrantedAuthority} from './acting/acting.ts'
import {findUndoingOrders} from './effect/effect.replaced.store.ts'
import {redactOrderPreamble} from './hidden-pay.ts'
import {parseIncreaseFigures} from './increase/increase.ts'
import {findOfficialForOrder} from './line/line.store.ts'
import {loadOrderPresenter, orderItem} from './list/list.api.ts'
import {listOrderLines, officialsByIds, orders} from './order.store.ts'
import {orderKinds, ordersPath} from './order.ts'
import {parseRenewalDetails} from './renewal/renewal.ts'
import type {OrderLineTable} from './tables.ts'

const {text} = output

const stated = (what: string) => text.nullable().describe(`${what}; null if the order states none.`)

const authority = z.object({
  office: z.enum(approverOffices).describe('The office for which the official acts.'),
  position: text.describe('The position under which the official signs.'),
  matters: z.array(text).describe('The kinds of document that it covers; empty for all.'),
  limit: output.money.nullable().describe('The highest amount in baht; null without a limit.'),
  agencies: z.array(output.id).describe('The agencies that it covers; empty for all.'),
})

const orderLine = z
  .object({
    id: output.id,
    place: z.int().describe('Its number in the order.'),
    officialId: output.id.nullable().describe('The official; null if the reader may not see the file.'),
    name: text.describe('Title, first name and surname.'),
    action: text.describe('What it does, such as `relocate`. In a correction, it is the action of the original.'),
    toUnitId: output.id.nullable().describe('The new unit, or the unit of `authority`; null if the order states none.'),
    toPositionTitle: stated('The title of the new position'),
    toPositionNumber: stated('The number of the new position'),
    toPositionType: stated('The new type of position'),
    toPositionLevel: stated('The new level'),
    toDepartment: stated('The new department'),
    toRegisterKeeper: stated('Who keeps the personnel record from then on'),
    toPayer: stated('Who pays the salary from then on'),
    otherOffice: stated('The office outside the province that the official moves to or comes from'),
    untilOn: output.date.nullable().describe('The last day of a secondment, contract or authority; else null.'),
    contractNumber: stated('The number of a renewed contract'),
    authority: authority.nullable().describe('What an order to act or a delegation grants; else null.'),
    toSalary: output.money.nullable().optional().describe('The new monthly salary in baht; null if it is not changed.'),
    specialPay: output.money.nullable().optional().describe('The monthly special pay in baht; null without any.'),
  })
  .meta({id: 'OrderLine', description: 'One official in an order. Pay that the reader may not see is left out.'})

function presentLine(line: OrderLineTable, row: OfficialRow | undefined, ability: Ability): z.output<typeof orderLine> {
  const {id, place, action, toUnitId, toPositionTitle, toPositionNumber, toPositionType, toPositionLevel} = line
  const {toDepartment, toRegisterKeeper, toPayer, otherOffice = null, untilOn} = line
  const granted = parseGrantedAuthority(line)
  return {
    ...{id, place, action, toUnitId, toPositionTitle, toPositionNumber, toPositionType, toPositionLevel},
    ...{toDepartment, toRegisterKeeper, toPayer, otherOffice, untilOn},
    officialId: row && can(ability, 'read', 'Official', row) ? row.id : null,
    name: row ? fullName(row) : '',
    contractNumber: parseRenewalDetails(line)?.contractNumber ?? null,
    authority: granted && {
      office: granted.office,
      position: granted.position,
      matters: granted.matters,
      limit: output.toBaht(granted.limit),
      agencies: granted.agencies,
    },
    ...(row &&
      can(ability, 'read', 'Official', row, 'salary') && {
        toSalary: output.toBaht(line.toSalary),
        specialPay: output.toBaht(parseIncreaseFigures(line)?.specialPay || null),
      }),
  }
}

const order = z
  .object({
    ...orderItem.shape,
    secret: z.boolean().describe('It is classified.'),
    signedByName: text.nullable().describe('Who signed it; null until that is recorded.'),
    signedByPost: text.nullable().describe('The position of the signer; null until that is recorded.'),
    preamble: text.nullable().describe('Its reason, without pay that the reader may not see; null without one.'),
    cites: stated('The law or delegation on which it rests'),
    resolutionCited: stated('The resolution that it follows, in words'),
    correctsOrderId: output.id.nullable().describe('The order that it corrects or cancels, if the reader may see it.'),
    undoneByOrderId: output.id.nullable().describe('The order that corrects or cancels it, if the reader may see it.'),
    lines: z.array(orderLine).describe('All the officials in it.'),
  })
  .meta({id: 'Order'})

async function readOrder(request: ApiRequest, id: string): Promise<z.output<typeof order>> {
  const {deps, ability} = request
  const {db} = deps
  const row = orNotFound(await orders.one(db, ability, id))
  const keepIfReadable = async (other?: string | null) => (other && (await orders.one(db, ability, other))?.id) ?? null
  const lines = await listOrderLines(db, id)
  const officialIds = lines.map(({officialId}) => officialId)
  const people = await officialsByIds(db, officialIds)
  const {signedByName, signedByPost, cites, resolutionCited} = row
  return {
    ...(await loadOrderPresenter(request, [row]))(row),
    ...{secret: row.secret === 1, signedByName, signedByPost, cites, resolutionCited},
    preamble: (await redactOrderPreamble(db, ability, row)) ?? null,
    correctsOrderId: await keepIfReadable(row.correctsOrderId),
    undoneByOrderId: await keepIfReadable((await findUndoingOrders(db, [row])).get(id)?.id),
    lines: lines.map((line) => presentLine(line, people.get(line.officialId), ability)),
  }
}

const optionalText = (max: number) => input.text(max).nullish()

const lineFields = {
  officialId: input.id
    .nullish()
    .describe('The official whom it names. The fields after this are that official’s line.'),
  toUnitId: input.id.nullish(),
  toPositionTitle: optionalText(200),
  toPositionNumber: optionalText(60),
  toPositionType: input.choice(positionTypes).nullish(),
  toPositionLevel: input.choice(positionLevels).nullish(),
  toDepartment: optionalText(200),
  toRegisterKeeper: optionalText(200),
  toPayer: optionalText(200),
  otherOffice: optionalText(200).describe('For a move out of or into the province.'),
  toSalary: input.money.nullish().describe('The new monthly salary in baht.'),
  untilOn: input.date.nullish().describe('The last day of a secondment, contract or authority.'),
  consent: input.boolean.nullish().describe('The official has consented in writing to a move to a lower level.'),
  submittedOn: input.date.nullish().describe('When the letter of resignation arrived.'),
  politicalOrElection: input.boolean.nullish().describe('The official resigns for a political office or an election.'),
  heldDays: input.integer(0, 9999).nullish().describe('The days by which the resignation was postponed.'),
  contractNumber: optionalText(60).describe('For a renewal.'),
  office: input.choice(approverOffices, 'decision.office').nullish().describe('For an order to act or a delegation.'),
  position: optionalText(200).describe('With `office`: the position under which the official signs.'),
  matters: input.list(input.text(100)).nullish().describe('With `office`: the kinds of document that it covers.'),
  limit: input.money.nullish().describe('With `office`: the highest amount in baht.'),
  agencies: input.list(input.id).nullish().describe('With `office`: the agencies that it covers.'),
}

const draftOrder = formOperation({
  path: ordersPath,
  summary: 'Draft an order about one official, or a correction or cancellation',
  body: {
    kind: input.choice(orderKinds, 'order.kind'),
    subject: input.text(200),
    effectiveOn: input.date,
    preamble: optionalText(2000).describe('The reason, which is its first paragraph.'),
    cites: optionalText(2000).describe('The law or delegation on which it rests.'),
    delegationCited: input.boolean.nullish().describe('`cites` names the delegation that empowers the signer.'),
    secret: input.boolean.nullish(),
    correctsOrderId: input.id.nullish().describe('Needed for the kinds `correct` and `cancel`.'),
    copyOriginal: input.boolean.nullish().describe('Starts a correction as a copy of the original, and not empty.'),
    ...lineFields,
  },
  creates: true,
  answer: order,
  // The form cannot be opened for an official whom it does not offer.
  async form({deps, ability}, {officialId}) {
    const isChecked = typeof officialId === 'string' && officialId !== '' && canSome(ability, 'draft', 'Order')
    if (isChecked && !(await findOfficialForOrder(deps.db, ability, officialId)))
      throw invalidField('officialId', 'api.unknown.value')
    return ordersPath
  },
  // The form proposes a copy and a resolution to cite. A program has seen neither proposal.
  toForm: (body) => ({...body, copyOriginal: body.copyOriginal ?? false, resolutionId: null}),
  check: ({kind, copyOriginal}) =>
    copyOriginal && kind && kind !== 'correct'
      ? [{field: 'copyOriginal', message: {key: 'api.onlyWith', values: {other: 'kind', values: 'correct'}}}]
      : [],
  present: (request, {id}) => readOrder(request, id),
})

export const orderOperations = [
  draftOrder,
  readOperation({
    path: `${ordersPath}/:id`,
    summary: 'An order with its lines',
    answer: order,
    read: (request) => readOrder(request, request.param('id')),
  }),
]
