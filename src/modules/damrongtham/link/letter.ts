// The possible recipients of a referral letter, and how they are addressed.

import type {Deps, Reader} from '#core'
import type {Problem} from '#lib'
import {loadUnitDirectoryOnDate} from '#modules/personnel'
import {formatOfficePosition, loadOfficeNames} from '#services/signatures'
import type {Day} from '#thai'
import type {ReferralLetterInput} from './link.fields.ts'

export const referralRecipientUnitKinds = ['provincial-office', 'agency', 'district-office']

export const listRecipientAgencies = async (db: Reader, provinceId: string, today: Day) =>
  [...(await loadUnitDirectoryOnDate(db)).values()].filter(
    (unit) =>
      unit.provinceId === provinceId &&
      referralRecipientUnitKinds.includes(unit.kind) &&
      (unit.closedOn === null || unit.closedOn > today),
  )
type Agency = Awaited<ReturnType<typeof listRecipientAgencies>>[number]

/** Returns the title of an agency's head, which a letter uses as its addressee. */
export async function loadAgencyHeadTitle(deps: Deps, db: Reader, agencyId: string): Promise<string> {
  const names = await loadOfficeNames(deps, db, agencyId)
  const district = /^ที่(?:ทำการปกครอง|ว่าการ)(อำเภอ.+)$/.exec(names.unit)?.[1]
  return district ? `นาย${district}` : formatOfficePosition('unit-head', names)
}

/**
 * Resolves and validates the recipient: the selected agency, or an outside body entered by name. An entered name that
 * matches a registered agency resolves to that agency.
 */
export function resolveReferralRecipient(
  agencies: readonly Agency[],
  {agencyId, outside}: Pick<ReferralLetterInput, 'agencyId' | 'outside'>,
) {
  const agency = agencies.find(({id, name}) => (agencyId === null ? name === outside : id === agencyId))
  const problem = (field: string, key: string): Problem[] => [{field, message: {key}}]
  const problems = [
    ...(agencyId !== null && !agency ? problem('agencyId', 'link.problem.agencyGone') : []),
    ...(agencyId !== null && outside !== null ? problem('outside', 'link.problem.both') : []),
  ]
  const agencyName = agency?.name ?? outside
  return {agency, body: agencyName === null ? null : {agencyId: agency?.id ?? null, agencyName}, problems}
}

/**
 * Whether the named body is exempt from the governor's orders. Each line of `kinds` describes one type of body by
 * comma-separated keywords that occur in its name.
 */
export const isExemptFromGovernorOrders = (kinds: readonly string[], name: string): boolean =>
  kinds.flatMap((line) => line.split(',')).some((word) => word.trim() !== '' && name.includes(word.trim()))
