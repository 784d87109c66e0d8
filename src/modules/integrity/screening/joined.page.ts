// The docket panels that suggest similar dockets for a merger, and list the dockets already merged.
import {docketPath, newStepPath} from '../docket/docket.ts'
import type {Section} from '../docket/section.ts'
import {joinedWith, similarTo} from './joined.store.ts'
import {mayJoin} from './joined.ts'

export const similarSection: Section = async ({deps, caller, opened, t}) => {
  if (!opened.allowed.edit || !mayJoin(opened)) return null
  const items = (await similarTo(deps.db, caller.ability, opened)).map((row) => ({
    label: `${row.reference} ${row.title}`,
    href: docketPath(row.id),
    tone: 'info',
    note: [
      t('triage.similar.receivedOn', {day: row.receivedOn}),
      t(`docket.state.${row.state}`),
      ...(['sameAccused', 'alike'] as const).flatMap((why) => (row[why] ? t(`triage.similar.${why}`) : [])),
    ].join(' · '),
  }))
  const model = {
    id: 'similar',
    title: t('triage.similar.title'),
    items,
    join: newStepPath(opened.docket.id, 'joined'),
  }
  return items.length > 0 ? {view: 'integrity/screening/_dockets', model} : null
}

export const joinedSection: Section = async ({deps, caller, opened: {docket}, t}) => {
  const items = (await joinedWith(deps.db, caller.ability, docket)).map((row) => ({
    label: `${row.reference} ${row.title}`,
    href: docketPath(row.id),
    tone: 'info',
    note: t('triage.similar.receivedOn', {day: row.receivedOn}),
  }))
  const title = t(docket.joinedToId ? 'triage.joined.to' : 'triage.joined.here')
  return items.length > 0
    ? {view: 'integrity/screening/_dockets', model: {id: 'joined', title, items, join: null}}
    : null
}
