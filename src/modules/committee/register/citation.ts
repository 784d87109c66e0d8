import {type Day, formatDay} from '#thai'
import {afterWord} from '../committee/committee.ts'

type Cited = {committeeName: string; number: number; year: number; resolvedOn: Day}

/** The resolution as official papers name it. */
export const citedText = ({committeeName, number, year, resolvedOn}: Cited): string =>
  `มติ${afterWord(committeeName)} ในการประชุมครั้งที่ ${number}/${year} เมื่อวันที่ ${formatDay(resolvedOn, 'th', 'long')}`
