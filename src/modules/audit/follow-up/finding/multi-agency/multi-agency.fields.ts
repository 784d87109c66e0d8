// The fields of a finding that is written once for several agencies.

import {field} from '#web'
import {findingFields} from '../finding.fields.ts'
import {buildFieldsByName, findingAmountFieldNames} from '../finding.ts'

const {
  agencyId: _agency,
  repeatOf: _repeat,
  ownCondition: _own,
  damage: _damage,
  wronglyPaid: _paid,
  toReturn: _owed,
  returned: _back,
  ...shared
} = findingFields

export const commonFindingFields = {
  ...shared,
  conditionFound: {
    ...shared.conditionFound,
    widget: {...shared.conditionFound.widget, help: 'commonFinding.help.conditionFound'},
  },
  owner: field.text(240, {help: 'commonFinding.help.owner', optional: true}),
}

/** Builds the amounts of one agency's finding. Their labels name the agency, so that an error can be found. */
export const buildAgencyAmountFields = (agency: string) =>
  buildFieldsByName(findingAmountFieldNames, (name) =>
    field.money(
      {zero: true},
      {label: 'commonFinding.ofAgency', values: {label: `finding.field.${name}`, agency}, optional: true},
    ),
  )

export const buildOwnConditionField = (agency: string) =>
  field.prose(8000, {
    label: 'commonFinding.ofAgency',
    values: {label: 'finding.field.ownCondition', agency},
    optional: true,
    rows: 2,
  })
