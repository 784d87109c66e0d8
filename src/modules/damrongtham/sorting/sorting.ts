// The first look at a matter: what it is about, and whose it is.
import {z} from 'zod'
import {readSetting} from '#services/settings'
import {choice, flag, optionalChoice, optionalText} from '#web/fields'
import {below} from '../desk/matter-form.ts'
import {handoverPath, mayHandOver} from '../handover/handover.ts'
import type {Lists} from '../lists.ts'
import {natures} from '../matter/matter.ts'
import type {Section} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'
import {longest, version, ways} from '../telling/telling.ts'

export const sortingPath = (id: string): string => below(id, 'sorting')

/** Once it is the centre's, it ends by being closed. */
export const endsFor = ({state}: Pick<MatterTable, 'state'>) =>
  state === 'new' ? (['ours', 'advised', 'referred', 'hr'] as const) : (['ours', 'hr'] as const)

export const maySort = ({state}: Pick<MatterTable, 'state'>): boolean => state === 'new' || state === 'ours'

/** A word that has left the office's list stays on the matter that has it. */
export const withOwn = (list: string[], own: string | null): string[] => [...new Set([...list, ...(own ? [own] : [])])]

export const sortingInput = (lists: Lists, matter: MatterTable) =>
  z.object({
    end: choice(['ours', 'advised', 'referred', 'hr']),
    nature: choice(natures),
    topic: optionalChoice(withOwn(lists.topics, matter.topic)),
    importance: optionalChoice(withOwn(lists.importances, matter.importance)),
    urgent: flag(),
    words: optionalText(longest),
    elsewhere: optionalText(1000),
    way: optionalChoice([...ways, 'later']),
    version,
  })

export type Sorting = z.output<ReturnType<typeof sortingInput>>

export const sortingSection: Section = async ({deps: {db, clock}, matter, may, t}) => {
  if (!may.keep || !mayHandOver(matter)) return {}
  const {id, state, topic} = matter
  const isForHr = state === 'new' && (await readSetting(db, 'centre.hrTopics', clock.today())).includes(topic ?? '')
  const sorting = {name: 'sorting', label: t('sorting.title'), href: sortingPath(id), next: state === 'new'}
  const handover = {name: 'handover', label: t('handover.title'), href: handoverPath(id), next: isForHr}
  return {ways: [...(maySort(matter) ? [sorting] : []), handover]}
}
