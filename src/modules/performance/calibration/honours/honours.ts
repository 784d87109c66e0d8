// Helpers for the announcement that names the officials rated outstanding (ดีเด่น) or very good (ดีมาก) in an appraisal
// round (AP-06).

import {readJson} from '#lib'
import {roundPath} from '../../round/round.ts'
import type {TopRatingsAnnouncementTable} from '../tables.ts'

export {publishedGrades} from '../../round/scheme.ts'

export const honoursPublicationPath = (roundId: string): string => `${roundPath(roundId)}/honours`
export const honoursPrintPath = (roundId: string): string => `${honoursPublicationPath(roundId)}/print`

export const parseAnnouncedRaisePercents = ({
  percents,
}: Pick<TopRatingsAnnouncementTable, 'percents'>): {grade: string; percent: number}[] => readJson(percents)
