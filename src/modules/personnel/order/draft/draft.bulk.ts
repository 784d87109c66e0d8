// Drafts one order for the officials who are ticked in a list.
import {can, canSome, mapInBatches, type Translate} from '#core'
import {forbidden, type Message, newId, pluckIds} from '#lib'
import {type BulkContext, defineBulkAction} from '#services/lists'
import {addDays, type Day} from '#thai'
import {type Field, field, type Input} from '#web'
import {loadContractEntries} from '../../entry/entry.store.ts'
import {loadCivilServantCareers} from '../../movement/eligibility.store.ts'
import {createEligibilityFinder, promotionTimeRuleId} from '../../movement/eligibility.ts'
import {onOfficials, type SelectedOfficial} from '../../official/official.bulk.ts'
import {buildLevelOptions} from '../../position/level-options.ts'
import {nextLevelOf} from '../../position/position-level.ts'
import {loadPersonnelRuleParameters} from '../../probation/probation.ts'
import {unitDirectory} from '../../unit/unit-directory.ts'
import {type AnnexField, getAnnexColumnsForAction} from '../annex/annex.ts'
import {
  contractRenewalLineFields,
  orderLineFields,
  validateLineTypeAndLevel,
  validateNeededLineFields,
} from '../line/line.fields.ts'
import {describeOrderLine, planOrderLines} from '../line/line.plan.ts'
import {blankOrderLine, type OrderLineInput} from '../line/line.ts'
import {findPendingOrdersByOfficial} from '../list/list.store.ts'
import {lockDraftOrder} from '../order.actions.ts'
import {findProvinceForDraftingOrders, insertOrderLines, orders} from '../order.store.ts'
import {type OrderAction, orderActions, orderPath, ordersPath} from '../order.ts'
import {buildRenewalOrderLine} from '../renewal/renewal.ts'
import type {OrderTable} from '../tables.ts'
import {draftOrder} from './draft.actions.ts'
import {orderHeadingFields, pickOrderHeadingValues, proposedSubjectField} from './draft.fields.ts'
import {buildHeadingWidgets, proposeOrderHeading} from './draft.proposal.ts'

/** An order that grants authority has no annex, because each of its entries is different. */
const kinds = orderActions.filter(getAnnexColumnsForAction)

const hasColumn = (kind: unknown, name: string): boolean =>
  kinds.some((each) => each === kind && name in (getAnnexColumnsForAction(each)?.headings ?? {}))

const showForItsKinds = <F extends Partial<Record<AnnexField, Field>>>(fields: F) =>
  Object.fromEntries(
    Object.entries(fields).map(([name, {widget, schema}]) => [
      name,
      {schema, widget: {...widget, shownIf: {field: 'kind', is: kinds.filter((kind) => hasColumn(kind, name))}}},
    ]),
  ) as unknown as F

const {otherOffice, toUnitId, toPositionTitle, toPositionType, toPositionLevel, untilOn} = orderLineFields
const {toDepartment, toRegisterKeeper, toPayer, toPositionNumber, toSalary} = orderLineFields
const {effectiveOn, preamble, cites, delegationCited, secret} = orderHeadingFields

const sharedLineFields = showForItsKinds({
  ...{toPositionLevel, toPositionType, toUnitId, toPositionTitle, otherOffice},
  ...{toDepartment, toRegisterKeeper, toPayer, untilOn},
})
const fields = {
  kind: field.select(kinds, 'order.kind', {label: 'order.kindTitle'}),
  effectiveOn,
  subject: proposedSubjectField,
  ...sharedLineFields,
  ...{preamble, cites, delegationCited, secret},
}
const rowFields = {toPositionNumber, toSalary, contractNumber: contractRenewalLineFields.contractNumber}

/** A field that the order's type hides is still sent, and is ignored. */
const pickFieldsOfKind = <T extends object>(kind: unknown, values: T) =>
  Object.fromEntries(Object.entries(values).filter(([name]) => hasColumn(kind, name))) as Partial<T>

type Entered = Partial<Input<typeof sharedLineFields & typeof rowFields>>

function buildLineInput(kind: OrderAction, official: SelectedOfficial, entered: Entered): OrderLineInput {
  const {contractNumber = null, ...values} = pickFieldsOfKind(kind, entered)
  const line = {...blankOrderLine(official.id), ...values}
  if (kind === 'renew') return buildRenewalOrderLine({...line, untilOn: line.untilOn ?? '', contractNumber})
  const isNextLevel = kind === 'promote' && line.toPositionLevel === null && line.toPositionType === null
  return isNextLevel ? {...line, toPositionLevel: nextLevelOf(official)} : line
}

const translateAll = (messages: readonly Message[], t: Translate) => messages.map(({key, values}) => t(key, values))

/** Finds the officials who have not served long enough in their level on the day of a promotion. */
async function findEarlyPromotions({deps, db, today}: BulkContext, day: Day): Promise<Set<string>> {
  const findEligibility = createEligibilityFinder(
    await loadPersonnelRuleParameters({...deps, db}, promotionTimeRuleId),
    day,
  )
  const careers = await loadCivilServantCareers(db, today, day)
  const early = await mapInBatches(careers, (career) => (findEligibility(career)?.state === 'not-yet' ? career.id : []))
  return new Set(early.flat())
}

/** Lists the day on which an order of this kind is due for each official, if the file says so. */
async function listDueDates({db}: BulkContext, kind: OrderAction, officials: readonly SelectedOfficial[]) {
  if (kind === 'retire') return officials.map(({retiresOn}) => retiresOn)
  if (kind !== 'renew') return []
  const contracts = await loadContractEntries(db, pluckIds(officials))
  return officials.map(({id}) => contracts.get(id)?.at(-1)?.validTo).map((last) => last && addDays(last, 1))
}

function findSharedCategory(officials: readonly SelectedOfficial[]): string | undefined {
  const [only, another] = new Set(officials.map(({personnelType}) => personnelType))
  return another ? undefined : only
}

async function requireProvince({db, ability}: BulkContext) {
  const province = await findProvinceForDraftingOrders(db, ability)
  if (!province) throw forbidden()
  return province
}

export const draftOrderForOfficials = defineBulkAction<SelectedOfficial, typeof fields, typeof rowFields>({
  ...onOfficials,
  path: `${ordersPath}/selection`,
  messages: 'order.bulk',
  allows: (ability) => canSome(ability, 'draft', 'Order'),
  fields,
  rowFields: ({kind}) => pickFieldsOfKind(kind, rowFields),
  async widgets(context, officials) {
    const {db, t} = context
    const province = await requireProvince(context)
    const open = [...(await unitDirectory(db)).values()].filter(({closedOn}) => closedOn === null)
    return {
      ...(await buildHeadingWidgets(db, province.id, kinds, {personnelType: findSharedCategory(officials)}, t)),
      toUnitId: {options: open.map(({id, label}) => ({value: id, label}))},
      untilOn: {optional: false, help: 'order.bulk.untilHelp'},
      toPositionLevel: {help: 'order.bulk.levelHelp', options: buildLevelOptions('toPositionType')},
    }
  },
  async suggest(context, officials, {orderKind}) {
    const kind = kinds.find((each) => each === orderKind)
    if (!kind) return {}
    const about = {kind, personnelType: findSharedCategory(officials)}
    const {subject, cites} = await proposeOrderHeading(context.db, (await requireProvince(context)).id, about)
    const [day, ...otherDays] = new Set(await listDueDates(context, kind, officials))
    return {kind, subject, cites, effectiveOn: otherDays.length === 0 ? day : undefined}
  },
  check: ({kind, ...input}) => [
    ...validateLineTypeAndLevel(pickFieldsOfKind(kind, input)),
    // The other needed values can differ between officials, so their absence is reported for each of them.
    ...validateNeededLineFields(kind === 'renew' ? 'second' : kind, input).filter(
      (problem) => problem.field === 'untilOn' || problem.field === 'otherOffice',
    ),
  ],
  async plan(context, officials, input, rowInputOf) {
    const {db, ability, t} = context
    const {kind} = input
    const province = await requireProvince(context)
    const about = {kind, personnelType: findSharedCategory(officials)}
    const cites = input.cites ?? (await proposeOrderHeading(db, province.id, about)).cites
    const heading = {
      ...about,
      ...pickOrderHeadingValues({...input, subject: input.subject ?? '', correctsOrderId: null}),
    }
    const unsaved = {id: newId(), unitId: province.id, origin: 'own', state: 'draft', issued: 0, secret: 0}
    const absent = {salaryRoundId: null, correctsOrderId: null, appliedAt: null}
    const order = {
      kind,
      cites,
      subject: heading.subject,
      effectiveOn: input.effectiveOn,
      ...unsaved,
      ...absent,
    } as OrderTable
    const inputs = await mapInBatches(officials, (row) => buildLineInput(kind, row, {...input, ...rowInputOf(row.id)}))
    const planned = await planOrderLines(context, order, [], inputs)
    const pending = await findPendingOrdersByOfficial(db, ability, pluckIds(officials), [kind])
    const early = kind === 'promote' ? await findEarlyPromotions(context, input.effectiveOn) : null
    const directory = await unitDirectory(db)
    const outcomes = await mapInBatches(planned, ({line, fieldProblems, problems, warning}, at) => {
      const refusals = [
        ...(can(ability, 'correct', 'Official', officials[at] ?? {}) ? [] : [{key: 'refusal.forbidden'}]),
        ...fieldProblems.map(({message}) => message),
        ...problems,
        ...(kind === 'instate' && line.toSalary === null ? [{key: 'order.problem.salaryMissing'}] : []),
      ]
      const warnings = [
        ...(pending.has(line.officialId) ? [{key: 'order.bulk.pending'}] : []),
        ...(early?.has(line.officialId) ? [{key: 'order.bulk.early'}] : []),
        ...(warning?.messages ?? []),
      ]
      return {
        id: line.officialId,
        change: t('order.bulk.change', {what: describeOrderLine(line, directory, t), day: input.effectiveOn}),
        warnings: translateAll(warnings, t),
        refusals: translateAll(refusals, t),
      }
    })
    return {
      outcomes,
      async write(tx) {
        const orderId = await draftOrder(tx, province.id, province.name, heading)
        const accepted = planned.filter((_, at) => outcomes[at]?.refusals.length === 0)
        await insertOrderLines(
          tx.db,
          accepted.map(({line}, at) => ({...line, orderId, place: at + 1})),
        )
        orders.tell(tx, await lockDraftOrder(tx, orderId), 'lines-added', {after: {lines: accepted.length}})
        return orderPath(orderId)
      },
    }
  },
})
