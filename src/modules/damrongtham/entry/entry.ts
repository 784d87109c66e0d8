// The choices, validation and defaults of the form in which the centre registers a matter.

import type {Problem} from '#lib'
import {addDays, bangkokDay, type Day, daysBetween} from '#thai'
import {buildFieldError} from '#web/fields'
import {mattersPath, type PetitionerKind, type ReplyChannel} from '../matter/matter.ts'
import type {PetitionerIdentity} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import type {CentreLists} from '../option-lists.ts'

export const newMatterPath = `${mattersPath}/new`
export const similarMattersPath = `${mattersPath}/alike`
export const outboxKeyPath = `${mattersPath}/outbox-key`

export const petitionerIdentityFields = ['name', 'phone', 'address', 'email'] as const

type Place = Pick<MatterTable, 'district' | 'subdistrict'>

export const formatDistrictSubdistrictKey = ({district, subdistrict}: Place): string =>
  [district, subdistrict].filter(Boolean).join(' ')

export function parseDistrictSubdistrictKey(key: string | null): Place {
  const [district = null, subdistrict = null] = key ? key.split(' ') : []
  return {district, subdistrict}
}

/**
 * Builds the options of the matter form: the office's lists, plus the matter's current values even if they are no
 * longer listed.
 */
export function buildMatterChoices({channels, topics, importances, places}: CentreLists, matter?: MatterTable) {
  const and = (list: readonly string[], own?: string | null) => [...new Set([...list, ...(own ? [own] : [])])]
  const keys = places.flatMap(({district, subdistricts}) =>
    [...subdistricts, null].map((subdistrict) => formatDistrictSubdistrictKey({district, subdistrict})),
  )
  return {
    channel: and(channels, matter?.channel),
    topic: and(topics, matter?.topic),
    importance: and(importances, matter?.importance),
    place: and(keys, matter && formatDistrictSubdistrictKey(matter)),
  }
}
export type MatterChoices = ReturnType<typeof buildMatterChoices>

type Petitioner = PetitionerIdentity & {
  petitionerKind: PetitionerKind
  replyWay: ReplyChannel | null
  mayShare: boolean
}

/** Checks the petitioner's details for contradictions. A field that failed to parse is undefined. */
export function validatePetitioner({petitionerKind, replyWay, mayShare, ...is}: Partial<Petitioner>): Problem[] {
  const when = (wrong: unknown, field: string, key: string) =>
    wrong ? [buildFieldError(field, `desk.problem.${key}`)] : []
  return [
    ...when(petitionerKind === 'unnamed' && is.name, 'petitionerKind', 'named'),
    ...when(petitionerKind === 'secret' && mayShare, 'mayShare', 'secret'),
    ...when(replyWay === 'phone' && is.phone === null, 'phone', 'noPhone'),
    ...when(replyWay === 'letter' && is.address === null, 'address', 'noAddress'),
  ]
}

/**
 * Builds the petitioner's identity and the related matter columns. A person without a name or contact details becomes
 * `unnamed`. The reply channel defaults to phone, then letter, then the public page.
 */
export function buildPetitioner({name, phone, address, email, petitionerKind, replyWay, mayShare}: Petitioner) {
  const isKnown = Boolean(name || phone || address || email)
  const columns: Pick<MatterTable, 'petitionerKind' | 'replyWay' | 'mayShare'> = {
    petitionerKind: !isKnown && petitionerKind === 'person' ? 'unnamed' : petitionerKind,
    replyWay: replyWay ?? (phone ? 'phone' : address ? 'letter' : 'page'),
    mayShare: Number(mayShare && isKnown),
  }
  return {identity: isKnown ? {name, phone, address, email} : null, columns}
}

/**
 * Calculates the receipt date of a matter that was queued offline on a phone. Only the elapsed time is used, because
 * the phone's clock may be wrong.
 */
export function calculateOfflineReceiptDate({now, today}: {now: string; today: Day}, waitedSeconds: number): Day {
  const then = new Date(Date.parse(now) - waitedSeconds * 1000).toISOString()
  return addDays(today, -daysBetween(bangkokDay(then), bangkokDay(now)))
}
