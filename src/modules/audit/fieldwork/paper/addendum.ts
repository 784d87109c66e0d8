// A report rests on its papers as they were signed, so a later correction stands beside the text.
import type {Translate} from '#core'
import type {Day} from '#thai'
import type {EngagementTable, WorkingPaperTable} from '../engagement/tables.ts'

type Addendum = {text: string; reason: string; name: string; day: Day}

export const takesAddenda = ({reportSubmittedOn}: EngagementTable): boolean => reportSubmittedOn !== null

export const addendaOf = ({addenda}: WorkingPaperTable): Addendum[] => JSON.parse(addenda ?? '[]')

export const shownAddenda = (paper: WorkingPaperTable, t: Translate) =>
  addendaOf(paper).map(({text, ...origin}) => ({text, origin: t('auditCorrection.addendum.origin', origin)}))
