// The fields of the form that seats several members. It has one row for each seat that can still be filled.
import {z} from 'zod'
import {field, type Input, rowField} from '#web'
import {buildFieldError} from '#web/fields'
import type {CommitteeRequirements} from './committee-kind.ts'
import {termFields} from './member.fields.ts'
import {exOfficioOffices} from './member.ts'

/** The number of rows for a capacity whose number the law leaves open. The form can be filled in again for more. */
const countOpenRows = (capacity: string): number => (capacity === 'member' ? 10 : 2)

/** Lists the keys of the rows, such as `expert_2`. `taken` holds the capacity of each occupied seat. */
export const listSeatRowKeys = ({seats}: CommitteeRequirements, taken: readonly string[]): string[] =>
  seats.flatMap(({capacity, most}) => {
    const have = taken.filter((each) => each === capacity).length
    const length = most === null ? countOpenRows(capacity) : Math.max(0, most - have)
    return Array.from({length}, (_, at) => `${capacity}_${have + at + 1}`)
  })

export const capacityOfRow = (key: string): string => key.split('_')[0] ?? ''

/** Builds a row's fields. Those that do not apply to its capacity are hidden and have no value. */
function rowFields(capacity: string, expertFields: readonly string[], hasInspector: boolean) {
  const onlyIf = <T>(applies: boolean, own: ReturnType<typeof field.custom<T>>) =>
    applies
      ? field.asRemovableField(own)
      : field.hidden<T | null>(
          z
            .unknown()
            .optional()
            .transform(() => null),
        )
  const isExpert = capacity === 'expert' && expertFields.length > 0
  const suggestions = exOfficioOffices.map(({name}) => name)
  return {
    name: field.text(255, {label: `committee.capacity.${capacity}`, optional: true, suggestions}),
    post: field.text(255, {label: 'committee.outsiderPost', optional: true}),
    inspector: onlyIf(capacity === 'chair' && hasInspector, field.yesNo({label: 'committee.inspector'})),
    fields: onlyIf(isExpert, field.checkboxes(expertFields, 'committee.field', {label: 'committee.fields'})),
    otherCommittees: onlyIf(isExpert, field.integer(0, 99, {label: 'committee.otherCommittees', optional: true})),
    localExecutive: onlyIf(
      capacity === 'local-council',
      field.radios(['yes', 'no'], 'layout', {label: 'committee.localExecutive', optional: true}),
    ),
  }
}

export const seatRows = (keys: readonly string[], expertFields: readonly string[], hasInspector = false) =>
  field.rows({keys, fieldsOf: (key) => rowFields(capacityOfRow(key), expertFields, hasInspector)})

export const seatingFields = {
  rows: seatRows([], []),
  ...termFields,
  invite: field.checkbox({label: 'committee.invite', help: 'committee.inviteHelp'}),
}
export type SeatingInput = Input<typeof seatingFields>

/** Requires a name beside any other entry of a row, an expert's fields, and one member unless members are invited. */
export function validateSeatRows({rows = [], invite}: Partial<SeatingInput>) {
  const required = (name: string, key: string) => buildFieldError(rowField(name, key), 'form.required')
  if (!invite && rows[0] && rows.every(({name}) => name === null)) return [required('name', rows[0].key)]
  return rows.flatMap(({key, name, post, fields}) => {
    if (name === null) return post || fields?.length ? [required('name', key)] : []
    return fields?.length === 0 ? [required('fields', key)] : []
  })
}
