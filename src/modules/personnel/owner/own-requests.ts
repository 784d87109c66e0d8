// The part of an official's own file that shows the answers to his requests.

import {type Caller, type Deps, translator} from '#core'
import type {Lang} from '#thai'
import type {Panel} from '#web'
import {officialPath} from '../official/official.ts'
import {aboutText} from './ask.page.ts'
import {stateBadge} from './owner.page.ts'
import {requestsShown} from './owner.store.ts'

const shown = 3

export async function ownRequests(
  {db}: Pick<Deps, 'db'>,
  {ability, actor}: Pick<Caller, 'ability' | 'actor'>,
  officialId: string,
  lang: Lang,
): Promise<Panel[]> {
  if (actor.officialId !== officialId) return []
  const t = translator(lang)
  const rows = await requestsShown(db, ability, officialId, shown)
  const items = rows.map((row) => ({
    about: aboutText(row.about, t),
    state: stateBadge(row.state, t),
    answer: row.answer,
  }))
  const href = `${officialPath(officialId)}/owner`
  return items.length === 0 ? [] : [{view: 'personnel/owner/_own', model: {items, href}}]
}
