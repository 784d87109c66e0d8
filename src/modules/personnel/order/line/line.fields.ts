// Form fields for an order entry. Acting orders and contract renewals have their own sets of fields.

import {approverOffices} from '#core'
import {field, type Input, type Option, toUntranslatedOptions} from '#web'
import {
  buildFieldError,
  multipleChoiceSchema,
  optionalCheckboxValuesSchema,
  optionalChoice,
  optionalIdentifierNumber,
} from '#web/fields'
import {civilServant} from '../../official/official.ts'
import {buildLevelOptions} from '../../position/level-options.ts'
import {isLevelOfPositionType, nextLevelOf, positionLevels, positionTypes} from '../../position/position-level.ts'
import {appointmentFactFields, resignationFactFields} from '../facts/facts.fields.ts'
import {actionsNeedingPlace, historiesChangedByOrderAction, isCrossProvinceMove, type OrderAction} from '../order.ts'

const officialId = field.reference({label: 'order.line.official'})

const optional = (name: string) => ({label: `order.line.${name}`, optional: true}) as const
const belonging = (name: string) => field.text(200, {...optional(name), help: 'order.line.belongingHelp'})
const oneOf = <V extends string>(name: string, values: readonly V[]) =>
  field.custom({kind: 'select', ...optional(name), options: toUntranslatedOptions(values)}, optionalChoice(values))

export const orderLineFields = {
  officialId,
  otherOffice: field.text(200, {...optional('otherOffice'), help: 'order.line.otherOfficeHelp'}),
  toUnitId: field.reference(optional('toUnitId')),
  toPositionTitle: field.text(200, optional('toPositionTitle')),
  toPositionNumber: field.withSchema(field.text(60, optional('toPositionNumber')), optionalIdentifierNumber(60)),
  toPositionType: oneOf('toPositionType', positionTypes),
  toPositionLevel: oneOf('toPositionLevel', positionLevels),
  toDepartment: belonging('toDepartment'),
  toRegisterKeeper: belonging('toRegisterKeeper'),
  toPayer: belonging('toPayer'),
  toSalary: field.money({}, optional('toSalary')),
  untilOn: field.date({...optional('untilOn'), help: 'order.line.untilHelp'}),
  consent: appointmentFactFields.consent,
  ...resignationFactFields,
}

export const validateLineTypeAndLevel = ({
  toPositionType: type,
  toPositionLevel: level,
}: Partial<Pick<Input<typeof orderLineFields>, 'toPositionType' | 'toPositionLevel'>>) =>
  type && level && !isLevelOfPositionType(level, type)
    ? [buildFieldError('toPositionLevel', 'order.problem.levelOfOtherType', {level, type})]
    : []

const neededFields: Partial<Record<OrderAction, keyof typeof orderLineFields>> = {
  instate: 'toSalary',
  salary: 'toSalary',
  promote: 'toPositionLevel',
  second: 'untilOn',
  'move-out': 'otherOffice',
}

/** Reports the empty fields without which an entry with this action cannot take effect. */
export function validateNeededLineFields(action: OrderAction | null | undefined, input: Record<string, unknown>) {
  if (!action) return []
  const needed = neededFields[action]
  const hasPlace = input.toUnitId || input.toPositionTitle || input.toPositionNumber
  return [
    ...(needed && input[needed] === null ? [buildFieldError(needed, 'form.required')] : []),
    ...(actionsNeedingPlace.includes(action) && !hasPlace
      ? [buildFieldError('toUnitId', 'order.problem.placeMissing')]
      : []),
  ]
}

/** Hides the entry fields that do not apply to the order's action or, if it is known, to the entry's official. */
export function orderLineWidgets(
  action: OrderAction | null,
  units: readonly Option[],
  official?: {personnelType: string} & Parameters<typeof nextLevelOf>[0],
) {
  const kinds = action === null ? [] : historiesChangedByOrderAction[action]
  const only = (isShown: boolean, ...names: (keyof typeof orderLineFields)[]) =>
    Object.fromEntries(isShown ? [] : names.map((name) => [name, null]))
  const needed = action && neededFields[action]
  return {
    toUnitId: {options: units},
    ...only(isCrossProvinceMove(action), 'otherOffice'),
    ...(needed && {[needed]: {optional: false}}),
    toPositionLevel: {
      options: buildLevelOptions('toPositionType', official?.positionType),
      optional: needed !== 'toPositionLevel',
      initial: (action === 'promote' && official && nextLevelOf(official)) || undefined,
    },
    ...only(
      !official || official.personnelType === civilServant || action === 'promote',
      'toPositionType',
      'toPositionLevel',
    ),
    ...only(
      kinds.includes('posting'),
      'toUnitId',
      'toPositionTitle',
      'toPositionNumber',
      'toPositionType',
      'toPositionLevel',
      'consent',
    ),
    ...only(action === 'transfer' || action === 'move-in', 'toDepartment', 'toRegisterKeeper', 'toPayer'),
    ...(isCrossProvinceMove(action) && {toDepartment: {help: 'order.line.transferHelp'}}),
    ...only(kinds.includes('salary'), 'toSalary'),
    ...only(action === 'second', 'untilOn'),
    ...only(action === 'resign', 'submittedOn', 'politicalOrElection', 'heldDays'),
  }
}

const mandate = (name: string) => ({label: `mandate.${name}`, help: `mandate.${name}Help`})

/**
 * The fields of an acting or delegation entry: who acts, for which office, with what limits and until when. `matters`
 * lists all document types.
 */
export const buildActingOrderLineFields = (matters: readonly string[]) => ({
  officialId,
  office: field.radios(approverOffices.toReversed(), 'decision.office', mandate('office')),
  toUnitId: field.reference({label: 'order.acting.toUnitId', help: 'mandate.unitHelp'}),
  position: field.text(200, mandate('position')),
  untilOn: field.date({label: 'order.acting.untilOn', help: 'order.acting.untilHelp', optional: true}),
  matters: field.custom({kind: 'checkboxes', ...mandate('matters'), optional: true}, multipleChoiceSchema(matters)),
  limit: field.money({}, {...mandate('limit'), optional: true}),
  agencies: field.custom({kind: 'checkboxes', ...mandate('agencies'), optional: true}, optionalCheckboxValuesSchema()),
  consent: appointmentFactFields.consent,
})

/** The fields of a contract renewal entry: the employee, the end date and the contract number. */
export const contractRenewalLineFields = {
  officialId,
  untilOn: field.date({label: 'order.renewal.untilOn'}),
  contractNumber: field.text(60, {
    label: 'order.renewal.contractNumber',
    help: 'order.renewal.contractNumberHelp',
    optional: true,
  }),
}

const {office, toUnitId, position, matters, limit, agencies} = buildActingOrderLineFields([])

/** The entry fields of all order types together, in a sequence that suits every type's form. */
export const allOrderLineFields = {
  ...{officialId, office, toUnitId, position},
  ...orderLineFields,
  officialId: field.asRemovableField(officialId),
  ...{contractNumber: contractRenewalLineFields.contractNumber, matters, limit, agencies},
}
