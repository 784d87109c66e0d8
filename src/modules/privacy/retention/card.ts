import {canSome, translator} from '#core'
import type {CardFor} from '../privacy.ts'
import {periodSubject, placeOf, retentionPath} from './retention.ts'

export const retentionCard: CardFor = async (_deps, {ability}, lang) => {
  if (!canSome(ability, 'read', periodSubject)) return null
  const {title, lead, tabs} = placeOf('retention', translator(lang))
  const items = tabs.slice(1).map(({label, href}) => ({label, href, note: null, tone: 'neutral'}))
  return {title, lead, href: retentionPath, items}
}
