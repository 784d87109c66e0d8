// The form with which the centre takes a matter: what is asked, and what follows where nothing was typed.

import type {Problem} from '#lib'
import {addDays, bangkokDay, type Day, daysBetween} from '#thai'
import {problemAt} from '#web/fields'
import type {Lists} from '../lists.ts'
import {mattersPath, type PetitionerKind, type ReplyChannel} from '../matter/matter.ts'
import type {Identity} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'

export const entryPath = `${mattersPath}/new`
export const alikePath = `${mattersPath}/alike`

export const identityParts = ['name', 'phone', 'address', 'email'] as const

type Place = Pick<MatterTable, 'district' | 'subdistrict'>

export const placeKey = ({district, subdistrict}: Place): string => [district, subdistrict].filter(Boolean).join(' ')

export function placeIn(key: string | null): Place {
  const [district = null, subdistrict = null] = key ? key.split(' ') : []
  return {district, subdistrict}
}

/** What can be chosen: the office's lists, and what a matter has already though it has left them since. */
export function choicesOf({channels, topics, importances, places}: Lists, matter?: MatterTable) {
  const and = (list: readonly string[], own?: string | null) => [...new Set([...list, ...(own ? [own] : [])])]
  const keys = places.flatMap(({district, subdistricts}) =>
    [...subdistricts, null].map((subdistrict) => placeKey({district, subdistrict})),
  )
  return {
    channel: and(channels, matter?.channel),
    topic: and(topics, matter?.topic),
    importance: and(importances, matter?.importance),
    place: and(keys, matter && placeKey(matter)),
  }
}
export type Choices = ReturnType<typeof choicesOf>

type Petitioner = Identity & {petitionerKind: PetitionerKind; replyWay: ReplyChannel | null; mayShare: boolean}

/** What contradicts itself in what is known of him. A field that could not be read is undefined. */
export function petitionerProblems({petitionerKind, replyWay, mayShare, ...is}: Partial<Petitioner>): Problem[] {
  const when = (wrong: unknown, field: string, key: string) => (wrong ? [problemAt(field, `desk.problem.${key}`)] : [])
  return [
    ...when(petitionerKind === 'unnamed' && is.name, 'petitionerKind', 'named'),
    ...when(petitionerKind === 'secret' && mayShare, 'mayShare', 'secret'),
    ...when(replyWay === 'phone' && is.phone === null, 'phone', 'noPhone'),
    ...when(replyWay === 'letter' && is.address === null, 'address', 'noAddress'),
  ]
}

/** Who leaves nothing by which to know him is unnamed; who chooses no way is told by the best one he left. */
export function petitionerFrom({name, phone, address, email, petitionerKind, replyWay, mayShare}: Petitioner) {
  const isKnown = Boolean(name || phone || address || email)
  const columns: Pick<MatterTable, 'petitionerKind' | 'replyWay' | 'mayShare'> = {
    petitionerKind: !isKnown && petitionerKind === 'person' ? 'unnamed' : petitionerKind,
    replyWay: replyWay ?? (phone ? 'phone' : address ? 'letter' : 'page'),
    mayShare: Number(mayShare && isKnown),
  }
  return {identity: isKnown ? {name, phone, address, email} : null, columns}
}

/** The day of a matter that has waited on a phone. Only the difference of its clock is used, which may be set wrongly. */
export function takenOn({now, today}: {now: string; today: Day}, waitedSeconds: number): Day {
  const then = new Date(Date.parse(now) - waitedSeconds * 1000).toISOString()
  return addDays(today, -daysBetween(bangkokDay(then), bangkokDay(now)))
}
