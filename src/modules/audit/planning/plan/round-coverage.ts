// A round names the auditable area of its first agency only. At each further agency it covers the area of the same name.

import type {Json} from '#lib'
import type {Agency} from '../../agencies.ts'
import {shortenAgencyName} from '../../fieldwork/agency/engagement-agency.ts'
import {removeWhitespace} from '../universe/auditable.ts'
import {listPlanItemAgencyIds} from './annual-audit-plan.ts'

type NamedAtAgency = {name: string; agencyId: string}
type Agencies = ReadonlyMap<string, Pick<Agency, 'plainName'>>

/** Returns a name without spaces and without the name of its agency, which areas often include. */
function toSubject(agencies: Agencies, {name, agencyId}: NamedAtAgency): string {
  const agency = removeWhitespace(agencies.get(agencyId)?.plainName ?? '')
  return removeWhitespace(name).replace(agency, '').replace(shortenAgencyName(agency), '')
}

export const isSameSubject = (agencies: Agencies, one: NamedAtAgency, other: NamedAtAgency): boolean =>
  toSubject(agencies, one) === toSubject(agencies, other)

/** Whether a plan item covers an area at one of its further agencies. */
export const roundCoversArea = (
  agencies: Agencies,
  item: NamedAtAgency & {otherAgencyIds?: Json<string[]> | null},
  area: NamedAtAgency,
): boolean => listPlanItemAgencyIds(item).includes(area.agencyId, 1) && isSameSubject(agencies, item, area)
