import {field, type Input, type VersionedInput} from '#web'
import {changeOrCorrectionOptions} from '../fields.ts'
import {unitKinds} from './unit.ts'

const name = field.text(255, {label: 'personnel.unit.name'})
const abbreviation = field.text(255, {label: 'personnel.unit.abbreviation', optional: true, width: 'medium'})
const ministry = field.text(255, {label: 'personnel.unit.ministry'})
export const unitChangeDateField = field.date({label: 'personnel.unit.since', help: 'personnel.unit.sinceHelp'})

/** The unit types that a user can create in the form. A province is created only by importing its table of units. */
const kindsToOpen = unitKinds.filter((kind) => kind !== 'province')

export const unitMoveFields = {
  parentId: field.reference({label: 'personnel.unit.belongsTo'}),
  reportsToId: field.reference({
    label: 'personnel.unit.reportsTo',
    help: 'personnel.unit.reportsToHelp',
    optional: true,
    blank: 'personnel.unit.reportsToParent',
  }),
  since: unitChangeDateField,
}

export const newUnitFields = {
  name,
  abbreviation,
  kind: field.radios(kindsToOpen, 'personnel.unit.kinds', {label: 'personnel.unit.kind'}),
  ministry,
  ...unitMoveFields,
}

/**
 * The fields for renaming a unit. `manner` is `change` if the new name applies from a date, or `correction` if the old
 * name was a mistake.
 */
export const unitRenameFields = {
  name,
  abbreviation,
  ministry,
  manner: field.radios(['change', 'correction'], 'personnel.unit.manner', {
    label: 'personnel.unit.mannerLabel',
    options: changeOrCorrectionOptions('personnel.unit'),
  }),
  since: field.date({label: 'personnel.unit.since', help: 'personnel.unit.sinceNamingHelp', optional: true}),
}

export type NewUnit = Input<typeof newUnitFields>
export type UnitRenameInput = VersionedInput<typeof unitRenameFields>
export type UnitMoveInput = VersionedInput<typeof unitMoveFields>
