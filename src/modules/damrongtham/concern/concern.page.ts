import type {Translate} from '#core'
import {isOpen} from '../matter/matter.ts'
import type {Section} from '../matter/section.ts'
import {barsOf} from './concern.store.ts'
import {type BarTable, concernPath, isSameBar} from './concern.ts'

/** Joined matters may each have a bar on the same person. */
export const barItems = (bars: readonly BarTable[], t: Translate) =>
  bars
    .filter((bar) => bars.find((other) => isSameBar(other, bar)) === bar)
    .map(({id, post, accountId, name, why}) => ({
      id,
      label: post && accountId ? `${name} (${t(`role.${post}`)})` : name,
      note: t(`concern.why.${why}`),
    }))

export const concernSection: Section = async ({deps, matter, may, t}) => {
  const bars = await barsOf(deps.db, matter.id)
  const isUnasked = matter.concernAskedOn === null && !bars.some(({why}) => why === 'named')
  const notes = [
    ...(isUnasked ? ['unasked'] : bars.length === 0 ? ['none'] : []),
    ...(matter.centreOnly === 1 ? ['centreOnly'] : []),
  ]
  const model = {notes: notes.map((name) => t(`concern.note.${name}`)), bars: barItems(bars, t)}
  // sorting asks it of a new matter
  const next = isOpen(matter) && matter.state !== 'new' && bars.some(({why}) => why === 'mentioned')
  return {
    aside: {view: 'damrongtham/concern/_panel', model},
    ways: may.keep ? [{name: 'concern', label: t('concern.title'), href: concernPath(matter.id), next}] : [],
  }
}
