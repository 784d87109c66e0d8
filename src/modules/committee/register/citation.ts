import {z} from 'zod'
import {type Day, formatDay} from '#thai'
import {optionalText} from '#web/fields'
import {afterWord} from '../committee/committee.ts'

export const citationForm = z.object({
  resolutionId: optionalText(26),
  version: z.coerce.number().int().catch(0),
})

type Cited = {committeeName: string; number: number; year: number; resolvedOn: Day}

/** The resolution as official papers name it. */
export const citedText = ({committeeName, number, year, resolvedOn}: Cited): string =>
  `มติ${afterWord(committeeName)} ในการประชุมครั้งที่ ${number}/${year} เมื่อวันที่ ${formatDay(resolvedOn, 'th', 'long')}`
