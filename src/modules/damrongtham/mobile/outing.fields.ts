import {field, type Input, type Versioned} from '#web'
import {choice} from '#web/fields'
import {placeOptions} from '../entry/entry.fields.ts'
import {pictureFields} from '../field/pictures.ts'
import type {Lists} from '../lists.ts'
import {type OutingTable, serviceKey} from './outing.ts'

const mostPeople = 100_000

/**
 * Builds the select field for an outing's location. Each value is a district and a subdistrict, separated by a space.
 */
export function placeField(places: Lists['places'], own?: OutingTable) {
  const listed = places.flatMap(({district, subdistricts}) => subdistricts.map((name) => `${district} ${name}`))
  const keys = [...new Set([...listed, ...(own ? [`${own.district} ${own.subdistrict}`] : [])])]
  return field.custom({kind: 'select', label: 'outing.field.subdistrict', options: placeOptions(keys)}, choice(keys))
}

export const planFields = {
  onDay: field.plannedDay(),
  place: placeField([]),
  villages: field.text(240, {help: true}),
  officers: field.textarea(4000, {help: true}),
}
export type PlanInput = Input<typeof planFields>

export const cancellationFields = {why: field.textarea(2000, {rows: 3})}
export type CancellationInput = Versioned<typeof cancellationFields>

export const postponementFields = {onDay: field.plannedDay(), ...cancellationFields}
export type PostponementInput = Versioned<typeof postponementFields>

export function servedRows(services: readonly string[]) {
  const byKey = new Map(services.map((service) => [serviceKey(service), service]))
  return field.rows({
    keys: [...byKey.keys()],
    fieldsOf: (key) => ({
      count: field.integer(0, mostPeople, {
        label: 'outing.count',
        values: {service: byKey.get(key) ?? ''},
        optional: true,
      }),
    }),
    nameOf: (_, key) => `served-${key}`,
  })
}

export const resultFields = {
  people: field.integer(0, mostPeople, {help: true}),
  served: servedRows([]),
  remarks: field.textarea(8000, {help: true, optional: true}),
  ...pictureFields,
}
export type ResultInput = Versioned<typeof resultFields>
