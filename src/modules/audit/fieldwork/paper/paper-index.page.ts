import type {Translate} from '#core'
import {engagementPath, engagementsPath} from '../engagement/engagement.ts'
import type {EngagementTable, WorkingPaperTable} from '../engagement/tables.ts'
import {workingPapersPath} from './working-paper.ts'

const tones = {draft: 'neutral', prepared: 'attention', reviewed: 'good'} as const

export const workingPaperBadge = (state: WorkingPaperTable['state'], t: Translate) => ({
  label: t(`paper.state.${state}`),
  tone: tones[state],
})

/** The breadcrumbs above every page about an engagement's papers. */
export const workingPaperListCrumbs = ({id, title}: Pick<EngagementTable, 'id' | 'title'>, t: Translate) => [
  {label: t('paper.engagements'), href: engagementsPath},
  {label: title, href: engagementPath(id)},
  {label: t('paper.title'), href: workingPapersPath(id)},
]
