// The agencies an audit unit can audit: all units of the province's tree, from the personnel records.

import {cached, type Reader} from '#core'
import {unitDirectory} from '#modules/personnel'
import {fiscalYearEnd} from '#thai'
import type {Option} from '#web'
import {buildFieldError} from '#web/fields'
import {maxAuditedAgencies} from './fieldwork/agency/engagement-agency.ts'

/**
 * A unit that can be audited: an office, or a work group (a subdivision of an office). A work group's `name` includes
 * its office's name, and `plainName` does not. `officeId` is the id of the office itself, or of the office to which the
 * work group belongs.
 */
export type Agency = {
  id: string
  name: string
  plainName: string
  closedOn: string | null
  officeId: string
  ofProvincialOffice: boolean
  isDistrict: boolean
}

type CachedAgencies = {list: Agency[]; byId: ReadonlyMap<string, Agency>; auditUnitIds: string[]}

const loadAgencyCache = cached(async (db): Promise<CachedAgencies> => {
  const directory = await unitDirectory(db)
  const list = [...directory.values()].map(({id, label, name, kind, closedOn, officeId}) => ({
    id,
    name: label,
    plainName: name,
    closedOn,
    officeId,
    ofProvincialOffice: directory.get(officeId)?.kind === 'provincial-office',
    isDistrict: kind === 'district-office',
  }))
  const auditUnitIds = [...directory.values()].flatMap(({id, kind}) => (kind === 'audit-unit' ? [id] : []))
  return {list, byId: new Map(list.map((agency) => [agency.id, agency])), auditUnitIds}
})

/**
 * Lists all auditable agencies in the order of the unit directory. The name of a work group (a subdivision of an
 * office) includes its office's name.
 */
export const listAuditableAgencies = async (db: Reader): Promise<Agency[]> => (await loadAgencyCache(db)).list

export const agenciesById = async (db: Reader): Promise<ReadonlyMap<string, Agency>> => (await loadAgencyCache(db)).byId

/** The agencies by id, under the names that they had at the end of a fiscal year. */
export const loadAgenciesOfYear = cached(async (db: Reader, year: number): Promise<ReadonlyMap<string, Agency>> => {
  const then = await unitDirectory(db, fiscalYearEnd(year))
  return new Map(
    (await listAuditableAgencies(db)).map((agency) => {
      const unit = then.get(agency.id)
      return [agency.id, unit ? {...agency, name: unit.label, plainName: unit.name} : agency]
    }),
  )
})

/** All internal audit units, including closed ones. */
export const auditUnitIds = async (db: Reader): Promise<string[]> => (await loadAgencyCache(db)).auditUnitIds

/** The agencies a form offers: the open ones, and the one that is selected already. */
export const agencyOptions = (all: readonly Agency[], current: string | null = null): Option[] =>
  all.filter(({id, closedOn}) => closedOn === null || id === current).map(({id, name}) => ({value: id, label: name}))

/** Checks the agencies that are added to the `count` agencies of an audit. */
export async function validateFurtherAgencies(db: Reader, field: string, ids: readonly string[], count: number) {
  const known = await agenciesById(db)
  if (ids.length + count > maxAuditedAgencies)
    return [buildFieldError(field, 'engagementAgency.problem.tooMany', {max: maxAuditedAgencies})]
  if (ids.some((id) => !known.has(id))) return [buildFieldError(field, 'form.choiceUnknown')]
  return ids.some((id) => known.get(id)?.closedOn) ? [buildFieldError(field, 'audit.problem.agencyClosed')] : []
}

/**
 * The choices of the agencies that are audited together: the open offices and the `current` agencies. District offices
 * come first, because most rounds visit them.
 */
export const listRoundAgencyOptions = (all: readonly Agency[], current: readonly string[]): Option[] =>
  all
    .filter(({id, closedOn, officeId}) => current.includes(id) || (closedOn === null && id === officeId))
    .toSorted((one, other) => Number(other.isDistrict) - Number(one.isDistrict))
    .map(({id, name}) => ({value: id, label: name}))
