// Publishes the names of officials graded ดีเด่น and ดีมาก (AP-06).

import {readJson} from '#lib'
import {roundPath} from '../../round/round.ts'
import type {AppraisalHonoursTable} from '../tables.ts'

export {publishedGrades} from '../../round/scheme.ts'

export const honoursPublicationPath = (roundId: string): string => `${roundPath(roundId)}/honours`
export const honoursPrintPath = (roundId: string): string => `${honoursPublicationPath(roundId)}/print`

export const parseHonoursPercents = ({
  percents,
}: Pick<AppraisalHonoursTable, 'percents'>): {grade: string; percent: number}[] => readJson(percents)
