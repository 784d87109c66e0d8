import type {Reader} from '#core'
import {leftService} from '../official/official-status.ts'
import {headTitle} from './head-title.ts'

/** By the register of posts; for an office that keeps none, by the files of those who serve in the unit. */
export async function headTitleOf(db: Reader, unitId: string, unitName: string): Promise<string | null> {
  const posts = await db
    .selectFrom('position')
    .select(['title', 'positionType', 'levelLow as positionLevel'])
    .distinct()
    .where('unitId', '=', unitId)
    .where('abolishedOn', 'is', null)
    .orderBy('title')
    .execute()
  const registered = posts.length > 0 ? headTitle(unitName, posts) : null
  if (registered !== null) return registered
  const staff = await db
    .selectFrom('official')
    .select(['positionTitle', 'positionType', 'positionLevel'])
    .distinct()
    .where('unitId', '=', unitId)
    .where('status', '<>', leftService)
    .orderBy('positionTitle')
    .execute()
  return headTitle(
    unitName,
    staff.map(({positionTitle, ...rank}) => ({title: positionTitle ?? '', ...rank})),
  )
}
