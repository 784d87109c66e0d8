import {field, type Input, type Versioned} from '#web'
import {mannerOptions} from '../fields.ts'
import {unitKinds} from './unit.ts'

const name = field.text(255, {label: 'personnel.unit.name'})
const abbreviation = field.text(255, {label: 'personnel.unit.abbreviation', optional: true, width: 'medium'})
const ministry = field.text(255, {label: 'personnel.unit.ministry'})
export const since = field.date({label: 'personnel.unit.since', help: 'personnel.unit.sinceHelp'})

/** Provinces cannot be opened by hand, because they come with their table of units. */
const kindsToOpen = unitKinds.filter((kind) => kind !== 'province')

export const placingFields = {
  parentId: field.reference({label: 'personnel.unit.belongsTo'}),
  reportsToId: field.reference({
    label: 'personnel.unit.reportsTo',
    help: 'personnel.unit.reportsToHelp',
    optional: true,
    blank: 'personnel.unit.reportsToParent',
  }),
  since,
}

export const newUnitFields = {
  name,
  abbreviation,
  kind: field.radios(kindsToOpen, 'personnel.unit.kinds', {label: 'personnel.unit.kind'}),
  ministry,
  ...placingFields,
}

/** `change`: the unit has a new name from a day on. `correction`: the old name was a mistake. */
export const namingFields = {
  name,
  abbreviation,
  ministry,
  manner: field.radios(['change', 'correction'], 'personnel.unit.manner', {
    label: 'personnel.unit.mannerLabel',
    options: mannerOptions('personnel.unit'),
  }),
  since: field.date({label: 'personnel.unit.since', help: 'personnel.unit.sinceNamingHelp', optional: true}),
}

export type NewUnit = Input<typeof newUnitFields>
export type UnitNaming = Versioned<typeof namingFields>
export type UnitPlacing = Versioned<typeof placingFields>
