// The period that a recurring report covers, with its label and its query parameters for the wording editor.
import {type Day, formatDay} from '#thai'

export type DocumentPeriod = {from: Day; to: Day}

export const periodLabel = ({from, to}: DocumentPeriod): string =>
  [from, to].map((day) => formatDay(day, 'th', 'short')).join(' – ')

export const periodQuery = (period: DocumentPeriod | undefined) => ({periodFrom: period?.from, periodTo: period?.to})
