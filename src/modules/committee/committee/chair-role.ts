// Works out whether a committee's chair is the governor or an inspector, for the rules on its composition.
import type {Reader} from '#core'
import {type Day, isSameFullName} from '#thai'
import {resolveSeatHolders, type SeatRow} from './member.store.ts'
import {deriveSeatAppointmentType, isSeatOccupiedOn} from './member.ts'

export const chairRoles = ['governor', 'inspector', 'other'] as const
export type ChairRole = (typeof chairRoles)[number]

// The titles do not count after 'deputy', 'assistant' or 'former'.
const governorTitle = /(?<!(รอง|ผู้ช่วย|อดีต)\s*)(ผู้ว่าราชการ|ผู้ว่าฯ|ผวจ)|^(provincial )?governor/i
const inspectorTitle = /(?<!(ผู้ช่วย|อดีต)\s*)ผู้ตรวจราชการสำนักนายกรัฐมนตรี/

/** An occupation that any official could give, and that therefore names no office. */
const civilServantOccupation = /^(รับราชการ|ข้าราชการ(พลเรือน(สามัญ)?)?)$/

/**
 * Finds the office of a committee's chair on a date, from the personnel register or the typed post. Returns undefined if
 * neither shows it. The Good Governance Committee asks whether an external chair is an inspector, so any other typed
 * post is not taken for a 'no' there.
 */
export async function findChairRole(
  db: Reader,
  kind: string,
  seats: readonly SeatRow[],
  day: Day,
): Promise<ChairRole | undefined> {
  const chair = seats.find((seat) => seat.capacity === 'chair' && isSeatOccupiedOn(seat, day))
  if (!chair) return undefined
  if (chair.office === 'governor' || chair.office === 'inspector') return chair.office
  const governorsSeat = {...chair, office: 'governor', officialId: null, positionId: null} as const
  const [holder, governor] = await resolveSeatHolders(db, [chair, governorsSeat], day)
  const post = holder?.post ?? ''
  const titles = [post, chair.name]
  if (titles.some((title) => inspectorTitle.test(title))) return 'inspector'
  const isGovernor = [governor, governor?.standIn].some((person) =>
    person?.officialId && holder?.officialId
      ? person.officialId === holder.officialId
      : person?.name && isSameFullName(person.name, holder?.name ?? ''),
  )
  if (isGovernor || titles.some((title) => governorTitle.test(title))) return 'governor'
  if (kind === 'good-governance' && deriveSeatAppointmentType(chair).way === 'person')
    return chair.office === 'other' ? 'other' : undefined
  return post === '' || civilServantOccupation.test(post) ? undefined : 'other'
}
