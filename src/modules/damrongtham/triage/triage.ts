// Triage is the centre's first review of a matter, which decides its topic and who should handle it.
import {readSetting} from '#services/settings'
import {matterSubpath} from '../desk/matter-form.ts'
import {canHandOverMatter, handoverPath} from '../handover/handover.ts'
import type {MatterSection} from '../matter/section.ts'
import type {MatterTable} from '../matter/tables.ts'

export const triagePath = (id: string): string => matterSubpath(id, 'sorting')

/**
 * Lists the possible triage outcomes. A matter that the centre has already accepted cannot be ended by triage, and must
 * be closed instead.
 */
export const listTriageOutcomes = ({state}: Pick<MatterTable, 'state'>) =>
  state === 'new' ? (['ours', 'advised', 'referred', 'hr'] as const) : (['ours', 'hr'] as const)

export const canTriageMatter = ({state}: Pick<MatterTable, 'state'>): boolean => state === 'new' || state === 'ours'

export const triageSection: MatterSection = async ({deps: {db, clock}, matter, may, t}) => {
  if (!may.keep || !canHandOverMatter(matter)) return {}
  const {id, state, topic} = matter
  const isForHr = state === 'new' && (await readSetting(db, 'centre.hrTopics', clock.today())).includes(topic ?? '')
  const sorting = {name: 'sorting', label: t('sorting.title'), href: triagePath(id), next: state === 'new'}
  const handover = {name: 'handover', label: t('handover.title'), href: handoverPath(id), next: isForHr}
  return {ways: [...(canTriageMatter(matter) ? [sorting] : []), handover]}
}
