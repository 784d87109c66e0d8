// Moves the posts of a merged unit to the other unit.

import type {Work} from '#core'
import type {Day} from '#thai'
import {positions} from './position.store.ts'
import {postsStandingIn, standElsewhere} from './position-merger.store.ts'

export async function movePosts(work: Work, {from, to, since}: {from: string; to: string; since: Day}): Promise<void> {
  const posts = await postsStandingIn(work.db, from)
  await standElsewhere(work.db, posts, {to, since, now: work.now, by: work.actor.name})
  for (const {id} of posts)
    positions.tell(work, {id, unitId: to}, 'changed', {before: {unitId: from}, after: {unitId: to, since}})
}
