// Moves the posts of a merged unit to the other unit.

import type {Tx} from '#core'
import type {Day} from '#thai'
import {positions} from './position.store.ts'
import {postsStandingIn, standElsewhere} from './position-merger.store.ts'

export async function movePosts(tx: Tx, {from, to, since}: {from: string; to: string; since: Day}): Promise<void> {
  const posts = await postsStandingIn(tx.db, from)
  await standElsewhere(tx.db, posts, {to, since, now: tx.now, by: tx.actor.name})
  for (const {id} of posts)
    positions.tell(tx, {id, unitId: to}, 'changed', {before: {unitId: from}, after: {unitId: to, since}})
}
