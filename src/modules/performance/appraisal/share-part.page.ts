// The page of a single share, for somebody who assessed an official for only a part of the round.
import {can} from '#core'
import {fullName} from '#thai'
import {type PageReader, pageHead} from '#web'
import {crumbsOf} from './appraisal.page.ts'
import {resultSubject, shareSubject} from './appraisal.ts'
import type {ShareRead} from './share.page.ts'
import {type Names, shareShown} from './share-card.page.ts'

export function sharePage({form, share, items, names}: ShareRead & {names: Names}, reader: PageReader) {
  const {ability} = reader
  // readers see the levels they gave themselves, or a result they may read, but not another assessor's levels
  const sees = can(ability, 'assess', shareSubject, share) || can(ability, 'read', resultSubject, form)
  const card = shareShown(share, 2, {form, items, names}, sees, reader)
  return {
    ...pageHead(fullName(form), ...crumbsOf(form, reader)),
    lead: [form.positionTitle, form.positionLevel].filter(Boolean).join(' · '),
    next: card.ways.find(({main}) => main) ?? null,
    share: card,
  }
}
