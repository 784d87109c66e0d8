import {field, type Input, type VersionedInput} from '#web'
import {requiredChoice} from '#web/fields'
import {placeOptions} from '../entry/entry.fields.ts'
import {pictureFields} from '../field/pictures.ts'
import type {CentreLists} from '../option-lists.ts'
import {deriveServiceFormKey, type OutingTable} from './outing.ts'

const maxPeople = 100_000

/**
 * Builds the select field for an outing's location. Each value is a district and a subdistrict, separated by a space.
 */
export function outingPlaceField(places: CentreLists['places'], own?: OutingTable) {
  const listed = places.flatMap(({district, subdistricts}) => subdistricts.map((name) => `${district} ${name}`))
  const keys = [...new Set([...listed, ...(own ? [`${own.district} ${own.subdistrict}`] : [])])]
  return field.custom(
    {kind: 'select', label: 'outing.field.subdistrict', options: placeOptions(keys)},
    requiredChoice(keys),
  )
}

export const outingPlanFields = {
  onDay: field.plannedDay(),
  place: outingPlaceField([]),
  villages: field.text(240, {help: true}),
  officers: field.textarea(4000, {help: true}),
}
export type OutingPlanInput = Input<typeof outingPlanFields>

export const outingCancellationFields = {why: field.textarea(2000, {rows: 3})}
export type OutingCancellationInput = VersionedInput<typeof outingCancellationFields>

export const outingPostponementFields = {onDay: field.plannedDay(), ...outingCancellationFields}
export type OutingPostponementInput = VersionedInput<typeof outingPostponementFields>

export function buildServiceCountFields(services: readonly string[]) {
  const byKey = new Map(services.map((service) => [deriveServiceFormKey(service), service]))
  return field.rows({
    keys: [...byKey.keys()],
    fieldsOf: (key) => ({
      count: field.integer(0, maxPeople, {
        label: 'outing.count',
        values: {service: byKey.get(key) ?? ''},
        optional: true,
      }),
    }),
    nameOf: (_, key) => `served-${key}`,
  })
}

export const outingResultFields = {
  people: field.integer(0, maxPeople, {help: true}),
  served: buildServiceCountFields([]),
  remarks: field.textarea(8000, {help: true, optional: true}),
  ...pictureFields,
}
export type OutingResultInput = VersionedInput<typeof outingResultFields>
