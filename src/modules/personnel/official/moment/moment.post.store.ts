import type {Reader} from '#core'
import {type Day, fullName} from '#thai'
import {directoryOn} from '../../unit/unit-directory.ts'
import {postName} from '../official.ts'
import type {OfficialValues} from '../official-row.ts'
import {standingOn} from './moment.store.ts'

export type PostHeld = {
  officialId: string
  name: string
  post: string | null
  personnelType: string
  positionType: string | null
  positionLevel: string | null
  status: string
  agencyId: string
  agency: string | null
  /** These three are those of the register of posts; without a post there, the ministry is that of the agency. */
  ministry: string | null
  department: string | null
  administration: string | null
}

/**
 * Who these officials were on a day; on one before somebody entered service, who he is now. `pending`: what an order
 * that is not applied yet will change, by official.
 */
export async function postsHeldOn(
  db: Reader,
  ids: readonly string[],
  day: Day,
  pending?: ReadonlyMap<string, Partial<OfficialValues>>,
): Promise<PostHeld[]> {
  if (ids.length === 0) return []
  const now = await db.selectFrom('official').selectAll().where('id', 'in', ids).execute()
  const then = await standingOn(db, now, day)
  const rows = now.map((row) => ({...(then.find(({id}) => id === row.id) ?? row), ...pending?.get(row.id)}))
  const postIds = rows.map(({positionId}) => positionId ?? '')
  const posts = await db.selectFrom('position').selectAll().where('id', 'in', postIds).execute()
  const units = await directoryOn(db)
  return rows.map((row) => {
    const post = posts.find(({id}) => id === row.positionId)
    const unit = units.get(row.unitId)
    return {
      officialId: row.id,
      name: fullName(row),
      post: postName(row) || null,
      personnelType: row.personnelType,
      positionType: row.positionType,
      positionLevel: row.positionLevel,
      status: row.status,
      agencyId: row.unitId,
      agency: unit?.label.slice(0, 255).trim() ?? null,
      ministry: post?.ministry || unit?.ministry || units.get(unit?.officeId ?? '')?.ministry || null,
      department: post?.department || null,
      administration: post?.administration ?? null,
    }
  })
}
