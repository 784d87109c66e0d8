// The docket panels that suggest similar dockets for a merger, and list the dockets already merged.
import {docketPath, newStepPath} from '../docket/docket.ts'
import type {DocketSection} from '../docket/section.ts'
import {findSimilarDockets, listMergedDockets} from './joined.store.ts'
import {canMergeDocket} from './joined.ts'

export const similarDocketsSection: DocketSection = async ({deps, caller, opened, t}) => {
  if (!opened.allowed.edit || !canMergeDocket(opened)) return null
  const items = (await findSimilarDockets(deps.db, caller.ability, opened)).map((row) => ({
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

export const mergedDocketsSection: DocketSection = async ({deps, caller, opened: {docket}, t}) => {
  const items = (await listMergedDockets(deps.db, caller.ability, docket)).map((row) => ({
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
